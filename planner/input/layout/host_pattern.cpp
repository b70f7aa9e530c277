#include "planner/input/layout/host_pattern.hpp"

#include <algorithm>

namespace planner::layout {
namespace {

std::string dashed(const model::Topology& topology, model::PlaceIndex place, model::Level level,
                   model::Level neighbour) {
  std::optional<model::PlaceIndex> at = model::ancestor(topology, place, level);
  if (!at) at = model::ancestor(topology, place, neighbour);
  std::string id = topology.places[at.value_or(place)].id;
  std::replace(id.begin(), id.end(), '.', '-');
  return id;
}

}  // namespace

HostPattern expand_pattern(const model::Topology& topology, const std::string& cluster, std::string_view pattern,
                           model::PlaceIndex place, model::Role role) {
  HostPattern result{{""}};
  while (!pattern.empty()) {
    const std::size_t open = pattern.find('{');
    result.pieces.back() += pattern.substr(0, open);
    if (open == std::string_view::npos) break;
    const std::size_t close = pattern.find('}', open);
    const std::string_view name = pattern.substr(open + 1, close - open - 1);
    if (name == "cluster") result.pieces.back() += cluster;
    if (name == "group") result.pieces.back() += dashed(topology, place, model::Level::group, model::Level::region);
    if (name == "region") result.pieces.back() += dashed(topology, place, model::Level::region, model::Level::region);
    if (name == "zone") result.pieces.back() += dashed(topology, place, model::Level::zone, model::Level::zone);
    if (name == "rack") result.pieces.back() += dashed(topology, place, model::Level::rack, model::Level::zone);
    if (name == "role") result.pieces.back() += model::name_of(role);
    if (name == "index") result.pieces.emplace_back();
    pattern.remove_prefix(close + 1);
  }
  return result;
}

std::string host_name(const HostPattern& pattern, int index) {
  std::string name = pattern.pieces.front();
  for (std::size_t i = 1; i < pattern.pieces.size(); ++i) {
    name += std::to_string(index);
    name += pattern.pieces[i];
  }
  return name;
}

}  // namespace planner::layout
