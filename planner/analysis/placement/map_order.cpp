// Question: in which order does "for key := range map" visit the keys?
// Model: Go does not specify an order, but it is not a shuffle either. A map of up to eight keys is one group of eight
// slots, filled in the order of insertion. An iteration starts at a random slot and wraps around. With three keys it
// starts at the first key with probability 6/8 (slots 0, 3, 4 … 7) and at each other key with 1/8; key 1 follows key 0
// unless the iteration starts with it. A larger map has a power of two of slots, at most 7/8 of them used; a hash with
// a new seed for each map selects the group of a key.
//
// Why it matters: a split with remainders visits the branches in this order, more than once. With three zones, the
// branch of unlabelled nodes and six replicas, 2/2/2 occurs in 13 to 17 of 64 deploys; with a shuffle it would in 1 of
// 3.
//
// Example: keys a b c d in slots 0 to 3. An iteration from slot 2 gives c d a b; one from slot 6 gives a b c d.
//
// Cost: linear. Source: Go's runtime, internal/runtime/maps (since Go 1.24) and runtime/map.go (before): equal for up
// to eight keys. Before Go 1.24, larger maps were iterated group by group; this code follows today's runtime.
#include "planner/analysis/placement/map_order.hpp"

#include <algorithm>
#include <numeric>
#include <utility>

#include "planner/base/text/index.hpp"

namespace planner::placement {
namespace {

constexpr int kGroup = 8;

/// A random group for each key, or the next one with room.
void fill(MapOrder& order, int count, Random& random) {
  const int groups = order.capacity / kGroup;
  std::vector<int> used(at(groups), 0);
  std::vector<std::pair<int, int>> placed;
  placed.reserve(at(count));
  for (int key = 0; key < count; ++key) {
    int group = random.below(groups);
    while (used[at(group)] == kGroup) group = (group + 1) % groups;
    placed.emplace_back(group * kGroup + used[at(group)]++, key);
  }
  std::sort(placed.begin(), placed.end());
  for (const auto& [slot, key] : placed) {
    order.slots.push_back(slot);
    order.keys.push_back(key);
  }
}

}  // namespace

MapOrder map_order(int count, Random& random, MapOrder used) {
  MapOrder order{std::move(used.keys), std::move(used.slots)};
  order.keys.clear();
  order.slots.clear();
  if (count > kGroup) {
    while (order.capacity / kGroup * 7 < count) order.capacity *= 2;
    fill(order, count, random);
    return order;
  }
  order.keys.resize(at(count));
  std::iota(order.keys.begin(), order.keys.end(), 0);
  order.slots = order.keys;
  return order;
}

int start_of_walk(const MapOrder& order, Random& random) {
  const int offset = random.below(order.capacity);
  const auto first = std::lower_bound(order.slots.begin(), order.slots.end(), offset);
  return first == order.slots.end() ? 0 : static_cast<int>(first - order.slots.begin());
}

}  // namespace planner::placement
