// What overlay_networks.cpp says of one network, for a layout and after a loss. Swarm spreads the tasks of a service
// over as many nodes as it may use, so that a network is on as many nodes as it has tasks, or on all.
//
// A lost node gives nothing back: its tasks keep their addresses, and their replacements want new ones, until the node
// is removed from the Swarm or 24 hours have passed. Seen on engines 20.10 and 28; the time is that of
// github.com/moby/swarmkit manager/dispatcher/dispatcher.go defaultNodeDownPeriod.
#include <algorithm>

#include "planner/analysis/capacity/capacity_model.hpp"
#include "planner/base/text/index.hpp"

namespace planner::capacity {

AddressCount count_addresses(const CapacityModel& model, const TightNetwork& tight,
                             const std::vector<std::int64_t>& left) {
  AddressCount count{.virtual_ips = tight.virtual_ips};
  std::int64_t apart = 0, usable = 0;  // nodes, if no two services shared one, and those that any of them may use
  std::vector<bool> counted(left.size(), false);
  std::map<std::size_t, std::pair<std::int64_t, std::int64_t>> nodes_of;  // by the first service with its constraints
  for (const int task : tight.tasks) {
    const TaskKind& tasks = model.question.tasks[at(task)];
    const auto [found, fresh] = nodes_of.try_emplace(model.first_alike[at(task)]);
    auto& [nodes, nodes_left] = found->second;
    if (fresh)
      for (const int kind : model.kinds_of[at(task)]) {
        nodes += model.question.nodes[at(kind)].count;
        nodes_left += left[at(kind)];
        usable += counted[at(kind)] ? 0 : model.question.nodes[at(kind)].count;
        counted[at(kind)] = true;
      }
    const std::int64_t before = tasks.global ? nodes : tasks.count;
    count.tasks += tasks.global ? nodes_left : model.owed[at(task)] || nodes_left > 0 ? tasks.count : 0;
    if (nodes_left < nodes) count.kept += before * (nodes - nodes_left) / nodes;
    apart += std::min(before, nodes);
  }
  const bool everywhere = tight.network.name == "ingress" && !tight.network.external;
  count.nodes = everywhere ? model.swarm_nodes : std::min(apart, usable);
  return count;
}

void add_address_shortages(const CapacityModel& model, const std::vector<std::int64_t>& left, int one_more, Fit& fit) {
  for (std::size_t i = 0; i < model.networks.size(); ++i) {
    const TightNetwork& tight = model.networks[i];
    const std::int64_t wanted = count_addresses(model, tight, left).sum() + std::ranges::count(tight.tasks, one_more);
    if (wanted <= tight.network.addresses) continue;
    fit.fits = Fits::no;
    fit.shortages.push_back({Shortage::Kind::addresses, static_cast<int>(i), tight.tasks, wanted,
                             tight.network.addresses, std::vector<std::int64_t>(left.size(), 0)});
  }
}

/// At worst a loss takes every task that Swarm replaces, and each new one goes to a node that is new to the network.
std::map<const model::Service*, AddressRisk> address_risks(const model::Cluster& cluster, const stackfile::Stack& stack,
                                                           stackfile::EligibleNodes& nodes) {
  std::map<const model::Service*, AddressRisk> risks;
  if (tight_networks(cluster, stack).empty()) return risks;
  const std::optional<CapacityModel> model = model_capacity(cluster, stack, nodes);
  if (!model) return risks;
  std::vector<std::int64_t> all;
  for (const NodeKind& kind : model->question.nodes) all.push_back(kind.count);
  for (const TightNetwork& tight : model->networks) {
    const AddressCount now = count_addresses(*model, tight, all);
    std::int64_t replaced = 0;
    for (const int task : tight.tasks)
      replaced += model->question.tasks[at(task)].global ? 0 : model->question.tasks[at(task)].count;
    if (now.sum() + replaced + std::min(replaced, model->swarm_nodes - now.nodes) <= tight.network.addresses) continue;
    const AddressRisk risk{tight.network.name, now.sum() > tight.network.addresses};
    for (const model::Service* service : tight.network.services)
      if (risk.now || !risks.contains(service)) risks[service] = risk;
  }
  return risks;
}

}  // namespace planner::capacity
