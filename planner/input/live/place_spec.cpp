#include "planner/input/live/place_spec.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/layout/read_cluster.hpp"

namespace planner::live {
namespace {

Location location_of(const model::Topology& topology, const model::Node& node) {
  Location location;
  for (std::size_t level = 0; level < kPlaceLevels.size(); ++level)
    if (const auto place = model::ancestor(topology, topology.pools[node.pool].place, kPlaceLevels[level]))
      location[level] = topology.places[*place].id;
  return location;
}

/// Returns the places that hold every node of the spec. A machine of an autoscaled pool is in them too.
Location shared_location(const model::Topology& topology) {
  Location location;
  for (std::size_t level = 0; kPlaceLevels[level] != model::Level::zone; ++level)
    if (model::count_places(topology, kPlaceLevels[level]) == 1)
      location[level] = std::ranges::find(topology.places, kPlaceLevels[level], &model::Place::level)->id;
  return location;
}

}  // namespace

Places places_in_spec(const Swarm& dump, const model::PlaceLabels& request) {
  const layout::Reading spec = layout::read_cluster(request.table, request.file, request.read);
  if (!spec.cluster) {
    const text::Finding& first = spec.findings.front();
    return {{}, {}, "the spec cannot give the locations: " + first.message, std::max(first.where.line, 1)};
  }
  const model::Topology& topology = spec.cluster->topology;
  std::map<std::string, const model::Node*> by_name;
  for (const model::Node& node : topology.nodes) by_name.emplace(text::lower_case(node.id), &node);
  const Location elsewhere = shared_location(topology);
  Places places;
  bool names_a_host = false;
  for (const Node& node : dump.nodes) {
    const std::string name = text::lower_case(node.hostname);
    auto found = by_name.find(name);
    if (found == by_name.end()) found = by_name.find(name.substr(0, name.find('.')));
    places.locations.push_back(found == by_name.end() ? elsewhere : location_of(topology, *found->second));
    names_a_host = names_a_host || found != by_name.end();
  }
  for (std::size_t level = 0; level < kPlaceLevels.size(); ++level)
    if (std::ranges::any_of(places.locations, [&](const Location& each) { return !each[level].empty(); }))
      places.sources.push_back({kPlaceLevels[level], std::string(model::kFromPlaceTable)});
  if (names_a_host || dump.nodes.empty()) return places;
  return {{},
          {},
          fmt::format("the spec cannot give the locations: it names none of the hosts of this Swarm, such as {}",
                      text::shortened(name_of(dump.nodes.front()))),
          1};
}

}  // namespace planner::live
