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
#include "planner/base/text/visible_text.hpp"
#include "planner/base/text/wording.hpp"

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

bool has_label(const Dump& dump, std::string_view key) {
  return std::ranges::any_of(dump.nodes, [&](const DumpedNode& node) { return !label_of(node, key).empty(); });
}

/// Chooses the label of the zone first: of datacenter and rack, datacenter is the zone.
std::vector<PlaceSource> common_sources(const Dump& dump) {
  std::map<model::Level, std::string_view> found;
  for (const model::Level level : {model::Level::zone, model::Level::region, model::Level::group, model::Level::rack})
    for (const std::string_view key : common_place_labels(level)) {
      const bool taken = std::ranges::any_of(found, [&](const auto& entry) { return entry.second == key; });
      if (taken || !has_label(dump, key)) continue;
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
      return fmt::format("--by {}: write LEVEL=LABEL, for example --by zone=az", by);
    if (found == std::end(names)) {
      const std::string_view near = text::nearest(name, names);
      return fmt::format("--by {}: there is no level {}{}; levels are group, region, zone, rack", by, name,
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
             : "--hosts needs --by: --by 'zone={1}' takes the zone from its first group";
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

/// A place inside an unknown one is unknown.
void drop_below_gaps(Places& places) {
  if (places.sources.empty()) return;
  // A region needs no group, but a group holds regions.
  const std::size_t first = std::max(region, static_cast<std::size_t>(places.sources.front().level));
  for (Location& location : places.locations)
    if (location[first].empty()) location = {};
}

/// The user's own table of places, for nodes whose labels and host names do not show where they are.
struct PlaceTable {
  std::vector<PlaceSource> sources;                   // of its columns, outermost first
  std::map<std::string, Location, std::less<>> rows;  // by host name or id of a node
  std::string error;                                  // with the number of the line
};

using Cells = std::vector<std::string>;

std::string without_blanks_around(std::string_view cell) {
  constexpr std::string_view around = " \t\r\"";  // spreadsheets write quotes
  cell.remove_prefix(std::min(cell.find_first_not_of(around), cell.size()));
  return std::string(cell.substr(0, cell.find_last_not_of(around) + 1));
}

/// Between commas, semicolons or tabs a cell may be empty; blanks alone separate too.
Cells cells_of(std::string_view line) {
  const std::size_t first = line.find_first_of(",;\t");
  const char separator = first == std::string_view::npos ? ' ' : line[first];
  Cells cells;
  for (std::size_t at = 0; at <= line.size();) {
    const std::size_t end = std::min(line.find(separator, at), line.size());
    cells.push_back(without_blanks_around(line.substr(at, end - at)));
    if (separator == ' ' && cells.back().empty()) cells.pop_back();
    at = end + 1;
  }
  return cells;
}

/// Returns the end of kPlaceLevels for other words.
auto level_named(const std::string& cell) {
  const std::string name = text::lower_case(cell);
  return std::ranges::find_if(kPlaceLevels, [&](model::Level each) { return model::name_of(each) == name; });
}

/// Reads "host,region,zone" into the levels of the columns after the first. Returns what is wrong.
std::string read_header(const Cells& cells, std::vector<std::size_t>& levels, std::vector<PlaceSource>& sources) {
  const bool has_hosts = level_named(cells.front()) == kPlaceLevels.end();
  for (std::size_t column = 1; column < cells.size(); ++column) {
    const auto level = level_named(cells[column]);
    if (level == kPlaceLevels.end() || std::ranges::find(sources, *level, &PlaceSource::level) != sources.end()) break;
    levels.push_back(static_cast<std::size_t>(level - kPlaceLevels.begin()));
    sources.push_back({*level, std::string(model::kFromPlaceTable)});
  }
  std::ranges::sort(sources, {}, &PlaceSource::level);
  if (has_hosts && !levels.empty() && levels.size() + 1 == cells.size()) return {};
  return "the first line must name the columns: host, and then one or more of group, region, zone, rack";
}

/// The first line names the columns: host, and one or more of group, region, zone and rack. Values are separated by
/// commas, semicolons, tabs or blanks. Skips empty lines and those that start with #.
PlaceTable read_place_table(std::string_view text) {
  if (text.starts_with("\xEF\xBB\xBF")) text.remove_prefix(3);
  PlaceTable table;
  std::vector<std::size_t> levels;
  for (int number = 1; !text.empty(); ++number) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    const Cells cells = cells_of(line);
    if (without_blanks_around(line).empty() || line.starts_with('#')) continue;
    if (levels.empty()) {
      table.error = read_header(cells, levels, table.sources);
      if (!table.error.empty()) return table;
      continue;
    }
    Location location;
    for (std::size_t column = 1; column < std::min(cells.size(), levels.size() + 1); ++column)
      location[levels[column - 1]] = cells[column];
    if (cells.size() != levels.size() + 1)
      table.error = fmt::format("line {} has {}, and the first line names {}", number,
                                text::counted(static_cast<int>(cells.size()), "value"), levels.size() + 1);
    else if (!table.rows.emplace(cells[0], location).second)
      table.error = fmt::format("line {}: {} has a line already", number, cells[0]);
    if (!table.error.empty()) return table;
  }
  if (levels.empty()) table.error = "it has no line that names the columns";
  return table;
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

namespace {

Places places_in_table(const Dump& dump, const model::PlaceLabels& request) {
  PlaceTable table = read_place_table(request.table);
  Places places;
  if (!table.error.empty()) places.error = fmt::format("--places {}: {}", request.file, table.error);
  if (!request.by.empty() || !request.hosts.empty())
    places.error = "--places has all places: leave out --by and --hosts";
  if (!places.error.empty()) return places;
  places.sources = std::move(table.sources);
  const std::string* without_line = nullptr;
  for (const DumpedNode& node : dump.nodes) {
    auto row = table.rows.find(node.hostname);
    if (row == table.rows.end()) row = table.rows.find(node.id);
    if (row == table.rows.end()) without_line = &name_of(node);
    places.locations.push_back(row == table.rows.end() ? Location() : row->second);
  }
  if (without_line != nullptr)  // so a name that no node has may be a mistake
    for (const auto& row : table.rows)
      if (std::ranges::none_of(
              dump.nodes, [&](const DumpedNode& node) { return node.hostname == row.first || node.id == row.first; }))
        places.error = fmt::format("--places {}: no node is called {}, and {} has no line", request.file,
                                   text::visible_text(row.first), text::visible_text(*without_line));
  if (!places.error.empty()) return places;
  drop_below_gaps(places);
  return places;
}

}  // namespace

Places find_places(const Dump& dump, const model::PlaceLabels& request) {
  if (!request.file.empty()) return places_in_table(dump, request);
  Places places;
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
  for (const DumpedNode& node : dump.nodes) {
    Location& location = places.locations.emplace_back();
    std::smatch match;
    const bool named =
        hosts && node.hostname.size() <= kLongestHostName && std::regex_match(node.hostname, match, *hosts);
    for (const PlaceSource& source : places.sources) {
      std::string& name = location[static_cast<std::size_t>(source.level)];
      if (!is_pattern(source.from))
        name = label_of(node, source.from);
      else if (named)
        name = filled_in(source.from, match);
    }
    drop_repeated(location);
  }
  if (!asked && !groups_hold_regions(places.locations)) drop(places, model::Level::group);
  drop_below_gaps(places);
  return places;
}

}  // namespace planner::live
