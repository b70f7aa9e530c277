// The text of lint repeats nothing, and does not object to what a report advises.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include "tests/cli/given_stack.hpp"

namespace cli::test::lint_says_it_once_test {
namespace {

int count_of(const std::string& text, const std::string& part) {
  int count = 0;
  for (std::size_t at = text.find(part); at != std::string::npos; at = text.find(part, at + 1)) ++count;
  return count;
}

std::string linted() { return GivenStack::words({"lint", "stack.yml"}); }

}  // namespace

TEST_CASE("an anchor gives one finding that names its services, and a fix is printed once") {
  const GivenStack given(
      "  one: {image: x, deploy: &run {restart_policy: {condition: on-failure}}}\n"
      "  two: {image: x, deploy: *run}\n  three: {image: x, deploy: *run}\n"
      "  four: {image: x, deploy: {restart_policy: {condition: on-failure}}}\n");
  const std::string text = linted();
  CHECK(count_of(text, "has condition on-failure") == 1);
  CHECK(count_of(text, "fix:") == 1);
  CHECK(has(text, "Swarm starts no other; the same for two and three [replica-not-replaced]"));
  CHECK(has(text, "warning: the same for four [replica-not-replaced]"));
  CHECK(has(text, "4 warnings"));
  CHECK(has(GivenStack::words({"report", "stack.yml"}), "4 warnings"));
  CHECK(GivenStack::json_of({"lint", "stack.yml"})["findings"].size() == 4);
}

TEST_CASE("messages that differ in more than the service are all printed, and hints come last") {
  const GivenStack given(
      "  one: {image: x, depends_on: [two]}\n  two: {image: x, volumes: ['data2:/d']}\n"
      "  three: {image: x, volumes: ['data3:/d']}\n");
  const std::string text = linted();
  CHECK(has(text, "services.two keeps data2"));
  CHECK(has(text, "services.three keeps data3"));
  CHECK(count_of(text, "fix:") == 2);
  CHECK(text.find("[stack-key-ignored]") > text.rfind("[volume-left-behind]"));
}

TEST_CASE("a service with data that is held to its node has no finding") {
  for (const char* keys : {"image: postgres", "image: x, volumes: ['data:/d']", "image: x, volumes: ['/srv/d:/d:ro']",
                           "image: postgres, volumes: ['/mnt/nfs/db:/var/lib/postgresql']"})
    for (const char* pin : {"node.hostname == big", "node.labels.db == true", "node.labels.role == db"}) {
      const std::string service =
          fmt::format("  one: {{{}, deploy: {{placement: {{constraints: [{}]}}}}}}\n", keys, pin);
      const GivenStack given(service);
      CHECK_MESSAGE(has(linted(), "no findings"), service);
    }
}

TEST_CASE("a pin without data, an id and a label of many nodes are still reported") {
  const std::vector<std::tuple<std::string, std::string, std::string>> cases{
      {"image: x", "node.hostname == big", "[hostname-pinned]"},
      {"image: x, volumes: ['/mnt/nfs/uploads:/uploads']", "node.hostname == big", "[hostname-pinned]"},
      {"image: postgres", "node.id == a1b2", "[hostname-pinned]"},
      {"image: x, volumes: ['data:/d']", "node.labels.role == worker", "[volume-left-behind]"}};
  for (const auto& [keys, pin, rule] : cases) {
    const std::string service = fmt::format("  one: {{{}, deploy: {{placement: {{constraints: [{}]}}}}}}\n", keys, pin);
    const GivenStack given(service);
    CHECK_MESSAGE(has(linted(), rule), service);
  }
}

TEST_CASE("only a program that must write alone is told to stay on one node") {
  const auto of = [](const std::string& keys) {
    const GivenStack given("  one: {" + keys + "}\n");
    return linted();
  };
  CHECK(has(of("image: x, volumes: ['/mnt/nfs/shop:/app/media']"), "no findings"));
  const std::string unknown = of("image: x, volumes: ['/mnt/nfs/shop:/data']");
  CHECK(has(unknown, "[single-writer-runs-twice]"));
  CHECK_FALSE(has(unknown, "pin it"));
  CHECK(has(of("image: mysql, volumes: ['/mnt/nfs/db:/var/lib/mysql']"), "a constraint to one node"));
}

}  // namespace cli::test::lint_says_it_once_test
