#pragma once
// A folder with a stack file, a list of five nodes and a spec of three zones, in which commands run.
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "tests/support/outcome.hpp"

namespace cli::test {

using Names = std::vector<std::string>;

class GivenStack {
 public:
  /// Writes stack.yml with these services, nodes.txt (m1 to m3, w1, w2), and cluster.toml, which names the stack file
  /// and has the workers a1, a2, b1, b2, c1 and c2. Each volume whose name begins with "data" is defined.
  explicit GivenStack(const std::string& services, const std::string& more_spec = "");

  /// The output of a command with --format json.
  static nlohmann::json json_of(Names arguments);
  /// `application` of the report on these files.
  static nlohmann::json application(const Names& files = {"stack.yml"});
  /// The text of a command, with single spaces for all white space.
  static std::string words(const Names& arguments);
  static nlohmann::json part(const nlohmann::json& parent, const std::string& id);

  TemporaryFolder folder;

 private:
  WorkingFolder working_{folder.path};
};

inline bool has(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

}  // namespace cli::test
