#pragma once
// GivenStack is a fixture for tests that run swarmplan's commands. It makes a temporary folder the working directory
// and writes a stack file, a `docker node ls` table of five nodes, and a spec (the TOML description of a cluster) with
// three zones.
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "tests/support/outcome.hpp"

namespace cli::test {

using Names = std::vector<std::string>;

class GivenStack {
 public:
  /// Writes stack.yml with the YAML lines `services`, nodes.txt (m1 to m3, w1, w2), and cluster.toml, which names the
  /// stack file and has the workers a1, a2, b1, b2, c1 and c2. `more_spec` follows the [stack] table. The stack file
  /// defines the volume "data" and each volume of a single-quoted mount that begins with "data".
  explicit GivenStack(const std::string& services, const std::string& more_spec = "");

  /// Runs a command with --format json and returns the parsed output. The exit code must be 0 or 1.
  static nlohmann::json json_of(Names arguments);
  /// Returns the `application` object of the JSON report on `files`, which says what failures the application survives.
  static nlohmann::json application(const Names& files = {"stack.yml"});
  /// Runs a command and returns its stdout and stderr, with each run of white space reduced to one space.
  static std::string words(const Names& arguments);
  /// Returns the element of parent["parts"] with this id, or fails the test. A part is one thing that the application
  /// needs, such as a service or the managers.
  static nlohmann::json part(const nlohmann::json& parent, const std::string& id);

  TemporaryFolder folder;

 private:
  WorkingFolder working_{folder.path};
};

inline bool has(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

}  // namespace cli::test
