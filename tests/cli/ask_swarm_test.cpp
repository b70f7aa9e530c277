// Commands that ask a running Swarm. The docker client is a shell script here; tests/swarm/snapshot_on_engines asks
// real engines.
#include <doctest/doctest.h>

#include <cstdlib>

#include "tests/cli/outcome.hpp"

namespace cli::test::ask_swarm_test {
namespace {

/// A docker client in front of PATH, until it is destroyed.
class FakeDocker {
 public:
  /// `answers`: the branches of a `case` on the arguments.
  explicit FakeDocker(const std::string& answers) : path_(std::getenv("PATH")) {
    const std::string script = folder_.write("docker", "#!/bin/sh\ncase \"$*\" in\n" + answers + "esac\n");
    std::filesystem::permissions(script, std::filesystem::perms::owner_all);
    setenv("PATH", (folder_.path.string() + ":" + path_).c_str(), 1);
  }
  ~FakeDocker() { setenv("PATH", path_.c_str(), 1); }
  FakeDocker(const FakeDocker&) = delete;
  FakeDocker& operator=(const FakeDocker&) = delete;

 private:
  TemporaryFolder folder_;
  std::string path_;
};

const std::string one_node =
    "'node ls -q') echo n1;;\n"
    "'node inspect n1') echo '[{\"ID\":\"n1\",\"Description\":{\"Hostname\":\"fra-1\"},\"ManagerStatus\":{}}]';;\n"
    "info*) echo null;;\n";

bool contains(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

}  // namespace

TEST_CASE("the running Swarm is a layout") {
  const FakeDocker docker(one_node);
  CHECK(contains(run({"snapshot"}).out, "\"Hostname\":\"fra-1\""));
  CHECK(contains(run({"report", "--live"}).out, "1 manager"));
  CHECK(contains(run({"lint", "--live"}).out, "swarm: 1 manager, 0 workers"));
}

TEST_CASE("--live does not read the cluster.toml of the working folder") {
  const FakeDocker docker(one_node);
  const TemporaryFolder folder;
  const WorkingFolder here(folder.path);
  folder.write("cluster.toml", "[broken");
  for (const char* command : {"report", "lint"}) {
    const Outcome asked = run({command, "--live"});
    CHECK(asked.code == 0);
    CHECK_FALSE(contains(asked.err, "cluster.toml"));
  }
}

TEST_CASE("a refusal of docker says what to do") {
  const FakeDocker docker("*) echo 'Error: This node is not a swarm manager. Use docker swarm init' >&2; exit 1;;\n");
  const Outcome asked = run({"report", "--live"});
  CHECK(asked.code == 3);
  CHECK(contains(asked.err, "docker node ls -q: this engine is no manager of a Swarm"));
}

TEST_CASE("a failed call is named without its hundreds of ids") {
  const FakeDocker docker(one_node +
                          "'service ls -q') seq 100001 100300;;\n'service inspect'*) echo '[]';;\n"
                          "'service ps'*) echo 'out of order' >&2; exit 1;;\n");
  const Outcome asked = run({"snapshot"});
  CHECK(asked.code == 3);
  CHECK(contains(asked.err, "docker service ps"));
  CHECK(contains(asked.err, "out of order"));
  CHECK_FALSE(contains(asked.err, "100001"));
}

}  // namespace cli::test::ask_swarm_test
