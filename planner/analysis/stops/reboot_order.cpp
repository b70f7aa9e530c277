// Question: in which order can every node be rebooted while the Swarm and its services go on?
// Idea: managers reboot one at a time, because each takes a vote with it. The other nodes follow zone by zone, as many
// at once as the services allow. A batch never contains nodes of two zones, so services that are spread over zones keep
// tasks in the others. The scheduler then runs through the order. Tasks of a drained node move away and do not return:
// with two zones all tasks are in the second one when its turn comes. Such services need a forced update in between.
//
// Example: zones a and b, two replicas. Draining a moves both to b, and draining b stops both at once. A forced update
// after a spreads them again, so that one keeps running.
//
// Cost: a few sets for each batch, and a few runs of the scheduler over all batches. Source: docs/model.md.
#include "planner/analysis/stops/reboot_order.hpp"

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <span>

#include "planner/analysis/failure/swarm_layout.hpp"
#include "planner/analysis/placement/orchestrator.hpp"
#include "planner/analysis/stops/maintenance.hpp"
#include "planner/base/text/index.hpp"

namespace planner::stops {
namespace {

using placement::NodeIndex;
using placement::ServiceIndex;

constexpr std::uint64_t kOrderSeeds = 20;
constexpr std::int64_t kOrderSteps = 10'000'000;  // nodes and tasks looked at by the scheduler

RebootBatch manager_batch(const StopCheck& check, model::NodeIndex manager) {
  const model::Cluster& cluster = check.layout().cluster;
  failure::Failure failure = check.before();
  if (!failure.down[manager])  // those that are down come first, so they are back
    for (const model::NodeIndex other : model::managers_down(cluster.topology)) failure.down[other] = false;
  failure.down[manager] = true;
  const Stop stop{{manager}, &failure};
  StopJudged judged = judge_stop(cluster, failure, check.outlook_of(stop));
  return {
      {manager}, judged.quorum, check.spares_application(stop, false), judged.goals.empty(), std::move(judged.outlook)};
}

struct ZoneBatches {
  const StopCheck& check;
  std::vector<RebootBatch>& batches;

  /// A store that tolerates more may still lose its primary and the standby that was to take over.
  bool takes_one_member_each(std::span<const model::NodeIndex> nodes) const {
    const application::Application& all = check.application();
    if (application::find_part(all, application::PartKind::quorum) == nullptr) return true;
    const application::HostLoss loss = check.parts().loss_with(nodes);
    const application::LossEvaluator judge(all, loss);
    return std::ranges::none_of(all.parts, [&](const application::Part& part) {
      return part.kind == application::PartKind::quorum && part.checked() &&
             judge.outcome_of(part).left < part.members.up - 1;
    });
  }

  /// Returns how many of the nodes from `first` on may stop together. It tries few nodes first.
  int most_together(const std::vector<model::NodeIndex>& nodes, std::size_t first, bool goals) {
    int least = 0, most = static_cast<int>(nodes.size() - first);
    while (least < most) {
      const int middle = std::min(2 * least + 1, least + (most - least + 1) / 2);
      const std::span<const model::NodeIndex> together = std::span(nodes).subspan(first, at(middle));
      if (check.spares_application({{together.begin(), together.end()}}, goals) &&
          (middle == 1 || takes_one_member_each(together)))
        least = middle;
      else
        most = middle - 1;
    }
    return least;
  }

  void add(const std::vector<model::NodeIndex>& nodes) {
    for (std::size_t first = 0; first < nodes.size();) {
      RebootBatch batch;
      int count = most_together(nodes, first, true);
      batch.goals = count > 0;
      if (count == 0) count = most_together(nodes, first, false);
      batch.services = count > 0;
      for (int i = 0; i < std::max(count, 1); ++i) batch.nodes.push_back(nodes[first++]);
      batch.outlook = check.outlook_of({batch.nodes});
      batch.quorum = batch.outlook.find(HarmKind::outage, "swarm") == nullptr;
      batches.push_back(std::move(batch));
    }
  }
};

/// Runs the scheduler through the order.
class Rehearsed {
 public:
  Rehearsed(const failure::SwarmLayout& swarm, const std::vector<RebootBatch>& batches, const model::Topology& topology)
      : swarm_(swarm) {
    std::map<std::string, NodeIndex> nodes;
    for (const NodeIndex node : swarm.layout.nodes.indices())
      if (const std::optional<std::string>& name = swarm.layout.nodes[node].attributes.host_name)
        nodes.emplace(*name, node);
    for (const RebootBatch& batch : batches) {
      std::vector<NodeIndex>& together = batches_.emplace_back();
      for (const model::NodeIndex node : batch.nodes)
        if (const auto found = nodes.find(topology.nodes[node].id); found != nodes.end())
          together.push_back(found->second);
    }
  }

  /// Returns the services whose tasks all run on the next batch at some point, but on no single batch at the start.
  std::set<ServiceIndex> gathered() {
    std::set<ServiceIndex> found;
    const std::vector<ServiceIndex> services = services_to_play();
    std::int64_t steps = 0;
    for (std::uint64_t seed = 1; seed <= kOrderSeeds && steps < kOrderSteps; ++seed) {
      placement::State state = placement::start(swarm_.layout, seed);
      placement::create_services(state, services);
      const std::set<ServiceIndex> from_start = all_in_some_batch(state);
      for (const std::vector<NodeIndex>& batch : batches_) {
        for (const ServiceIndex service : all_in(state, batch))
          if (!from_start.contains(service)) found.insert(service);
        placement::set_availability(state, batch, placement::Availability::drain);
        placement::set_availability(state, active_of(batch), placement::Availability::active);
      }
      steps += state.steps;
    }
    return found;
  }

 private:
  /// The tasks of a service that no node may run would be tried again after each batch, and never be placed.
  std::vector<ServiceIndex> services_to_play() const {
    const bool all = !placement::retries_are_costly(swarm_.layout);
    std::vector<ServiceIndex> services;
    for (const ServiceIndex service : swarm_.layout.services.indices()) {
      const IndexedVector<NodeIndex, bool>& passes = swarm_.layout.view_of(service).constraint;
      if (all || std::find(passes.begin(), passes.end(), true) != passes.end()) services.push_back(service);
    }
    return services;
  }
  std::vector<NodeIndex> active_of(const std::vector<NodeIndex>& batch) const {
    std::vector<NodeIndex> nodes;
    for (const NodeIndex node : batch)
      if (swarm_.layout.nodes[node].availability == placement::Availability::active) nodes.push_back(node);
    return nodes;
  }
  std::vector<ServiceIndex> all_in(const placement::State& state, const std::vector<NodeIndex>& batch) const {
    std::vector<ServiceIndex> services;
    for (const NodeIndex node : batch)
      for (const placement::TaskIndex task : placement::tasks_on(state, node))
        if (state.tasks[task].wanted) services.push_back(state.tasks[task].service);
    std::ranges::sort(services);
    std::vector<ServiceIndex> whole;
    for (auto first = services.begin(); first != services.end();) {
      const auto end = std::upper_bound(first, services.end(), *first);
      const int all = state.services[*first].on_node.total();
      if (!swarm_.layout.services[*first].global && all > 1 && end - first == all) whole.push_back(*first);
      first = end;
    }
    return whole;
  }
  std::set<ServiceIndex> all_in_some_batch(const placement::State& state) const {
    std::set<ServiceIndex> services;
    for (const std::vector<NodeIndex>& batch : batches_)
      for (const ServiceIndex service : all_in(state, batch)) services.insert(service);
    return services;
  }

  const failure::SwarmLayout& swarm_;
  std::vector<std::vector<NodeIndex>> batches_;
};

/// Nodes without a manager by zone, in node order.
std::map<model::PlaceIndex, std::vector<model::NodeIndex>> others_by_zone(const model::Topology& topology) {
  std::map<model::PlaceIndex, std::vector<model::NodeIndex>> zones;
  for (const model::NodeIndex node : topology.nodes.indices()) {
    if (!topology.pools[topology.nodes[node].pool].in_swarm) continue;
    if (model::role_of(topology, node) == model::Role::manager) continue;
    const model::PlaceIndex place = model::place_of(topology, node);
    zones[model::ancestor(topology, place, model::Level::zone).value_or(place)].push_back(node);
  }
  return zones;
}

}  // namespace

RebootOrder reboot_order(StopCheck& check, std::string_view leader) {
  const model::Cluster& cluster = check.layout().cluster;
  const stackfile::Stack& stack = check.layout().stack;
  const model::Topology& topology = cluster.topology;
  RebootOrder order;
  std::vector<model::NodeIndex> managers = model::managers_of(topology);
  std::stable_partition(managers.begin(), managers.end(),
                        [&](model::NodeIndex manager) { return topology.nodes[manager].id != leader; });
  std::stable_partition(managers.begin(), managers.end(),
                        [&](model::NodeIndex manager) { return topology.pools[topology.nodes[manager].pool].down; });
  check.expect_moves();
  for (const model::NodeIndex manager : managers) order.batches.push_back(manager_batch(check, manager));
  for (const auto& [zone, nodes] : others_by_zone(topology)) ZoneBatches{check, order.batches}.add(nodes);
  const auto has_several = [](const model::Service& each) { return !each.is_global() && each.count() > 1; };
  if (!check.has_services() || std::ranges::none_of(stack.services, has_several)) return order;
  const failure::Failure& none = check.before();
  const failure::SwarmLayout swarm =
      failure::swarm_layout(cluster, stack, none, failure::simulate_failure(cluster, {}, none));
  for (const ServiceIndex service : Rehearsed(swarm, order.batches, topology).gathered())
    if (failure::quorum_of(cluster, stack.services[at(service.value())]) == nullptr)
      order.spread_again.push_back(failure::force_update_of(stack, at(service.value())));
  return order;
}

}  // namespace planner::stops
