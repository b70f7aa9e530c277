#include "planner/base/docker/escapes.hpp"

#include <fmt/format.h>

#include <boost/algorithm/string/replace.hpp>
#include <vector>

#include "planner/base/docker/names.hpp"
#include "planner/base/docker/short_syntax.hpp"
#include "planner/base/docker/task_template.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/text/ascii.hpp"

namespace planner::docker {
namespace {

std::vector<std::size_t> comment_starts(std::string_view command) {
  std::vector<std::size_t> starts = word_starts(command);
  std::erase_if(starts, [&](std::size_t at) { return command[at] != '#'; });
  return starts;
}

}  // namespace

std::string escape_braces(std::string_view value) {
  constexpr std::string_view kBegin = "{{", kPrinted = R"({{"{{"}})";
  const auto has = [&](std::string_view word) { return value.find(word) != std::string_view::npos; };
  std::string text(value);
  if (!has(kBegin) || is_task_template(value) || has(".Service") || has(".Node") || has(".Task")) return text;
  return boost::replace_all_copy(text, kBegin, kPrinted);
}

std::string escape_hashes(std::string_view command, const model::Variables& values) {
  std::vector<std::size_t> starts = word_starts(command);
  starts.push_back(command.size());
  std::string kept(command.substr(0, starts.front()));
  for (std::size_t i = 0; i + 1 < starts.size(); ++i) {
    const std::string_view word = command.substr(starts[i], starts[i + 1] - starts[i]);
    const std::optional<Template> parts = parse_template(word, WordEnd::matching_brace);
    if (word.starts_with('#'))
      kept += '\\';
    else if (parts && evaluate(*parts, values).text.starts_with('#'))
      kept += "\"\"";
    kept += word;
  }
  return kept;
}

std::string escape_comments(std::string_view written, std::string_view filled) {
  std::vector<std::size_t> starts = comment_starts(filled);
  std::string text(filled);
  if (starts.size() <= comment_starts(written).size()) return text;
  for (; !starts.empty(); starts.pop_back()) text.insert(starts.back(), 1, '\\');
  return text;
}

std::string name_with_digest(std::string_view name, std::string_view digest) {
  name = name.substr(0, kLongestObjectName - digest.size() - 1);
  while (!name.empty() && !text::is_ascii_alnum(name.back())) name.remove_suffix(1);
  return fmt::format("{}-{}", name, digest);
}

}  // namespace planner::docker
