// Services on managers that ask nothing of the Swarm.
#include <fmt/format.h>

#include <algorithm>

#include "planner/docker/constraint.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::manager_without_need {
namespace {

constexpr text::SourceFile bad[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    deploy:
      placement:
        constraints: [node.role == manager]
)"}};

constexpr text::SourceFile good[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    deploy:
      placement:
        constraints: [node.role == worker]
)"}};

/// A socket of Docker, or the address of one.
bool asks_docker(const ServiceInFile& in) {
  const auto is_socket = [](const stackfile::StackMount& mount) { return mount.source.ends_with("/docker.sock"); };
  if (std::ranges::any_of(in.service.mounts, is_socket)) return true;
  const yaml::YamlField* environment = in.written.value.find("environment");
  const yaml::YamlField* command = in.written.value.find("command");
  const auto speaks = [](const yaml::YamlValue& value) {
    return value.text.find("docker") != std::string::npos || value.text.find("tcp://") != std::string::npos;
  };
  if (environment != nullptr && (environment->value.find("DOCKER_HOST") != nullptr ||
                                 std::ranges::any_of(environment->value.items, [](const yaml::YamlValue& item) {
                                   return item.text.starts_with("DOCKER_HOST=");
                                 })))
    return true;
  return command != nullptr && (speaks(command->value) || std::ranges::any_of(command->value.items, speaks));
}

std::vector<text::Finding> check(const ServiceInFile& in) {
  const auto on_managers = std::ranges::find_if(in.service.constraints, [](const stackfile::WrittenText& entry) {
    const std::optional<docker::Constraint> constraint = docker::parse_constraint(entry.text);
    return constraint && constraint->key == "node.role" && constraint->equal && constraint->value == "manager";
  });
  if (on_managers == in.service.constraints.end() || asks_docker(in)) return {};
  return {
      {.severity = text::Severity::info,
       .message = fmt::format("services.{} runs on managers only, and nothing in it asks the Swarm: it takes memory "
                              "and disk from those that keep the Swarm alive",
                              in.service.name),
       .where = on_managers->where,
       .help = "node.role == worker; for data on one node a label: node.labels.data == NAME"}};
}

}  // namespace

extern const Rule rule{
    .name = "manager-without-need",
    .severity = text::Severity::info,
    .summary = "a service on managers that asks nothing of the Swarm",
    .why =
        "A manager that runs out of memory or disk takes its vote with it: of 3 managers 2 must answer "
        "within seconds. Only what asks for services, nodes and tasks has to be on one.\nSource: "
        "https://docs.docker.com/engine/swarm/admin_guide/",
    .fix = "Let workers run it. Where the data are on one node, constrain it to a label of that node.",
    .automatic = by_hand::kDecision,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::manager_without_need
