// Each test is narrow: a line that none of them knows is reported.
#include "planner/input/tables/surroundings.hpp"

#include <algorithm>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/trim.hpp"

namespace planner::tables {
namespace {

constexpr std::size_t kNowhere = std::string_view::npos;

/// Recognizes prompts such as "me@m1:~$", "[me@m1 ~]#" and "me@mac ~ %".
bool is_prompt_with_host(std::string_view line) {
  // Skip a prefix such as "(venv)".
  if (line.starts_with('(')) line = from_first_word(line.substr(line.find(')') + 1));
  if (line.starts_with('[')) line.remove_prefix(1);
  const std::size_t at = line.find('@'), end = line.find_first_of("$#%>");
  if (at == kNowhere || end == kNowhere || end < at || !is_dotted_name(line.substr(0, at))) return false;
  return line.substr(0, end).find_first_of("=,;\t\"") == kNowhere && (end + 1 == line.size() || line[end + 1] == ' ');
}

}  // namespace

std::string_view from_first_word(std::string_view text) {
  return text.substr(std::min(text.find_first_not_of(" \t\r\n"), text.size()));
}

bool begins_with_any(std::string_view line, std::initializer_list<std::string_view> starts) {
  return std::ranges::any_of(starts, [&](std::string_view start) { return line.starts_with(start); });
}

bool is_dotted_name(std::string_view name) {
  return !name.empty() && std::ranges::all_of(name, [](char c) {
    return text::is_ascii_alnum(c) || std::string_view("_-.\"'").find(c) != kNowhere;
  });
}

std::string_view take_line(std::string_view& text) {
  std::string_view line = text.substr(0, text.find('\n'));
  text.remove_prefix(std::min(line.size() + 1, text.size()));
  while (line.ends_with('\r')) line.remove_suffix(1);
  return line;
}

std::string_view trimmed(std::string_view text) { return text::trim(text, " \t\r\n"); }

bool is_fence(std::string_view line) { return begins_with_any(from_first_word(line), {"```", "~~~"}); }

bool is_prompt(std::string_view line) {
  if (line == "$" || begins_with_any(line, {"$ ", "~$ ", "~ $ ", "❯", "➜"})) return true;
  if (line.starts_with("PS ") || (line.size() > 2 && line.substr(1, 2) == ":\\")) return line.find('>') != kNowhere;
  if (begins_with_any(line, {"bash-", "sh-"})) return line.find("$ ") != kNowhere && line.find('=') == kNowhere;
  return is_prompt_with_host(line);
}

std::string_view noise_in(std::string_view line) {
  if (is_fence(line)) return "a code fence";
  if (is_prompt(line)) return "a prompt";
  const bool of_ssh = line == "logout" || begins_with_any(line, {"Connection to ", "Shared connection to ",
                                                                 "Last login: ", "Pseudo-terminal will not"});
  const bool warning = begins_with_any(line, {"WARNING: ", "Warning: ", "WARN[", "[WARNING]: ", "[sudo] password",
                                              "sudo: ", "bash: warning: ", "mesg: "}) ||
                       (line.starts_with("time=\"") && line.find("\" level=") != kNowhere);
  const bool of_ansible = line.ends_with(" | rc=0 >>");
  return of_ssh || warning || of_ansible ? "a message of another program" : "";
}

}  // namespace planner::tables
