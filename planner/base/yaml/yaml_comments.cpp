#include "planner/base/yaml/yaml_comments.hpp"

#include <algorithm>

namespace planner::yaml {
namespace {

/// Covers a quoted or block scalar, from its first byte to the byte after its last.
struct TextPart {
  std::size_t begin = 0, end = 0;
};

/// Returns the quoted and block scalars in order. A # inside them does not begin a comment.
std::vector<TextPart> texts_of(std::string_view yaml, const std::vector<YamlNode>& nodes) {
  std::vector<TextPart> texts;
  for (const YamlNode& node : nodes) {
    if (!node.is_scalar()) continue;
    std::size_t begin = node.at;
    while (begin < node.end && (yaml[begin] == '&' || yaml[begin] == '!'))  // Skip an anchor or a tag.
      begin = std::min(yaml.find_first_not_of(" \t\r\n", yaml.find_first_of(" \t\r\n", begin)), node.end);
    if (begin >= node.end) continue;
    if (yaml[begin] == '|' || yaml[begin] == '>')
      // The first line of a block scalar may have a comment.
      texts.push_back({std::min(yaml.find('\n', begin), node.end), node.end});
    else if (yaml[begin] == '"' || yaml[begin] == '\'')
      texts.push_back({begin, node.end});
  }
  return texts;
}

}  // namespace

std::vector<text::Comment> comments_of(const text::TextIndex& index, const std::vector<YamlNode>& nodes) {
  const std::vector<TextPart> texts = texts_of(index.text, nodes);
  std::vector<text::Comment> comments;
  auto text = texts.begin();
  const auto in_text = [&](std::size_t offset) {
    while (text != texts.end() && text->end <= offset) ++text;
    return text != texts.end() && text->begin <= offset;
  };
  for (std::size_t i = 0; i < index.lines.size(); ++i) {
    const std::string_view line = text::line_at(index, static_cast<int>(i) + 1);
    std::size_t at = line.find('#');
    while (at != std::string_view::npos &&
           ((at > 0 && line[at - 1] != ' ' && line[at - 1] != '\t') || in_text(index.lines[i] + at)))
      at = line.find('#', at + 1);
    if (at == std::string_view::npos) continue;
    comments.push_back({planner::text::range_at(index, index.lines[i] + at, 1), line.substr(at)});
  }
  return comments;
}

}  // namespace planner::yaml
