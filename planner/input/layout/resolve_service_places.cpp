// Turns `regions` and `zones` of a service into placement constraints. A node must match all constraints, so several
// locations become a constraint against each of the others.
#include <fmt/format.h>

#include <algorithm>

#include "planner/input/layout/resolve.hpp"

namespace planner::layout {
namespace {

using PlaceList = std::vector<model::PlaceIndex>;

struct PlaceConstraints {
  const model::Topology& topology;
  PlaceList allowed;
  std::vector<std::string> texts = {};

  bool holds_allowed(model::PlaceIndex place) const {
    return std::ranges::any_of(allowed,
                               [&](model::PlaceIndex each) { return model::lies_in(topology, each, {place}); });
  }

  std::string constraint(model::PlaceIndex index, std::string_view sign) const {
    const model::Place& place = topology.places[index];
    return fmt::format("node.labels.{} {} {}", model::name_of(place.level), sign, place.id);
  }

  /// Requires the innermost place around all allowed ones, if there is one, and excludes the others in it.
  void keep_within(const PlaceList& places) {
    PlaceList inner = places;
    const auto holds = [&](model::PlaceIndex each) { return holds_allowed(each); };
    while (std::ranges::count_if(inner, holds) == 1) {
      const model::PlaceIndex only = *std::ranges::find_if(inner, holds);
      texts = {constraint(only, "==")};
      if (model::lies_in(topology, only, allowed)) return;
      inner = topology.places[only].children;
    }
    exclude_others(inner);
  }

  void exclude_others(const PlaceList& places) {
    for (const model::PlaceIndex place : places) {
      if (topology.places[place].edge || model::lies_in(topology, place, allowed)) continue;
      if (holds_allowed(place))
        exclude_others(topology.places[place].children);
      else
        texts.push_back(constraint(place, "!="));
    }
  }
};

/// Returns false, with a finding, if the nodes of the Swarm do not have the labels of their locations.
bool check_place_labels(Resolver& resolver, const std::string& key, text::SourceRange where) {
  if (resolver.cluster.control == model::Control::decentralized)
    resolver.decoder.error("conflicting-keys", where,
                           key + " needs a Swarm, and this plan is decentralized: each service host runs every service",
                           "remove it, or give the layout managers and workers");
  else if (resolver.cluster.topology.as_labelled)
    resolver.decoder.error("conflicting-keys", where,
                           key + " needs the labels of the locations, which place_labels = false leaves out",
                           "name your own labels in `where`");
  else
    return true;
  return false;
}

}  // namespace

std::vector<model::Text> constraints_of_places(Resolver& resolver, const ServiceSpec& spec) {
  const model::Topology& topology = resolver.cluster.topology;
  std::vector<model::Text> constraints;
  for (const auto& [name, written] : {std::pair("regions", &spec.regions), std::pair("zones", &spec.zones)}) {
    const std::string key = fmt::format("services.{}.{}", spec.key, name);
    if (!*written || !check_place_labels(resolver, key, (*written)->where)) continue;
    if ((*written)->items.empty())
      resolver.decoder.error("invalid-value", (*written)->where, key + " names no location", "name one, or remove it");

    PlaceConstraints places{topology, {}};
    for (const Located<std::string>& id : (*written)->items)
      if (const std::optional<model::PlaceIndex> place = find_place(resolver, id, key))
        places.allowed.push_back(*place);
    PlaceList outermost;
    for (const model::PlaceIndex place : topology.places.indices())
      if (!topology.places[place].parent) outermost.push_back(place);
    places.keep_within(outermost);
    for (std::string& text : places.texts) {
      resolver.decoder.count_copy((*written)->where, sizeof(model::Text) + text.size());
      constraints.emplace_back(std::move(text), (*written)->where);
    }
  }
  return constraints;
}

}  // namespace planner::layout
