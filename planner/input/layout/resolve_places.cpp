// The tree of places: their levels and order.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <iterator>
#include <map>

#include "planner/base/docker/template.hpp"
#include "planner/base/text/nearest.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/input/layout/decode_places.hpp"
#include "planner/input/layout/resolve.hpp"

namespace planner::layout {
namespace {

/// Returns the fix for a place with too many levels, which may be words, as in [regions.eu.zones.a].
std::string shorter_header(const PlaceSpec& spec, const std::string& id) {
  std::vector<std::string> names = docker::split_template(id, '.');
  for (const PlaceSpec* place = &spec; !place->places.empty(); place = &place->places.front())
    names.push_back(place->places.front().name);
  std::erase_if(names, [](std::string_view name) { return text::is_listed(name, " azs region regions zone zones "); });
  if (names.size() == 2 || names.size() == 3)
    return fmt::format("write only the names of the locations in each header, as in [{}]", fmt::join(names, "."));
  return "write [REGION.ZONE] or [GROUP.REGION.ZONE], and a rack as [REGION.ZONE.racks.RACK]";
}

/// Derives the level of a place from its content. Reports a contradiction and returns nullopt.
std::optional<model::Level> level_of(Resolver& resolver, const PlaceSpec& spec, const std::string& id) {
  Decoder& decoder = resolver.decoder;
  if (spec.holds_roles) {
    if (spec.places.empty()) return model::Level::zone;
    const PlaceSpec& inner = spec.places.front();
    decoder.error("invalid-place", inner.where,
                  fmt::format("{0} holds nodes and the location {1}: a zone holds nodes or racks, so put {0}'s own "
                              "nodes into a zone next to {1}, or {1} under racks",
                              id, inner.name));
    return std::nullopt;
  }
  const PlaceSpec* first = nullptr;
  std::optional<model::Level> below;
  for (const PlaceSpec& inner : spec.places) {
    const std::optional<model::Level> level = level_of(resolver, inner, id + "." + inner.name);
    if (!level) return std::nullopt;
    if (first && *below != *level) {
      decoder.error("invalid-place", inner.where,
                    fmt::format("{} holds a {}, {}, and a {}, {}: its locations must all be of one kind", id,
                                model::name_of(*below), first->name, model::name_of(*level), inner.name));
      return std::nullopt;
    }
    first = &inner;
    below = level;
  }
  if (!below) return std::nullopt;  // an empty place was reported by the decoder
  if (*below == model::Level::group) {
    decoder.error("invalid-place", spec.where,
                  fmt::format("{} is nested too deeply: groups hold regions, regions zones, zones nodes", id),
                  shorter_header(spec, id));
    return std::nullopt;
  }
  return *below == model::Level::zone ? model::Level::region : model::Level::group;
}

bool is_edge(const PlaceSpec& spec) { return spec.kind && spec.kind->value == "edge"; }

Inherited hand_down(const PlaceSpec& spec, Inherited inherited) {
  inherited.labels.insert(inherited.labels.end(), spec.labels.begin(), spec.labels.end());
  if (spec.engine) inherited.engine = spec.engine->value;
  if (spec.cpus) inherited.machines.cpus = spec.cpus;
  if (spec.memory) inherited.machines.memory = spec.memory;
  if (spec.arch) inherited.machines.arch = spec.arch;
  if (spec.instance_type) inherited.machines.instance_type = spec.instance_type;
  inherited.edge = inherited.edge || is_edge(spec);
  return inherited;
}

void check_edge(Resolver& resolver, const PlaceSpec& spec, const std::string& id, model::Level level) {
  Decoder& decoder = resolver.decoder;
  if (is_edge(spec) && level != model::Level::region)
    decoder.error(
        "invalid-place", spec.kind->where,
        fmt::format("{} is a {}: an edge is a region, so write kind = \"edge\" there", id, model::name_of(level)));
  if (resolver.decoder.damaged.contains(spec.where)) return;
  if (is_edge(spec) && spec.home.empty())
    decoder.error("missing-key", spec.where,
                  fmt::format("{} is an edge and names no home: home = [\"REGION\", …] in failover order", id));
  if (!is_edge(spec) && !spec.home.empty())
    decoder.error("conflicting-keys", spec.home[0].where,
                  fmt::format("{} has a home but is not an edge: add kind = \"edge\", or drop home", id));
}

model::Place make_place(const PlaceSpec& spec, const std::string& id, model::Level level,
                        std::optional<model::PlaceIndex> parent) {
  model::Place place;
  place.id = id;
  place.name = spec.name;
  place.level = level;
  place.parent = parent;
  place.where = spec.where;
  if (spec.location && spec.location->lat && spec.location->lon)
    place.location = model::Coordinates{spec.location->lat->value, spec.location->lon->value};
  if (spec.subnet) place.subnet = spec.subnet->value;
  if (spec.endpoint) place.endpoint = spec.endpoint->value;
  return place;
}

void add(Resolver& resolver, const PlaceSpec& spec, const std::string& id, model::Level level,
         std::optional<model::PlaceIndex> parent, const Inherited& outer) {
  model::Topology& topology = resolver.cluster.topology;
  resolver.decoder.count_copy(spec.where, id.size());
  const Inherited inherited = hand_down(spec, outer);
  check_edge(resolver, spec, id, level);
  check_labels(resolver, spec.labels);
  const auto index = topology.places.next();
  topology.places.push_back(make_place(spec, id, level, parent));
  if (parent) topology.places[*parent].children.push_back(index);
  topology.places.back().edge = inherited.edge;
  topology.places.back().first_node = topology.nodes.next();
  topology.places.back().first_pool = topology.pools.next();
  for (const Located<std::string>& domain : spec.domains) resolver.memberships.push_back({domain, index, {}});
  resolve_pools(resolver, spec, index, inherited);
  for (const PlaceSpec& inner : spec.places) {
    const model::Level below = level == model::Level::group ? model::Level::region : model::Level::zone;
    add(resolver, inner, id + "." + inner.name, below, index, inherited);
  }
  for (const PlaceSpec& rack : spec.racks)
    add(resolver, rack, id + "." + rack.name, model::Level::rack, index, inherited);
  model::Place& place = topology.places[index];
  place.node_count = topology.nodes.next() - place.first_node;
  place.pool_count = topology.pools.next() - place.first_pool;
}

using RegionsByLine = std::map<text::SourceRange, std::string>;

void add_regions(const std::vector<PlaceSpec>& places, const std::string& prefix, RegionsByLine& regions) {
  for (const PlaceSpec& place : places) {
    if (place.places.empty()) continue;
    if (place.places.front().holds_roles) regions.emplace(place.where, prefix + place.name);
    add_regions(place.places, prefix + place.name + ".", regions);
  }
}

/// A bare [az-1] probably belongs to the nearest region above it.
void report_zone_without_region(Resolver& resolver, const PlaceSpec& spec, const RegionsByLine& regions) {
  const auto next = regions.lower_bound(spec.where);
  const std::string region = next == regions.begin() ? "" : std::prev(next)->second;
  const std::vector<std::string_view> sections = section_names();
  const std::string_view near = text::nearest(spec.name, sections);
  resolver.decoder.error("invalid-place", spec.where,
                         fmt::format("{} is a zone without a region: it holds nodes itself; write [{}.{}]{}", spec.name,
                                     region.empty() ? "REGION" : region, spec.name,
                                     near.empty() ? "" : fmt::format(", or did you mean the section {}?", near)));
}

}  // namespace

void resolve_places(Resolver& resolver) {
  RegionsByLine regions = resolver.decoder.empty_places;
  add_regions(resolver.spec.places, "", regions);
  for (const PlaceSpec& spec : resolver.spec.places) {
    const std::optional<model::Level> level = level_of(resolver, spec, spec.name);
    if (!level) continue;
    if (*level == model::Level::zone) {
      report_zone_without_region(resolver, spec, regions);
      continue;
    }
    add(resolver, spec, spec.name, *level, std::nullopt, {});
  }
  // The memory limit also counts unused capacity, which can be 60 MB here.
  resolver.cluster.topology.places.shrink_to_fit();
  resolver.cluster.topology.pools.shrink_to_fit();
  check_level_labels(resolver);
}

}  // namespace planner::layout
