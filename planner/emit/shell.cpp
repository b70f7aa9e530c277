#include "planner/emit/shell.hpp"

#include <algorithm>

#include "planner/text/shell_word.hpp"

namespace planner::emit {

std::string ShellLanguage::quote(std::string_view word) { return text::shell_word(word); }

Shell ShellLanguage::comment(std::string_view text) {
  std::string result(text);
  std::replace_if(
      result.begin(), result.end(), [](char c) { return c < ' ' || c > '~'; }, '?');
  return Shell::unchecked(std::move(result));
}

}  // namespace planner::emit
