// Input that exceeds a limit gives exit code 2, and the number in the message also appears in `explain too-large`.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include <string>

#include "tests/support/outcome.hpp"

namespace cli::test::limit_numbers_test {
namespace {

std::string stack_of(int services) {
  std::string text = "services:\n";
  for (int i = 0; i < services; ++i) text += fmt::format("  s{}: {{image: box}}\n", i);
  return text;
}

std::string node_list_of(int nodes) {
  std::string text = "ID                          HOSTNAME   STATUS    AVAILABILITY   MANAGER STATUS\n";
  for (int i = 0; i < nodes; ++i) text += fmt::format("n{:024}   w{:<8}  Ready     Active\n", i, i);
  return text;
}

void check_refused(const std::string& name, const std::string& content, const std::string& in_message,
                   const std::string& in_page) {
  const TemporaryFolder folder;
  const Outcome outcome = run({"report", folder.write(name, content)});
  CHECK(outcome.code == 2);
  CHECK(outcome.out.empty());
  CHECK_MESSAGE(outcome.err.find(in_message) != std::string::npos, outcome.err.substr(0, 400));
  CHECK(outcome.err.find("too-large") != std::string::npos);
  std::string page = run({"explain", "too-large"}).out;
  std::erase_if(page, [](char letter) { return letter == ' ' || letter == '\n'; });
  CHECK_MESSAGE(page.find(in_page) != std::string::npos, in_page);
}

}  // namespace

TEST_CASE("a stack file with more than 2,000 services is evaluated") {
  const TemporaryFolder folder;
  const Outcome outcome = run({"report", folder.write("stack.yml", stack_of(2500)), "--format", "json"});
  CHECK(outcome.code == 0);
  CHECK(outcome.out.find("\"s2499\"") != std::string::npos);
}

TEST_CASE("the message on a limit and its page have the same number") {
  check_refused("stack.yml", stack_of(10'001), "at most 10000 are read", "10,000services,networks");
  std::string names;
  for (int i = 0; i <= 2000; ++i) names += "A, ";
  check_refused("stack.yml", "services:\n  web: {image: box, cap_add: [" + names + "]}\n", "at most 2000 are read",
                "2,000entries");
  check_refused("nodes.txt", node_list_of(100'001), "more than 100000 nodes", "100,000nodes");
}

TEST_CASE("a refused env file of a stack file is reported at that stack file") {
  const TemporaryFolder folder;
  folder.write("big.env", "A=" + std::string(std::size_t{2} << 20U, 'x') + "\n");
  const Outcome outcome =
      run({"report", folder.write("stack.yml", "services:\n  web: {image: box, env_file: big.env}\n")});
  CHECK(outcome.code == 2);
  CHECK(outcome.err.find("stack.yml:1:1: error:") != std::string::npos);
}

}  // namespace cli::test::limit_numbers_test
