#include "planner/base/text/shell_word.hpp"

#include <algorithm>

namespace planner::text {
namespace {

bool is_plain_character(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '.' || c == '_' ||
         c == '-' || c == '/' || c == ':' || c == '=' || c == ',' || c == '+';
}

void append_shell_word(std::string& script, std::string_view word) {
  // zsh looks up the path of a word that starts with `=`, and a first word with `=` inside would be an assignment.
  if (!word.empty() && word.front() != '=' && std::all_of(word.begin(), word.end(), is_plain_character)) {
    script += word;
    return;
  }
  script += '\'';
  for (const char c : word) {
    if (c == '\'')
      script += "'\\''";
    else
      script += c;
  }
  script += '\'';
}

}  // namespace

std::string shell_command(const std::vector<std::string>& words) {
  std::string command;
  for (const std::string& word : words) {
    if (!command.empty()) command += ' ';
    append_shell_word(command, word);
  }
  return command;
}

std::string shell_word(std::string_view word) {
  std::string result;
  append_shell_word(result, word);
  return result;
}

}  // namespace planner::text
