#include "tests/unit/cli/swarm_dump.hpp"

namespace cli::test {
namespace {

nlohmann::json dumped_node(const std::string& name, const char* role, char zone) {
  return {{"ID", "id-" + name},
          {"Spec", {{"Role", role}, {"Availability", "active"}, {"Labels", {{"zone", std::string(1, zone)}}}}},
          {"Description", {{"Hostname", name}, {"Engine", {{"EngineVersion", "28.5.2"}}}}},
          {"Status", {{"State", "ready"}}}};
}

}  // namespace

nlohmann::json swarm_dump(const nlohmann::json& container, int managers) {
  nlohmann::json dump = {dumped_node("w1", "worker", 'a'), dumped_node("w2", "worker", 'b')};
  for (int i = 0; i < managers; ++i) {
    dump.push_back(dumped_node("m" + std::to_string(i + 1), "manager", "abc"[i % 3]));
    dump.back()["ManagerStatus"] = {{"Leader", i == 0}, {"Reachability", "reachable"}};
  }
  nlohmann::json spec = {{"Image", "shop/web:1"}};
  spec.update(container);
  dump.push_back({{"ID", "id-web"}, {"Spec", {{"Name", "web"}, {"TaskTemplate", {{"ContainerSpec", spec}}}}}});
  dump.push_back({{"ID", "task"},
                  {"ServiceID", "id-web"},
                  {"NodeID", "id-w1"},
                  {"Slot", 1},
                  {"DesiredState", "running"},
                  {"Status", {{"State", "running"}}}});
  return dump;
}

nlohmann::json swarm_settings(int heartbeat_s) {
  const nlohmann::json dispatcher = {{"HeartbeatPeriod", heartbeat_s * 1'000'000'000LL}};
  return {{"ID", "swarm"}, {"RootRotationInProgress", false}, {"Spec", {{"Dispatcher", dispatcher}}}};
}

}  // namespace cli::test
