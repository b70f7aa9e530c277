#include "tests/support/dumps.hpp"

#include <nlohmann/json.hpp>

namespace planner::test {

std::string dump_of(const std::vector<TestNode>& nodes) {
  nlohmann::ordered_json dump = nlohmann::ordered_json::array();
  for (const TestNode& node : nodes) {
    nlohmann::ordered_json labels = nlohmann::ordered_json::object();
    for (const auto& [key, value] : node.labels) labels[key] = value;
    dump.push_back(
        {{"ID", "id-" + node.name},
         {"Spec",
          {{"Labels", labels}, {"Role", node.manager ? "manager" : "worker"}, {"Availability", node.availability}}},
         {"Description",
          {{"Hostname", node.name},
           {"Platform", {{"Architecture", "x86_64"}, {"OS", "linux"}}},
           {"Resources", {{"NanoCPUs", 4000000000}, {"MemoryBytes", 8589934592}}},
           {"Engine", {{"EngineVersion", node.engine}}}}},
         {"Status", {{"State", node.down ? "down" : "ready"}, {"Addr", "10.1.0." + std::to_string(dump.size() + 1)}}}});
    if (node.manager) dump.back()["ManagerStatus"] = {{"Reachability", node.down ? "unreachable" : "reachable"}};
  }
  return dump.dump(2) + "\n";
}

}  // namespace planner::test
