// Question: which nodes can fail together? Model: Swarm does not know, but node labels often show it. For each level,
// the first label of a list of common ones gives the place. A node without the label of the outermost level has no
// place: with a wrong guess the report would promise too much. Example: labels datacenter and rack: datacenter is the
// zone. Labels region and datacenter: datacenter is the zone. Labels zone and datacenter: datacenter is the region.
#include "planner/input/live/places.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>
#include <regex>
#include <string>
#include <string_view>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/nearest.hpp"
#include "planner/input/live/place_spec.hpp"
#include "planner/input/live/place_spelling.hpp"
#include "planner/input/live/place_table.hpp"

namespace planner::live {
namespace {

constexpr std::string_view kGroups[] = {"group", "continent", "geo"};
constexpr std::string_view kRegions[] = {"region",
                                         "topology.kubernetes.io/region",
                                         "failure-domain.beta.kubernetes.io/region",
                                         "datacenter",
                                         "data-center",
                                         "data_center",
                                         "dc",
                                         "location",
                                         "site"};
constexpr std::string_view kZones[] = {"zone",
                                       "az",
                                       "availability-zone",
                                       "availability_zone",
                                       "availabilityzone",
                                       "topology.kubernetes.io/zone",
                                       "failure-domain.beta.kubernetes.io/zone",
                                       "failure-domain",
                                       "failure_domain",
                                       "fault-domain",
                                       "fault_domain",
                                       "datacenter",
                                       "data-center",
                                       "data_center",
                                       "dc",
                                       "location",
                                       "site"};
constexpr std::string_view kRacks[] = {"rack"};

constexpr std::size_t kLongestHostName = 253;  // std::regex needs stack for each character

constexpr std::size_t kGroup = 0, region = 1, zone = 2, rack = 3;

bool is_pattern(std::string_view source) { return source.find('{') != std::string_view::npos; }

/// The key as the nodes spell it: in lower case if some node has it so, else in any case. Empty if no node has it.
std::string_view spelled_key(const Swarm& dump, std::string_view key) {
  std::string_view found;
  for (const Node& node : dump.nodes)
    for (const Label& label : node.labels) {
      if (label.value.empty() || !text::same_word(label.key, key)) continue;
      if (label.key == key) return key;
      found = std::max(found, std::string_view(label.key));
    }
  return found;
}

/// The value of the label, else that of a label whose key differs only in case.
std::string_view place_label(const Node& node, std::string_view key) {
  if (const std::string_view exact = label_of(node, key); !exact.empty()) return exact;
  for (const Label& label : node.labels)
    if (!label.value.empty() && text::same_word(label.key, key)) return label.value;
  return {};
}

/// Chooses the label of the zone first: of datacenter and rack, datacenter is the zone.
std::vector<PlaceSource> common_sources(const Swarm& dump) {
  std::map<model::Level, std::string_view> found;
  for (const model::Level level : {model::Level::zone, model::Level::region, model::Level::group, model::Level::rack})
    for (const std::string_view common : common_place_labels(level)) {
      const std::string_view key = spelled_key(dump, common);
      const bool taken = std::ranges::any_of(found, [&](const auto& entry) { return entry.second == key; });
      if (taken || key.empty()) continue;
      found.emplace(level, key);
      break;
    }
  std::vector<PlaceSource> sources;
  for (const auto& [level, key] : found) sources.push_back({level, std::string(key)});
  return sources;
}

/// Reads "zone=az", at most one for each level. Returns what is wrong.
std::string read_request(const model::PlaceLabels& request, std::vector<PlaceSource>& sources) {
  constexpr std::string_view names[] = {"group", "region", "zone", "rack"};
  for (const std::string& by : request.by) {
    const std::size_t equals = by.find('=');
    const std::string_view name = std::string_view(by).substr(0, equals);
    const auto found = std::ranges::find(names, name);
    if (equals == std::string::npos || equals + 1 == by.size())
      return fmt::format("--by {}: write KIND=LABEL, for example --by zone=az", by);
    if (found == std::end(names)) {
      const std::string_view near = text::nearest(name, names);
      return fmt::format("--by {}: {} is not a kind of location{}; the kinds are group, region, zone, rack", by, name,
                         near.empty() ? "" : fmt::format(", did you mean {}?", near));
    }
    const model::Level level = kPlaceLevels[static_cast<std::size_t>(found - std::begin(names))];
    if (std::ranges::find(sources, level, &PlaceSource::level) != sources.end())
      return fmt::format("--by {}: {} is given twice", by, name);
    sources.push_back({level, by.substr(equals + 1)});
    if (is_pattern(sources.back().from) && request.hosts.empty())
      return fmt::format("--by {}: a pattern such as {{1}} needs --hosts with a regular expression for host names", by);
  }
  std::ranges::sort(sources, {}, &PlaceSource::level);
  if (sources.size() == 1 && sources[0].level == model::Level::group)
    return fmt::format("--by {}: a group contains regions, so name their label too: --by region=LABEL", request.by[0]);
  return request.hosts.empty() || !sources.empty()
             ? ""
             : "--hosts is a regular expression and needs --by: --by 'zone={1}' takes the zone from its first group; "
               "for a table of hosts, use --places FILE";
}

/// Fills the groups of the match into "{1}-{2}"; empty if a group matched nothing.
std::string filled_in(std::string_view pattern, const std::smatch& match) {
  std::string result;
  while (!pattern.empty()) {
    if (pattern.size() >= 3 && pattern[0] == '{' && pattern[1] >= '0' && pattern[1] <= '9' && pattern[2] == '}') {
      const std::string part = match.str(static_cast<std::size_t>(pattern[1] - '0'));
      if (part.empty()) return {};
      result += part;
      pattern.remove_prefix(3);
      continue;
    }
    result += pattern[0];
    pattern.remove_prefix(1);
  }
  return result;
}

/// Removes what swarmplan's own labels repeat: a node without a rack has the label rack with the id of its zone.
void drop_repeated(Location& location) {
  if (location[rack] == location[zone]) location[rack].clear();
  if (location[kGroup] == location[region]) location[kGroup].clear();
}

/// A label `group` may mean anything. It gives places if every region is in one group.
bool groups_hold_regions(const std::vector<Location>& locations) {
  std::map<std::string_view, std::string_view> group_of;
  return std::ranges::all_of(locations, [&](const Location& location) {
    if (location[region].empty()) return location[kGroup].empty();
    return group_of.emplace(location[region], location[kGroup]).first->second == location[kGroup];
  });
}

void drop(Places& places, model::Level level) {
  std::erase_if(places.sources, [&](const PlaceSource& source) { return source.level == level; });
  for (Location& location : places.locations) location[static_cast<std::size_t>(level)].clear();
}

void drop_placeholders(std::vector<Location>& locations) {
  for (Location& location : locations)
    for (std::size_t level = 0; level < location.size(); ++level)
      if (is_placeholder(location[level], kPlaceLevels[level])) location[level].clear();
}

/// A place inside an unknown one is unknown.
void drop_below_gaps(Places& places) {
  if (places.sources.empty()) return;
  // A region needs no group, but a group holds regions.
  const std::size_t first = std::max(region, static_cast<std::size_t>(places.sources.front().level));
  for (Location& location : places.locations)
    if (location[first].empty()) location = {};
}

}  // namespace

std::span<const std::string_view> common_place_labels(model::Level level) {
  switch (level) {
    case model::Level::group: return kGroups;
    case model::Level::region: return kRegions;
    case model::Level::zone: return kZones;
    case model::Level::rack: return kRacks;
    case model::Level::node: break;
  }
  return {};
}

Places find_places(const Swarm& dump, const model::PlaceLabels& request) {
  Places places;
  if (!request.file.empty()) {
    if (!request.by.empty() || !request.hosts.empty())
      return {{}, {}, "--places has all locations: leave out --by and --hosts"};
    places = is_spec_of_places(request.file) ? places_in_spec(dump, request) : places_in_table(dump, request);
    drop_placeholders(places.locations);
    unify_spellings(places.locations);
    drop_below_gaps(places);
    return places;
  }
  places.error = read_request(request, places.sources);
  std::optional<std::regex> hosts;
  try {
    if (!request.hosts.empty()) hosts.emplace(request.hosts, std::regex::ECMAScript | std::regex::optimize);
  } catch (const std::regex_error&) {
    places.error = fmt::format("--hosts {}: not a regular expression", request.hosts);
  }
  if (!places.error.empty()) return places;
  const bool asked = !request.by.empty();
  if (!asked) places.sources = common_sources(dump);
  for (const Node& node : dump.nodes) {
    Location& location = places.locations.emplace_back();
    std::smatch match;
    const bool named =
        hosts && node.hostname.size() <= kLongestHostName && std::regex_match(node.hostname, match, *hosts);
    for (const PlaceSource& source : places.sources) {
      std::string& name = location[static_cast<std::size_t>(source.level)];
      if (!is_pattern(source.from))
        name = place_label(node, source.from);
      else if (named)
        name = filled_in(source.from, match);
    }
    drop_repeated(location);
  }
  drop_placeholders(places.locations);
  unify_spellings(places.locations);
  if (!asked && !groups_hold_regions(places.locations)) drop(places, model::Level::group);
  drop_below_gaps(places);
  return places;
}

}  // namespace planner::live
