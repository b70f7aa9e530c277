#include "planner/analysis/capacity/stack_on_layout.hpp"

#include <algorithm>

#include "planner/base/docker/constraint.hpp"

namespace planner::capacity {
namespace {

/// Leaves out constraints that are not known, so that a reported shortage holds for every value.
model::Service scheduled(model::Service service, const StackRoom& room) {
  std::erase_if(service.constraints, [](const model::Text& text) { return !text || !docker::parse_constraint(*text); });
  service.per_place = room.answered_elsewhere;
  service.where = service.replicas.where;
  return service;
}

}  // namespace

StackOnLayout judge_stack(const model::Cluster& cluster, const stackfile::StackFile& file) {
  StackOnLayout judged;
  judged.rooms = rooms_of(cluster.topology, file.services);
  judged.stack.services.reserve(file.services.size());
  for (std::size_t i = 0; i < file.services.size(); ++i)
    judged.stack.services.push_back(scheduled(file.services[i], judged.rooms[i]));
  if (const yaml::YamlValue* networks = file.root.get("networks"))
    judged.stack.definitions.networks = networks->entries;
  judged.stack.mtu = stackfile::underlay_mtu(cluster);
  judged.capacity = judge_capacity(cluster, judged.stack);
  return judged;
}

}  // namespace planner::capacity
