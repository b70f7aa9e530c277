#include <doctest/doctest.h>

#include "planner/base/docker/short_syntax.hpp"
#include "planner/base/text/shell_word.hpp"

namespace planner::test::shell_words_test {
namespace {

using Words = std::vector<std::string>;

TEST_CASE("a command in one text is split as docker's client splits it") {
  CHECK(docker::split_words("sh -c 'exec app'  \"a \\\" b\" c\\ d # comment\n e#f ''") ==
        Words{"sh", "-c", "exec app", "a \" b", "c d", "e#f", ""});
  CHECK(docker::split_words("") == Words{});
  CHECK_FALSE(docker::split_words("it's").has_value());
  CHECK_FALSE(docker::split_words("a\\").has_value());
}

TEST_CASE("words that were quoted for a shell come back") {
  const Words words{"", "a b", "it's", "$HOME", "#no comment", "a\\b", "\"", "line\nline", "=x", "*"};
  std::string line;
  for (const std::string& word : words) line += text::shell_word(word) + " ";
  CHECK(docker::split_words(line) == words);
}

}  // namespace
}  // namespace planner::test::shell_words_test
