#include "tests/unit/cli/applying/model_answers.hpp"

#include <fmt/format.h>

#include <nlohmann/json.hpp>

namespace cli::swarm_model {
namespace {

using nlohmann::json;

constexpr std::int64_t kSecond = 1'000'000'000;

std::string address_of(const Node& node) { return fmt::format("10.1.{}.{}", node.name[0] - 'a', node.name[1]); }

json task_template(const Service& service, int forced) {
  json container{{"Image", service.image}, {"Args", service.arguments}, {"Mounts", json::array()}};
  for (const auto& [type, target] : service.mounts)
    container["Mounts"].push_back(
        {{"Type", type}, {"Source", type == "volume" ? "data" : "/srv/data"}, {"Target", target}});
  if (service.health) container["Healthcheck"] = {{"Test", {"CMD", "check"}}};
  json placement{{"Constraints", service.constraints}, {"MaxReplicas", service.per_node}};
  if (service.spread)
    placement["Preferences"] = json::array({{{"Spread", {{"SpreadDescriptor", "node.labels.zone"}}}}});
  return {{"ContainerSpec", container},
          {"RestartPolicy",
           {{"Condition", service.restarts == 0 ? "none" : "any"}, {"MaxAttempts", service.restarts.value_or(0)}}},
          {"Placement", placement},
          {"ForceUpdate", forced}};
}

json spec_of_service(const Service& service) {
  json spec{
      {"Name", service.name}, {"Labels", service.labels}, {"TaskTemplate", task_template(service, service.forced)}};
  if (service.name.starts_with("shop_")) spec["Labels"]["com.docker.stack.namespace"] = "shop";
  if (service.replicas)
    spec["Mode"]["Replicated"]["Replicas"] = *service.replicas;
  else
    spec["Mode"]["Global"] = json::object();
  spec["UpdateConfig"] = {{"Parallelism", service.policy.parallelism},
                          {"Order", service.policy.order},
                          {"FailureAction", service.policy.failure_action},
                          {"Delay", service.delay * kSecond}};
  return spec;
}

}  // namespace

std::string nodes_json(const Swarm& swarm) {
  json list = json::array();
  for (const Node& node : swarm.nodes) {
    if (!node.listed) continue;
    list.push_back({{"ID", node.id},
                    {"Version", {{"Index", node.version}}},
                    {"Spec", {{"Labels", node.labels}, {"Role", node.role}, {"Availability", node.availability}}},
                    {"Description", {{"Hostname", node.name}, {"Engine", {{"EngineVersion", node.engine}}}}},
                    {"Status", {{"State", node.is_ready() ? "ready" : "down"}, {"Addr", address_of(node)}}}});
    if (node.role == "manager")
      list.back()["ManagerStatus"] = {{"Leader", &node == swarm.leader()},
                                      {"Reachability", node.up ? "reachable" : "unreachable"},
                                      {"Addr", address_of(node) + ":2377"}};
  }
  return list.dump();
}

std::string services_json(const Swarm& swarm) {
  json list = json::array();
  for (const Service& service : swarm.services) {
    list.push_back(
        {{"ID", service.name}, {"Version", {{"Index", service.version}}}, {"Spec", spec_of_service(service)}});
    if (!service.update.empty()) list.back()["UpdateStatus"]["State"] = service.update;
  }
  return list.dump();
}

std::string tasks_json(const Swarm& swarm) {
  json list = json::array();
  for (const Task& task : swarm.tasks)
    list.push_back({{"ID", fmt::format("task{}", task.number)},
                    {"CreatedAt", fmt::format("2026-01-01T00:{:02}:{:02}Z", task.number / 60, task.number % 60)},
                    {"ServiceID", task.service->name},
                    {"NodeID", task.node == nullptr ? "" : task.node->id},
                    {"Slot", task.slot},
                    {"Spec", task_template(*task.service, task.forced)},
                    {"DesiredState", task.wanted ? "running" : "shutdown"},
                    {"Status", {{"State", task.state}}}});
  return list.dump();
}

std::string info_json(const Node& node) {
  const bool is_manager = node.member && node.role == "manager";
  json swarm{{"LocalNodeState", node.member ? "active" : "inactive"},
             {"ControlAvailable", is_manager},
             {"NodeID", node.member ? node.id : ""}};
  if (is_manager) swarm["Cluster"] = {{"ID", kSwarmId}, {"RootRotationInProgress", false}};
  return json{
      {"Name", node.name}, {"ServerVersion", node.engine}, {"SystemTime", "2026-01-01T01:00:00Z"}, {"Swarm", swarm}}
      .dump();
}

std::string spec_of(const std::vector<Node>& nodes, const std::string& more) {
  std::string text = fmt::format("[cluster]\nname = \"shop\"\nswarm_id = \"{}\"\n{}", kSwarmId, more);
  for (const Node& node : nodes) {
    std::string labels;
    for (const auto& [key, value] : node.labels)
      if (key != "zone" && key != "region" && key != "role")
        labels += fmt::format("{}{} = \"{}\"", labels.empty() ? "" : ", ", key, value);
    text += fmt::format("[[{}.{}.nodes]]\nhostname = \"{}\"\nrole = \"{}\"\navailability = \"{}\"\nlabels = {{ {} }}\n",
                        node.region(), node.name[0], node.name, node.is_balancer() ? "loadbalancer" : node.role,
                        node.availability, labels);
  }
  return text;
}

}  // namespace cli::swarm_model
