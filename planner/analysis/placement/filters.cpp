// Source: github.com/moby/swarmkit manager/scheduler/filter.go and pipeline.go (the same in engines 20.10 to 29).
#include "planner/analysis/placement/filters.hpp"

#include <algorithm>
#include <numeric>

namespace planner::placement {
namespace {

std::int64_t generic_left(const Node& node, const NodeUse& state, const std::string& kind) {
  for (std::size_t i = 0; i < node.generic.size(); ++i)
    if (node.generic[i].first == kind) return state.generic[i];
  return 0;
}

/// Swarm skips this filter for a service without reservations.
bool reserves(const Service& service) {
  return service.nano_cpus != 0 || service.memory != 0 || !service.generic.empty();
}

std::string reported(int count, const char* before, const char* after) {
  return before + std::to_string(count) + (count == 1 ? " node" : " nodes") + after;
}

}  // namespace

Filters::Filter Filters::first_failed(NodeIndex node) const {
  const NodeState& state = state_.nodes[node];
  const NodeUse& use = state_.uses[node];
  const Service& service = state_.layout->services[service_];
  const View& view = state_.layout->view_of(service_);
  std::vector<std::int64_t> needed, free;
  for (const auto& [kind, amount] : service.generic) {
    needed.push_back(amount);
    free.push_back(generic_left(state_.layout->nodes[node], use, kind));
  }
  const docker::Room room = docker::room_on<HostPort>(
      {.nano_cpus = use.nano_cpus,
       .memory = use.memory,
       .generic = free,
       .taken_ports = use.ports,
       .own_tasks = service.max_per_node > 0 ? state_.services[service_].on_node[node] : 0,
       .takes_tasks = state.status == Status::ready && state.availability == Availability::active,
       .meets_constraints = view.constraint[node],
       .has_platform = view.platform[node]},
      {service.nano_cpus, service.memory, needed, service.ports, service.max_per_node});
  return room.tasks > 0 ? Filter::none : room.limit;
}

bool Filters::pass(NodeIndex node) {
  const Filter failed = first_failed(node);
  if (failed == Filter::none)
    failures_.fill(0);
  else
    ++failures_of(failed);
  return failed == Filter::none;
}

bool Filters::fail_everywhere(NodeIndex pinned_to, int unavailable) {
  if (first_failed(pinned_to) != Filter::ready || reserves(state_.layout->services[service_])) return false;
  failures_of(Filter::ready) += unavailable;
  failures_of(Filter::constraints) += static_cast<int>(state_.nodes.size()) - unavailable;
  return true;
}

std::string Filters::explain() const {
  if (failures_ == decltype(failures_){}) return {};
  std::array<std::size_t, kFilters> order{};
  std::iota(order.begin(), order.end(), std::size_t{0});
  std::stable_sort(order.begin(), order.end(),
                   [&](std::size_t a, std::size_t b) { return failures_[a] > failures_[b]; });
  std::string text;
  for (const std::size_t filter : order) {
    const int count = failures_[filter];
    if (count == 0) continue;
    if (!text.empty()) text += "; ";
    switch (static_cast<Filter>(filter)) {
      case Filter::ready: text += reported(count, "", " not available for new tasks"); break;
      case Filter::resources: text += reported(count, "insufficient resources on ", ""); break;
      case Filter::constraints: text += reported(count, "scheduling constraints not satisfied on ", ""); break;
      case Filter::platform: text += reported(count, "unsupported platform on ", ""); break;
      case Filter::host_ports: text += reported(count, "host-mode port already in use on ", ""); break;
      default: text += "max replicas per node limit exceed";
    }
  }
  return text;
}

}  // namespace planner::placement
