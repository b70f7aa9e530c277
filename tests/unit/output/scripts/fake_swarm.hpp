#pragma once
// Runs a printed script against tests/support/fake_docker, which stores its Swarm in a folder.
#include <filesystem>
#include <map>
#include <string>

namespace planner::test {

struct Run {
  int code = 0;
  std::string output;  // standard output and error output
};

class FakeSwarm {
 public:
  FakeSwarm();
  ~FakeSwarm();
  FakeSwarm(const FakeSwarm&) = delete;
  FakeSwarm& operator=(const FakeSwarm&) = delete;

  /// A machine with an engine that is reachable as `host` and reports the host name `name`.
  void add_engine(const std::string& host, const std::string& name);
  void write(const std::string& file, const std::string& text) const;
  std::string read(const std::string& file) const;  // empty if it does not exist

  /// bash SCRIPT ARGUMENTS, with `environment` ("A=b C=d") before it. `arguments` is shell text.
  Run run(const std::string& script, const std::string& arguments = "", const std::string& environment = "") const;

  /// All nodes and engines as file names and contents, to detect changes.
  std::map<std::string, std::string> state() const;
  int calls(const std::string& containing) const;
  std::string id_of(const std::string& host) const;
  std::string of_node(const std::string& host, const std::string& file) const;  // "labels/zone"

 private:
  std::filesystem::path root_;
};

/// Returns the output of shellcheck, empty if it finds nothing. `has_program` says what happens without shellcheck.
std::string shellcheck(const std::string& script);

}  // namespace planner::test
