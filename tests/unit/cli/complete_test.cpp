// What the completion scripts get to hear. tests/comparisons/cli/completion_in_shells tries the scripts themselves.
#include <doctest/doctest.h>

#include <sstream>

#include "tests/support/outcome.hpp"

namespace cli::test::complete_test {
namespace {

/// The words that may follow, without their descriptions, joined by spaces.
std::string after(std::vector<std::string> words) {
  words.insert(words.begin(), "__complete");
  const Outcome outcome = run(words);
  CHECK(outcome.code == 0);
  CHECK(outcome.err.empty());
  std::istringstream lines(outcome.out);
  std::string found;
  for (std::string line; std::getline(lines, line);)
    found += (found.empty() ? "" : " ") + line.substr(0, line.find('\t'));
  return found;
}

}  // namespace

TEST_CASE("commands, options and choices") {
  CHECK(after({"re"}) == "report rehearse rebalance");
  CHECK(after({"--ver"}) == "--version");
  CHECK(after({"--color", "never", "sim"}) == "simulate");
  CHECK(after({"report", "--f"}) == "--format --fix --fail-on");
  CHECK(after({"report", "--format", ""}) == "text json markdown html");
  CHECK(after({"report", "--format=ma"}) == "--format=markdown");
  CHECK(after({"lint", ".", "--format", "sa"}) == "sarif");
  CHECK(after({"lint", ".", "--format", "sarif=out"}) == ":files");
  CHECK(after({"plan", "--color", "al"}) == "always");
  CHECK(after({"completion", ""}) == "bash zsh fish");
  CHECK(after({"dns", ""}) == "resolve");
  CHECK(after({"no-such-command", ""}).empty());
  CHECK(after({}).empty());
}

TEST_CASE("names of files where a file is meant") {
  CHECK(after({"report", ""}) == ":files");
  CHECK(after({"dns", "resolve", "clu"}) == ":files");
  CHECK(after({"plan", "a.toml", "-o", ""}) == ":files");
  CHECK(after({"report", "a.toml", "--within", ""}).empty());
}

TEST_CASE("names of rules") {
  CHECK(after({"explain", "manager-count-"}) == "manager-count-even manager-count-high manager-count-low");
  CHECK(after({"lint", "--select", "pract"}) == "practice");
  CHECK(after({"lint", "--ignore", "al"}).starts_with("all "));
  CHECK(after({"lint", "--severity", "traff"}).starts_with("traffic="));
  CHECK(after({"explain", "pract"}).empty());
}

TEST_CASE("places, domains, hosts and levels of the spec on the line") {
  const TemporaryFolder folder;
  const std::string spec =
      folder.write("cluster.toml",
                   "[cluster]\nname = \"shop\"\n[eu.fra]\n[a] managers = 1, workers = 1\n[b] managers = 1\n"
                   "[eu.ams]\n[a] managers = 1\n[domains]\nprovider.acme = [\"eu.fra\"]\n");
  CHECK(after({"simulate", spec, "--fail", "eu.f"}) == "eu.fra eu.fra.a eu.fra.b");
  CHECK(after({"simulate", spec, "--fail", ""}).find("manager-1") == std::string::npos);
  CHECK(after({"simulate", spec, "--fail", "eu-fra-a"}) == "eu-fra-a-manager-1 eu-fra-a-worker-1");
  CHECK(after({"simulate", spec, "--fail", "eu.ams,prov"}) == "eu.ams,provider.acme");
  CHECK(after({"simulate", spec, "--fail=eu.am"}) == "--fail=eu.ams --fail=eu.ams.a");
  CHECK(after({"simulate", spec, "--drain", "eu.fra:w"}) == "eu.fra:worker");
  CHECK(after({"simulate", spec, "--cut", "eu.fra:eu.am"}) == "eu.fra:eu.ams eu.fra:eu.ams.a");
  CHECK(after({"simulate", spec, "--max", ""}) == "group region zone provider node");
  CHECK(after({"simulate", "--fail", "eu"}).empty());  // no spec yet
  CHECK(after({"simulate", folder.write("broken.toml", "[eu"), "--fail", "eu"}).empty());
}

}  // namespace cli::test::complete_test
