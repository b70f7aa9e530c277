// If a file is of the wrong kind or an argument is misplaced, the error must say what the file or argument really is.
#include <doctest/doctest.h>

#include <array>

#include "tests/support/dumps.hpp"
#include "tests/support/outcome.hpp"

namespace cli::test::wrong_kinds_test {
namespace {

bool contains(const std::string& text, std::string_view part) { return text.find(part) != std::string::npos; }

const std::string kSpec = "[fra]\na = { managers = 3 }\n", kStack = "version: '3.8'\nservices:\n  a: {image: 'a:1'}\n";

struct Files {
  TemporaryFolder folder;
  WorkingFolder working{folder.path};
  std::string spec = folder.write("c.toml", kSpec), stack = folder.write("stack.yml", kStack);
  std::string nodes = folder.write("n.json", planner::test::dump_of({{"m", true}}));
};

TEST_CASE_FIXTURE(Files, "a Kubernetes manifest is named, and not taken for a stack file with a typo") {
  folder.write("pod.yml", "apiVersion: v1\nkind: Pod\n");
  for (const char* command : {"lint", "report", "plan"}) {
    const Outcome outcome = run({command, "pod.yml"});
    CHECK_MESSAGE(contains(outcome.out + outcome.err, "this is a Kubernetes manifest"), command);
    CHECK(outcome.code == (command == std::string("lint") ? 1 : 2));
  }
}

TEST_CASE_FIXTURE(Files, "every command calls a file of another kind by its kind") {
  const std::vector<std::array<std::string, 3>> others{
      {"p.csv", "host;zone\nm;a\n", "a table (CSV)"},
      {"report.json", run({"report", "c.toml", "--format", "json"}).out, "a report that swarmplan wrote"},
      {"known.txt", "# Findings that swarmplan lint --baseline passes over\n", "a baseline"},
      {"a.env", "LEVEL=debug\n", "an env file"},
      {"n.json.gz", std::string("\x1F\x8B\x08\0", 4), "a binary file"},
      {"stopped.json", "[]\nCannot connect to the Docker daemon. Is the docker daemon running?\n", "Docker's error"}};
  for (const auto& other : others) {
    const std::string& name = other[0];
    folder.write(name, other[1]);
    for (const std::vector<std::string>& command :
         std::vector<std::vector<std::string>>{{"report", name},
                                               {"plan", name},
                                               {"fmt", name},
                                               {"diagram", name},
                                               {"simulate", name},
                                               {"lint", name},
                                               {"import", name},
                                               {"rebalance", name},
                                               {"drift", "c.toml", name},
                                               {"report", "n.json", name},
                                               {"dns", "resolve", name, "--from", "FR"},
                                               {"stack", name, "--from-live", "a"}}) {
      const Outcome outcome = run(command);
      const std::string said = outcome.out + outcome.err;
      CHECK_MESSAGE((contains(said, "this is " + other[2]) && contains(said, name + ":")), command[0], ": ", said);
      CHECK(outcome.code == 2);
    }
  }
}

TEST_CASE_FIXTURE(Files, "one of our own files in the wrong place is answered with the command that takes it") {
  folder.write("broken.json", "\n\n[{\"ServiceID\" 1}]\n");
  folder.write("p.xlsx", std::string("PK\x03\x04\x14\0\xFF", 7));
  const std::vector<std::pair<std::vector<std::string>, std::string>> cases{
      {{"import", "stack.yml"}, "swarmplan report stack.yml"},
      {{"plan", "stack.yml"}, "swarmplan lint stack.yml"},
      {{"import", "n.json", "stack.yml"}, "stack.yml:1:1: this is a stack file"},
      {{"report", "n.json", "broken.json"}, "broken.json:3:15: invalid JSON"},
      {{"import", "c.toml"}, "this is a spec"},
      {{"drift", "c.toml", "c.toml"}, "swarmplan migrate c.toml c.toml"},
      {{"report", "n.json", "--places", "p.xlsx"}, "save a spreadsheet as CSV"},
      {{"report", "n.json", "--hosts", "p.csv"}, "--places FILE"},
      {{"lint", "stack.yml", "--baseline", "c.toml"}, "--baseline needs a baseline, and this is a spec"},
      {{"lint", "c.toml", "--config", "stack.yml"}, "this is a stack file, not a TOML file with [lint]"},
      {{"migrate", "c.toml", "stack.yml"}, "this is a stack file"},
      {{"simulate", "c.toml", "fra.a"}, "did you mean --fail fra.a?"},
      {{"dns", "c.toml", "--from", "FR"}, "did you mean swarmplan dns resolve c.toml --from FR?"},
      {{"explain", "manager-count"}, "manager-count-even, manager-count-high or manager-count-low?"}};
  for (const auto& each : cases) {
    const Outcome outcome = run(each.first);
    CHECK_MESSAGE((outcome.code == 2 && contains(outcome.err, each.second)), outcome.err);
  }
  CHECK(contains(run({"report", "-"}, "[fra]\nmanagers\nworkers\n").err, "[invalid-syntax]"));
}

TEST_CASE_FIXTURE(Files, "the empty file of a command that failed is called empty") {
  const std::vector<std::vector<std::string>> commands{{"report"}, {"report", "stack.yml"}, {"lint"}, {"simulate"},
                                                       {"import"}, {"drift", "c.toml"}};
  for (const char* content : {"", "\r\n"})
    for (std::vector<std::string> command : commands) {
      folder.write("nodes.txt", content);
      command.emplace_back("nodes.txt");
      const Outcome outcome = run(command);
      INFO(command[0], ": ", outcome.out, outcome.err);
      CHECK(contains(outcome.out + outcome.err, "nodes.txt:1:1: error: the file is empty"));
      CHECK(outcome.code == 2);
    }
}

TEST_CASE("lint FOLDER names what it does not check") {
  const TemporaryFolder folder;
  const WorkingFolder working(folder.path);
  folder.write("web.yml", "services:\n  web:\n    image: a:1\n    mem_limit: 512m\n    deploy: {replicas: 3}\n");
  folder.write("k.yaml", "apiVersion: v1\nkind: Service\n");
  folder.write("stack.yml.txt", kStack);
  const Outcome outcome = run({"lint", "."});
  CHECK(outcome.err == "not checked: k.yaml, stack.yml.txt; --verbose says why\n");
  CHECK((outcome.code == 1 && contains(outcome.out, "web.yml:4:5: error")));
}

TEST_CASE_FIXTURE(Files, "a relative bind mount is a path of the deploying machine, also on a labelled node") {
  const std::string service = "services:\n  a:\n    image: a:1\n    volumes: ['./a.conf:/a.conf']\n    deploy:\n";
  folder.write("stack.yml", service + "      placement: {constraints: [node.labels.a == b]}\n");
  CHECK(contains(run({"lint", "stack.yml"}).out, "rejected unless its node has the same path"));
  folder.write("stack.yml", service + "      placement: {constraints: [node.labels.a == b, node.role == manager]}\n");
  CHECK_FALSE(contains(run({"lint", "stack.yml"}).out, "path-on-each-node"));
}

TEST_CASE_FIXTURE(Files, "Traefik's provider for containers counts in the files that are evaluated together") {
  folder.write("proxy.yml", "services:\n  proxy: {image: 'traefik:v3.6', command: [--providers.docker]}\n");
  folder.write("web.yml", "services:\n  web: {image: 'a:1', labels: {traefik.enable: 'true'}}\n");
  CHECK(contains(run({"lint", "web.yml"}).out, "proxy-labels-unread"));
  CHECK_FALSE(contains(run({"lint", "proxy.yml", "web.yml"}).out, "proxy-labels-unread"));
}

}  // namespace
}  // namespace cli::test::wrong_kinds_test
