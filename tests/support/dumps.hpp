#pragma once
// Dumps of small Swarms for tests, in the form that docker prints.
#include <string>
#include <utility>
#include <vector>

namespace planner::test {

struct TestNode {
  std::string name;
  bool manager = false;
  std::vector<std::pair<std::string, std::string>> labels = {};
  bool down = false;
  std::string availability = "active";
  std::string engine = "28.5.1";
};

/// The id of node "a" is "id-a".
std::string dump_of(const std::vector<TestNode>& nodes);

}  // namespace planner::test
