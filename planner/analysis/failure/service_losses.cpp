// Question: which loss of each level hurts the services most, and what happens to them?
// Idea: the scheduler deploys the stack once, and every domain is weighed by the tasks that run in it. Only the
// heaviest domain of each level gets a forecast, with a few runs.
//
// Example: services run in zones a, b and c, and a database in b alone. Losing b stops one service completely.
//
// Cost: one visit of tasks and nodes for each level, and a short forecast for each. Source: own.
#include "planner/analysis/failure/service_losses.hpp"

#include <algorithm>
#include <map>

#include "planner/analysis/failure/capacity_after.hpp"
#include "planner/analysis/failure/swarm_layout.hpp"
#include "planner/analysis/placement/orchestrator.hpp"
#include "planner/base/text/index.hpp"

namespace planner::failure {
namespace {

using placement::ServiceIndex;

/// Number of services that lose all tasks, then number of lost tasks.
using Weight = std::pair<int, int>;

class Weighed {
 public:
  Weighed(const model::Cluster& cluster, const stackfile::Stack& stack) : topology_(cluster.topology) {
    const Failure none = read_failure(topology_, {}).failure;
    const SwarmLayout swarm = swarm_layout(cluster, stack, none, simulate_failure(cluster, {}, none));
    placement::State state = placement::start(swarm.layout, 1);
    for (const ServiceIndex service : state.services.indices())
      if (swarm.running.empty())
        placement::create_service(state, service);
      else
        placement::resume_service(state, service, swarm.running[service]);
    std::map<std::string, model::NodeIndex> nodes;
    for (const model::NodeIndex node : topology_.nodes.indices()) nodes.emplace(topology_.nodes[node].id, node);
    on_node_.resize(topology_.nodes.size());
    for (const ServiceIndex service : state.services.indices()) {
      int all = 0;
      state.services[service].on_node.for_each([&](placement::NodeIndex node, int tasks) {
        all += tasks;
        const std::optional<std::string>& name = swarm.layout.nodes[node].attributes.host_name;
        if (name && nodes.contains(*name)) on_node_[nodes.at(*name)].emplace_back(service, tasks);
      });
      tasks_.push_back(all);
    }
  }

  template <class Nodes>
  Weight weight(const Nodes& nodes) const {
    std::map<ServiceIndex, int> lost;
    Weight sum;
    for (const model::NodeIndex node : nodes)
      for (const auto& [service, tasks] : on_node_[node]) lost[service] += tasks;
    for (const auto& [service, tasks] : lost) {
      sum.first += tasks == tasks_[service] ? 1 : 0;
      sum.second += tasks;
    }
    return sum;
  }

 private:
  const model::Topology& topology_;
  IndexedVector<model::NodeIndex, std::vector<std::pair<ServiceIndex, int>>> on_node_;  // with its tasks
  IndexedVector<ServiceIndex, int> tasks_;
};

struct Heaviest {
  std::string id;
  std::pair<bool, Weight> weight;
  int all = 0;      // domains
  int domains = 0;  // with tasks

  void add(const std::string& other, bool crowded, const Weight& its) {
    ++all;
    if (its.second == 0) return;
    if (++domains == 1 || std::pair(crowded, its) > weight) {
      id = other;
      weight = {crowded, its};
    }
  }
};

Heaviest heaviest_of(const model::Topology& topology, const Weighed& weighed, const std::string& level,
                     const std::vector<std::string>& crowded) {
  Heaviest heaviest;
  const auto add = [&](const std::string& id, const auto& nodes) {
    heaviest.add(id, std::ranges::find(crowded, id) != crowded.end(), weighed.weight(nodes));
  };
  for (const model::FailureDomain& domain : topology.domains)
    if (domain.level == level) add(domain.id, model::nodes_of(topology, domain));
  if (level == model::name_of(model::Level::node))
    for (const model::NodeIndex node : topology.nodes.indices()) add(topology.nodes[node].id, IndexRange(node, 1));
  return heaviest;
}

}  // namespace

std::vector<ServiceLoss> worst_service_losses(const model::Cluster& cluster, const stackfile::Stack& stack,
                                              const std::vector<std::string>& crowded) {
  const model::Topology& topology = cluster.topology;
  if (cluster.control == model::Control::decentralized || model::managers_of(topology).empty() ||
      std::ranges::all_of(cluster.services, &model::Service::placeholder))
    return {};
  const Weighed weighed(cluster, stack);
  std::vector<ServiceLoss> losses;
  for (const std::string& level : topology.levels) {
    const Heaviest heaviest = heaviest_of(topology, weighed, level, crowded);
    // The tasks of a plan are in one domain because it has no other; those that run may be in one by accident.
    if (cluster.live ? heaviest.all < 2 || heaviest.domains == 0 : heaviest.domains < 2) continue;
    const FailureQuestion question{{heaviest.id}, {}, {}};
    const FailureReading failure = read_failure(topology, question);
    if (!failure.errors.empty()) continue;
    std::optional<Forecast> forecast =
        forecast_briefly(cluster, stack, failure.failure, simulate_failure(cluster, question, failure.failure));
    if (!forecast) continue;
    withhold_addresses(cluster, stack, failure.failure, *forecast);
    losses.push_back({level, heaviest.id, std::move(*forecast)});
  }
  return losses;
}

}  // namespace planner::failure
