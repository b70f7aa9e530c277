#include "planner/capacity/scheduled_stack.hpp"

#include <algorithm>

#include "planner/docker/constraint.hpp"
#include "planner/docker/variables.hpp"
#include "planner/yaml/yaml_edit.hpp"

namespace planner::capacity {
namespace {

constexpr std::int64_t kMostTasks = 1'000'000'000;

int bounded(std::int64_t count) { return static_cast<int>(std::min(count, kMostTasks)); }

std::vector<std::string> known_constraints(const stackfile::StackFileService& written) {
  std::vector<std::string> constraints;
  for (const stackfile::WrittenText& entry : written.constraints)
    if (std::optional<std::string> text = docker::without_escapes(entry.text); text && docker::parse_constraint(*text))
      constraints.push_back(std::move(*text));
  return constraints;
}

stackfile::StackService scheduled(const stackfile::StackFileService& written, const StackRoom& room) {
  stackfile::StackService result;
  result.name = written.name;
  result.replicas = bounded(written.wanted);
  result.constraints = known_constraints(written);
  result.per_place = room.answered_elsewhere;
  model::Service& service = result.service;
  service.name = written.name;
  service.scale = written.mode.starts_with("global") ? model::Scale::global : model::Scale::replicas;
  service.job = written.mode.ends_with("-job");
  service.where = written.replicas_where.value_or(written.where);
  if (written.max_replicas_per_node) service.max_per_node = bounded(*written.max_replicas_per_node);
  service.reserve = written.reserve;
  for (const stackfile::StackPort& port : written.ports)
    if (!port.host)
      service.ports.push_back({port.target, {}, port.protocol, "ingress"});
    else if (port.published != 0)
      service.ports.push_back({port.target, port.published, port.protocol, "host"});
  for (const stackfile::WrittenText& network : written.networks) service.networks.push_back(network.text);
  if (written.endpoint_mode) {
    service.rest = yaml::new_mapping({});
    yaml::set(yaml::mapping_in(service.rest, "deploy"), "endpoint_mode",
              yaml::new_text(written.endpoint_mode->text, {}));
  }
  if (written.update_order) service.update.emplace().order = written.update_order->text;
  return result;
}

}  // namespace

stackfile::Stack scheduled_stack(const stackfile::StackFile& file, const std::vector<StackRoom>& rooms) {
  stackfile::Stack stack;
  for (std::size_t i = 0; i < file.services.size(); ++i)
    stack.services.push_back(scheduled(file.services[i], rooms[i]));
  if (const yaml::YamlField* networks = file.root.find("networks"))
    stack.definitions.networks = networks->value.entries;
  return stack;
}

}  // namespace planner::capacity
