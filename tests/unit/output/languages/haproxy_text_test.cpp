#include <doctest/doctest.h>

#include <cstdio>

#include "planner/output/languages/languages.hpp"
#include "tests/support/other_programs.hpp"

namespace planner::test::haproxy_text_test {
namespace {

/// What HAProxy's own parser reads: `.notice` prints its argument in quotes.
std::string read_by_haproxy(const std::string& word) {
  const std::string command =
      "file=$(mktemp); printf '%s\\n' '.notice a" + word + "z' >\"$file\"; haproxy -c -f \"$file\" 2>&1; rm \"$file\"";
  std::string text;
  FILE* pipe = popen(command.c_str(), "r");
  REQUIRE(pipe != nullptr);
  for (int c = std::fgetc(pipe); c != EOF; c = std::fgetc(pipe)) text += static_cast<char>(c);
  pclose(pipe);
  return text;
}

}  // namespace

TEST_CASE("names and addresses stay as they are") {
  for (const std::string word :
       {"us-west-az-1-service-1", "ip-10-0-1-5.us-west-2.compute.internal", "10.0.0.1", "fd00::1"})
    CHECK(haproxy_word(word) == word);
}

TEST_CASE("HAProxy reads every other text back unchanged") {
  std::string every;
  for (int c = 1; c < 256; ++c) every += static_cast<char>(c);
  if (!has_program("haproxy")) return;
  for (const std::string& text : {every, std::string("' \"$HOME\" # \\"), std::string("x\n  server y 1.2.3.4:80")})
    CHECK(read_by_haproxy(haproxy_word(text)).find("'a" + text + "z'") != std::string::npos);
}

}  // namespace planner::test::haproxy_text_test
