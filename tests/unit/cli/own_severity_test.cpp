// A severity that the user sets decides the exit code, but does not lift the stop of a stack.
#include <doctest/doctest.h>

#include "tests/support/given_stack.hpp"

namespace cli::test::own_severity_test {
namespace {

const std::string kLoopback = "  web: {image: 'web:1', environment: {CACHE_URL: 'redis://localhost:6379'}}\n";
const std::string kRaised = "[lint]\nseverity = { loopback-address = 'error' }\n";

}  // namespace

TEST_CASE("--fail-on info fails on every hint of a rule") {
  const GivenStack given(kLoopback);
  const Names only{"lint", "stack.yml", "--ignore", "all", "--select", "loopback-address", "--fail-on"};
  for (const std::string least : {"info", "warning"}) {
    Names arguments = only;
    arguments.push_back(least);
    CHECK(run(arguments).code == (least == "info" ? 1 : 0));
  }
}

TEST_CASE("each format of lint has the severity of the option") {
  const GivenStack given(kLoopback);
  const std::vector<std::pair<std::string, std::string>> marks{{"text", ": error: "},
                                                               {"json", "\"severity\": \"error\""},
                                                               {"sarif", "\"level\": \"error\""},
                                                               {"junit", "type=\"error\""},
                                                               {"checkstyle", "severity=\"error\""},
                                                               {"github", "::error "},
                                                               {"gitlab", "\"severity\": \"critical\""},
                                                               {"markdown", "| error |"}};
  for (const auto& [format, mark] : marks) {
    const Outcome raised = run({"lint", "stack.yml", "--severity", "loopback-address=error", "--format", format});
    INFO(raised.out);
    CHECK(raised.code == 1);
    CHECK(has(raised.out, mark));
  }
}

TEST_CASE("each command with --fail-on uses the severity of the settings") {
  const std::vector<Names> commands{{"lint"},
                                    {"report"},
                                    {"report", "--format", "json"},
                                    {"report", "--against", "before.json"},
                                    {"plan"},
                                    {"plan", "--check"},
                                    {"report", "--fix"}};
  for (const std::string place : {"nowhere", "spec", "file"}) {
    const GivenStack given(kLoopback, place == "spec" ? kRaised : "");
    if (place == "file") given.folder.write("swarmplan.toml", kRaised);
    given.folder.write("before.json", run({"report", "--format", "json"}).out);
    for (Names command : commands) {
      command.insert(command.end(), {"--fail-on", "error"});
      const Outcome outcome = run(command);
      INFO(place, " ", command[0], " ", command[1], "\n", outcome.err);
      CHECK(outcome.code == (place == "nowhere" ? 0 : 1));
      if (outcome.code == 1) CHECK(has(outcome.out + outcome.err, "[loopback-address]"));
    }
  }
}

TEST_CASE("a lower severity passes --fail-on, and does not lift a stop") {
  const GivenStack given("  web: {image: 'web:1', environment: ['KEY=${KEY:-none}']}\n",
                         "[lint]\nseverity = { all = 'info' }\n");
  given.folder.write(".env", "KEY=1\n");
  CHECK(run({"lint"}).code == 0);
  CHECK(run({"report", "--fail-on", "warning"}).code == 0);
  for (const char* command : {"plan", "stack"}) {
    const Outcome stopped = run({command});
    CHECK(stopped.code == 1);
    CHECK(has(stopped.err, "[dot-env-unread]"));
  }
}

TEST_CASE("a finding on guessed files fails only with the user's severity, and is never fixed") {
  const TemporaryFolder folder;
  const WorkingFolder working(folder.path);
  for (const std::string name : {"blog", "docs"})
    folder.write(name + ".yml", "version: '3.8'\nservices: {" + name + ": {image: 'web:1', deploy: {mode: global}}}");
  const std::string guessed = "version: '3.8'\nservices:\n  api:\n    image: api:1\n    mem_limit: 1g\n";
  folder.write("api.yml", guessed);
  const Names lint{"lint", ".", "--ignore", "all", "--select", "stack-key-refused", "--fail-on", "info"};
  const Outcome plain = run(lint);
  CHECK(has(plain.out, "[stack-key-refused]"));
  CHECK(plain.code == 0);
  for (const std::string severity : {"info", "error"}) {
    Names own = lint;
    own.insert(own.end(), {"--severity", "stack-key-refused=" + severity, "--fix", "--unsafe"});
    CHECK(run(own).code == 1);
    CHECK(read_file(folder.file("api.yml")) == guessed);
  }
}

}  // namespace cli::test::own_severity_test
