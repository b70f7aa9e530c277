#include "planner/analysis/stops/service_tasks.hpp"

#include <set>
#include <utility>

#include "planner/input/live/live_cluster.hpp"
#include "planner/input/stackfile/placement_constraints.hpp"

namespace planner::stops {

ServiceList::ServiceList(const migration::Side& layout, const application::Application& application) {
  std::map<std::string, failure::ServiceMoves> moves;
  for (const failure::ServiceMoves& each : failure::find_service_moves(layout.cluster, layout.stack, application))
    moves.emplace(each.name, each);
  std::map<std::size_t, std::size_t> part_of_quorum;
  for (std::size_t i = 0; i < application.parts.size(); ++i)
    if (const application::Part& part = application.parts[i]; part.kind == application::PartKind::quorum && part.quorum)
      part_of_quorum.emplace(*part.quorum, i);

  for (const model::Service& service : layout.stack.services) {
    ServiceTasks tasks{stackfile::deployed_name(layout.stack.name, service.name), &service,
                       docker::read_placement(service.constraints).constraints};
    if (const auto found = moves.find(service.name); found != moves.end()) {
      tasks.moves = found->second;
      by_part_.emplace(found->second.part, all_.size());
      if (const application::Part& part = application.parts[found->second.part]; part.is_member()) {
        tasks.quorum = part_of_quorum.at(*part.quorum);
        by_part_.emplace(*tasks.quorum, all_.size());
      }
    }
    all_.push_back(std::move(tasks));
  }
  if (layout.dump != nullptr && layout.cluster.live && layout.cluster.live->shows_tasks) add_tasks(layout);
}

void ServiceList::add_tasks(const migration::Side& layout) {
  const std::map<std::string, model::NodeIndex> nodes = live::nodes_by_id(*layout.dump, layout.cluster.topology);
  std::map<std::string_view, const live::Node*> states;
  for (const live::Node& node : layout.dump->nodes) states.emplace(node.id, &node);
  std::map<std::string_view, const live::RunningService*> running;
  for (const live::RunningService& service : layout.dump->services) running.emplace(service.name, &service);

  for (std::size_t i = 0; i < all_.size(); ++i) {
    const auto service = running.find(all_[i].name);
    if (service == running.end()) continue;
    std::vector<SeenTask>& seen = all_[i].seen.emplace();
    for (const live::Task& task : service->second->tasks) {
      const auto node = nodes.find(task.node);
      if (node == nodes.end() || !live::occupies(task, *states.at(task.node))) continue;
      const bool is_up = live::is_up(task, *states.at(task.node));
      seen.push_back({node->second, is_up, task.is_live() && !is_up});
      by_node_.emplace(node->second, i);
    }
  }
}

std::vector<const ServiceTasks*> ServiceList::of_part(std::size_t part) const {
  std::vector<const ServiceTasks*> services;
  for (auto [each, end] = by_part_.equal_range(part); each != end; ++each) services.push_back(&all_[each->second]);
  return services;
}

std::vector<const ServiceTasks*> ServiceList::seen_on(std::span<const model::NodeIndex> nodes) const {
  std::set<const ServiceTasks*> services;
  for (const model::NodeIndex node : nodes)
    for (auto [each, end] = by_node_.equal_range(node); each != end; ++each) services.insert(&all_[each->second]);
  return {services.begin(), services.end()};
}

}  // namespace planner::stops
