// Each test is narrow: a line that none of them knows stays in the text, and its reader reports it.
#include "planner/input/intake/line_kinds.hpp"

#include <algorithm>

#include "planner/base/text/ascii.hpp"

namespace planner::intake {
namespace {

using tables::begins_with_any, tables::from_first_word, tables::is_dotted_name;

constexpr std::size_t kNowhere = std::string_view::npos;
constexpr std::string_view kNoBreakSpace = "\xC2\xA0";  // JSON that pasting has damaged is still JSON.

}  // namespace

bool opens_section(std::string_view line) {
  if (const std::string_view header = trimmed(line); header.starts_with('[')) {
    const std::size_t begin = header.find_first_not_of('['), end = header.find(']');
    if (end == kNowhere || !is_dotted_name(trimmed(header.substr(begin, end - begin)))) return false;
    const std::string_view rest = trimmed(header.substr(std::min(header.find_first_not_of(']', end), header.size())));
    return rest.empty() || rest.starts_with('#') || is_assignment(rest);
  }
  return begins_with_any(line,
                         {"services:", "version:", "networks:", "volumes:", "secrets:", "configs:", "include:"}) ||
         (line.starts_with("x-") && line.find(':') != kNowhere);
}

bool opens_baseline(std::string_view line) { return line.starts_with("# Findings that swarmplan lint --baseline"); }

bool is_assignment(std::string_view line) {
  const std::size_t equals = line.find('=');
  if (equals == kNowhere || line.starts_with("sep=") || !noise_in(line).empty()) return false;
  return is_dotted_name(trimmed(line.substr(0, equals).substr(line.starts_with("export ") ? 7 : 0)));
}

bool opens_json(std::string_view text) {
  if (text.starts_with('[')) {
    text = from_first_word(text.substr(1));
    return text.starts_with(']') || text.starts_with('{') || text.starts_with(kNoBreakSpace);
  }
  if (!text.starts_with('{')) return false;
  text = from_first_word(text.substr(1));
  return begins_with_any(text, {"\"", "}", kNoBreakSpace, "“"});
}

bool is_heading(std::string_view line) {
  const std::string_view words = trimmed(line);
  for (const std::string_view label : {"toml", "yaml", "yml", "json", "csv", "copy", "copy code"})
    if (text::same_word(words, label)) return true;
  if (words.size() > 3 && words.find_first_not_of("*=-_+| ") == kNowhere) return true;
  if (words.find('=') != kNowhere || words.find(": ") != kNowhere || words.empty()) return false;
  const bool sentence = line[0] >= 'A' && line[0] <= 'Z' && std::ranges::count(words, ' ') >= 2;
  return sentence || line.starts_with('*') || line.starts_with('|');
}

}  // namespace planner::intake
