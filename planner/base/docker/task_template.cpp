#include "planner/base/docker/task_template.hpp"

#include <algorithm>
#include <array>
#include <string>
#include <vector>

#include "planner/base/text/ascii.hpp"

namespace planner::docker {
namespace {

constexpr std::array<std::string_view, 32> kTemplateWords{
    "and", "block", "break", "call",   "continue", "define", "else",  "end",  "eq",       "false", "ge",
    "gt",  "html",  "if",    "index",  "join",     "js",     "le",    "len",  "lt",       "ne",    "nil",
    "not", "or",    "print", "printf", "println",  "range",  "slice", "true", "urlquery", "with"};

/// No .Service.Labels.KEY: the engine tries each template once on a service without labels, and refuses the missing
/// one. index .Service.Labels "KEY" is fine.
bool is_field(std::string_view path) {
  constexpr std::array<std::string_view, 15> fields{".",
                                                    ".Node",
                                                    ".Node.Hostname",
                                                    ".Node.ID",
                                                    ".Node.Platform",
                                                    ".Node.Platform.Architecture",
                                                    ".Node.Platform.OS",
                                                    ".Service",
                                                    ".Service.ID",
                                                    ".Service.Labels",
                                                    ".Service.Name",
                                                    ".Task",
                                                    ".Task.ID",
                                                    ".Task.Name",
                                                    ".Task.Slot"};
  return std::ranges::find(fields, path) != fields.end();
}

/// Between {{ and }}.
struct Action {
  std::string_view text;
  std::size_t at = 0;

  std::string_view take(bool (*belongs)(char)) {
    const std::size_t begin = at++;
    while (at < text.size() && belongs(text[at])) ++at;
    return text.substr(begin, at - begin);
  }
  bool skip_quoted(char quote) {
    for (++at; at < text.size() && text[at] != quote; ++at)
      if (text[at] == '\\' && quote != '`') ++at;
    return at++ < text.size();
  }
};

constexpr bool in_word(char c) { return text::is_ascii_alnum(c) || c == '_'; }
constexpr bool in_path(char c) { return in_word(c) || c == '.'; }

bool is_valid(std::string_view text, bool rebound) {
  if (text.find_first_not_of(" \t\n-") == std::string_view::npos) return false;
  if (text.find("/*") != std::string_view::npos) return true;
  Action action{text};
  while (action.at < text.size()) {
    const char c = text[action.at];
    if (c == '"' || c == '`' || c == '\'') {
      if (!action.skip_quoted(c)) return false;
    } else if (c == '.') {
      const std::string_view path = action.take(in_path);
      if (!rebound && !is_field(path)) return false;
    } else if (c == '$' || text::is_digit(c)) {
      action.take(in_path);
    } else if (in_word(c)) {
      if (std::ranges::find(kTemplateWords, action.take(in_word)) == kTemplateWords.end()) return false;
    } else {
      ++action.at;
    }
  }
  return true;
}

}  // namespace

bool is_task_template(std::string_view text) {
  std::vector<bool> blocks;  // that wait for their `end`: whether the dot means something else in each
  for (std::size_t begin = text.find("{{"); begin != std::string_view::npos; begin = text.find("{{", begin)) {
    const std::size_t end = text.find("}}", begin);
    if (end == std::string_view::npos) return false;
    const std::string_view action = text.substr(begin + 2, end - begin - 2);
    if (!is_valid(action, !blocks.empty() && blocks.back())) return false;
    const std::string_view word = Action{action, action.find_first_not_of(" \t\n-")}.take(in_word);
    if (word == "end" && blocks.empty()) return false;
    if (word == "end") blocks.pop_back();
    if (word == "if") blocks.push_back(!blocks.empty() && blocks.back());
    if (word == "range" || word == "with" || word == "block" || word == "define") blocks.push_back(true);
    begin = end + 2;
  }
  return blocks.empty();
}

std::string_view unknown_log_field(std::string_view tag) {
  constexpr std::array<std::string_view, 12> fields{".Command", ".Config",    ".DaemonName", ".ExtraAttributes",
                                                    ".FullID",  ".Hostname",  ".ID",         ".ImageFullID",
                                                    ".ImageID", ".ImageName", ".LogPath",    ".Name"};
  for (std::size_t begin = tag.find("{{"); begin != std::string_view::npos; begin = tag.find("{{", begin + 2)) {
    const std::size_t at = tag.find_first_not_of(" -", begin + 2);
    if (at == std::string_view::npos || tag[at] != '.') break;  // a function or block, in which the dot may be anything
    const std::string_view field = Action{tag, at}.take(in_word);
    if (field != "." && !field.starts_with(".Container") && std::ranges::count(fields, field) == 0) return field;
  }
  return {};
}

}  // namespace planner::docker
