// These tests cover a `command` or an `entrypoint` that is one string in the spec.
#include <doctest/doctest.h>

#include "tests/support/given_stack.hpp"

namespace cli::test::command_line_test {
namespace {

/// Returns the stack for a service with these keys. `files` are further lines of [stack].
std::string stack_with(const std::string& keys, const std::string& files = "") {
  const GivenStack given("  cache: {image: 'cache:1'}\n");
  given.folder.write("values.env", "COLOR='#fff'\n");
  given.folder.write("cluster.toml", "[fra]\na = { managers = 1, workers = 1 }\n[stack]\nvariables = 'deploy'\n" +
                                         files + "[services.cache]\nimage = 'cache:1'\n" + keys + "\n");
  return given.words({"stack", "cluster.toml"});
}

}  // namespace

TEST_CASE("a word of the spec's command that begins with # is escaped once") {
  for (const std::string files : {"", "compose = 'stack.yml'\n"})
    for (const std::string key : {"command", "entrypoint"}) {
      const std::string stack = stack_with(key + " = 'serve #one a#b \"#two\" \\#three --safe'", files);
      CHECK_MESSAGE(has(stack, key + R"(: "serve \\#one a#b \"#two\" \\#three --safe")"), stack);
    }
  CHECK_FALSE(has(stack_with("command = ['serve', '#one']"), "\\#"));
}

TEST_CASE("a variable whose value begins with # does not cut the spec's command") {
  const std::string empty_quotes = R"(serve \"\"${COLOR)";
  CHECK(has(stack_with("command = 'serve ${COLOR:-#000} --safe'"), empty_quotes));
  CHECK(has(stack_with("command = 'serve ${COLOR} --safe'", "env_file = 'values.env'\n"), empty_quotes));
}

}  // namespace cli::test::command_line_test
