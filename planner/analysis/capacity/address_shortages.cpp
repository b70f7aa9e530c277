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
namespace {

struct Usable {
  std::int64_t before = 0, left = 0;
};

/// Nodes that may run one of these tasks.
Usable usable_nodes(const CapacityModel& model, const FitQuestion& question, const std::vector<int>& tasks) {
  Usable usable;
  for (std::size_t i = 0; i < question.nodes.size(); ++i) {
    const std::vector<bool>& may = question.nodes[i].may;
    if (std::ranges::none_of(tasks, [&](int task) { return may[at(task)]; })) continue;
    usable.before += model.question.nodes[i].count;
    usable.left += question.nodes[i].count;
  }
  return usable;
}

}  // namespace

AddressCount count_addresses(const CapacityModel& model, const TightNetwork& tight, const FitQuestion& question) {
  AddressCount count{.virtual_ips = tight.virtual_ips};
  std::int64_t apart = 0;  // nodes, if no two services shared one
  for (const int task : tight.tasks) {
    const TaskKind& kind = question.tasks[at(task)];
    const Usable nodes = usable_nodes(model, question, {task});
    const std::int64_t before = kind.global ? nodes.before : model.question.tasks[at(task)].count;
    count.tasks += kind.global ? nodes.left : kind.count;
    if (nodes.left < nodes.before) count.kept += before * (nodes.before - nodes.left) / nodes.before;
    apart += std::min(before, nodes.before);
  }
  const bool everywhere = tight.network.name == "ingress" && !tight.network.external;
  count.nodes = everywhere ? model.swarm_nodes : std::min(apart, usable_nodes(model, question, tight.tasks).before);
  return count;
}

void add_address_shortages(const CapacityModel& model, const FitQuestion& question, Fit& fit) {
  for (std::size_t i = 0; i < model.networks.size(); ++i) {
    const TightNetwork& tight = model.networks[i];
    const std::int64_t wanted = count_addresses(model, tight, question).sum();
    if (wanted <= tight.network.addresses) continue;
    fit.fits = Fits::no;
    fit.shortages.push_back({Shortage::Kind::addresses, static_cast<int>(i), tight.tasks, wanted,
                             tight.network.addresses, std::vector<std::int64_t>(question.nodes.size(), 0)});
  }
}

}  // namespace planner::capacity
