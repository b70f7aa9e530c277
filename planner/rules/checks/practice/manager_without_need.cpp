// Services on managers that ask nothing of the Swarm.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/docker/constraint.hpp"
#include "planner/rules/quorum_members.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::manager_without_need {
namespace {

/// A socket of Docker, or the address of one.
bool asks_docker(const ServiceInFile& in) {
  const auto is_socket = [](const model::Mount& mount) { return mount.source->ends_with("/docker.sock"); };
  if (std::ranges::any_of(in.service.volumes, is_socket)) return true;
  const auto speaks = [](const model::Text& word) {
    return word->find("docker") != std::string::npos || word->find("tcp://") != std::string::npos;
  };
  return std::ranges::any_of(in.service.env,
                             [](const model::Pair& each) { return each.name == "DOCKER_HOST" && each.has_value(); }) ||
         std::ranges::any_of(in.service.command, speaks);
}

std::vector<text::Finding> check(const ServiceInFile& in) {
  const auto on_managers = std::ranges::find_if(in.service.constraints, [](const model::Text& entry) {
    const std::optional<docker::Constraint> constraint = docker::parse_constraint(*entry);
    return constraint && constraint->key == "node.role" && constraint->equal && constraint->value == "manager";
  });
  if (on_managers == in.service.constraints.end() || asks_docker(in)) return {};
  const std::optional<std::string> apart = pin_apart(in.service, in.layout);
  return {
      {.severity = text::Severity::info,
       .message = {fmt::format("services.{} runs on managers only, and does not use the Swarm API", in.service.name),
                   "it takes memory and disk from the nodes that keep the Swarm alive"},
       .where = on_managers->where,
       .help = "use node.role == worker; for data on " +
               (apart ? "its nodes, " + *apart : "one node, pin it with a label: node.labels.data == NAME")}};
}

}  // namespace

extern const RulePage page;  // manager_without_need.md

extern const Rule rule{
    .name = "manager-without-need",
    .severity = text::Severity::info,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::manager_without_need
