// Services on managers that ask nothing of the Swarm.
#include <fmt/format.h>

#include <algorithm>

#include "planner/docker/constraint.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::manager_without_need {
namespace {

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

extern const RulePage page;  // manager_without_need.md

extern const Rule rule{
    .name = "manager-without-need",
    .severity = text::Severity::info,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::manager_without_need
