// Question: which replicas does Swarm remove when a service is scaled down?
// Model: zones do not matter. On each node, the tasks of the service are numbered first, second …, in the order of
// their slots, with running ones first. Those with the highest numbers go first. A slot without a node goes before all
// others.
//
// Example: slots 1 to 4 are on nodes a1, b1, a1, b1. To scale to 3, slots 3 and 4 are the candidates, each the second
// on its node. With up to twelve slots the higher slot number goes: slot 4. So with one node in each zone, one zone may
// keep two tasks and another none.
//
// Cost: sorting the slots. Source: swarmkit manager/orchestrator/replicated/services.go, slot.go. Up to twelve values,
// Go's sort keeps equal ones in order; beyond that their order is unspecified, here random.
#include <algorithm>
#include <map>
#include <optional>

#include "planner/analysis/placement/orchestrator.hpp"
#include "planner/analysis/placement/scheduler.hpp"
#include "planner/base/text/index.hpp"

namespace planner::placement {
namespace {

constexpr std::size_t kSortedInPlace = 12;

/// New tasks take the lowest free slot numbers. A slot that the restart policy left empty is not free.
void add_slots(State& state, ServiceIndex service, int count) {
  ServiceState& own = state.services[service];
  int number = 0;
  for (int i = 0; i < count; ++i) {
    do ++number;
    while (find_slot(own, number) != nullptr);
    const auto before = std::ranges::lower_bound(own.slots, number, {}, &Slot::number);
    own.slots.insert(before, Slot{number, new_task(state, service, number)});
  }
  schedule(state);
}

struct Copy {
  int number = 0;
  std::optional<NodeIndex> node;
  int nth = 0;  // on its node
};

std::vector<Copy> in_order_of_keeping(State& state, const ServiceState& service) {
  std::vector<Copy> copies;
  for (const Slot& slot : service.slots) copies.push_back({slot.number, state.tasks[slot.task].node, 0});
  std::stable_partition(copies.begin(), copies.end(), [](const Copy& copy) { return copy.node.has_value(); });
  std::map<NodeIndex, int> on_node;
  for (Copy& copy : copies) copy.nth = copy.node ? ++on_node[*copy.node] : static_cast<int>(copies.size()) + 1;
  if (copies.size() > kSortedInPlace) {
    state.random.shuffle(copies);
    state.chose = true;
  }
  std::ranges::stable_sort(copies, {}, &Copy::nth);
  return copies;
}

void remove_slots(State& state, ServiceIndex service, std::size_t left) {
  ServiceState& own = state.services[service];
  const std::vector<Copy> copies = in_order_of_keeping(state, own);
  std::vector<TaskIndex> stopping;
  for (std::size_t i = left; i < copies.size(); ++i) {
    const Slot* slot = find_slot(own, copies[i].number);
    abandon(state, slot->task);
    stopping.push_back(slot->task);
    std::erase_if(own.slots, [&](const Slot& each) { return each.number == copies[i].number; });
  }
  schedule(state);
  stop(state, stopping);
  schedule(state);
}

}  // namespace

void scale_service(State& state, ServiceIndex service, int replicas) {
  ServiceState& own = state.services[service];
  if (state.layout->services[service].global || replicas < 0) return;
  ++own.version;
  own.replicas = replicas;
  const auto slots = static_cast<int>(own.slots.size());
  if (replicas >= slots)
    add_slots(state, service, replicas - slots);
  else
    remove_slots(state, service, at(replicas));
}

}  // namespace planner::placement
