// A database or a bucket counts only for the losses that take a place which its `regions` name. If they name no place
// of the spec, it is not checked, as if the spec did not mention it. So saying more makes a verdict worse only where
// the spec puts data into a place that is lost, misspells one, or declares that no standby takes over by itself.
#include "planner/analysis/application/store_parts.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <functional>

#include "planner/analysis/application/member_hosts.hpp"
#include "planner/analysis/application/outside_parts.hpp"
#include "planner/analysis/quorum/quorum.hpp"
#include "planner/base/catalogue/database_engines.hpp"
#include "planner/base/catalogue/storage_drivers.hpp"
#include "planner/base/model/reference_names.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"

namespace planner::application {
namespace {

/// Holds the entries of `regions`, in their order and without duplicates.
struct CopyPlaces {
  std::vector<model::PlaceIndex> places;
  std::vector<std::string> elsewhere;  // These names are not places of the spec.
  std::string hint;                    // The hint, if any, is for the first such name: "; did you mean eu.a?".
  std::vector<std::string> mistyped;   // These names of `elsewhere` were meant to be places of the spec.

  int count() const { return static_cast<int>(places.size() + elsewhere.size()); }
};

std::string letters_of(std::string_view name) {
  std::string letters = text::lower_case(name);
  std::erase_if(letters, std::not_fn(text::is_ascii_alnum));
  return letters;
}

/// The regions of a provider have no dots, and do not differ from a place of the spec in punctuation alone.
bool is_mistyped(const model::Topology& topology, const std::string& name) {
  const auto is_alike = [letters = letters_of(name)](const model::Place& place) {
    return letters_of(place.id) == letters;
  };
  return name.find('.') != std::string::npos || std::ranges::any_of(topology.places, is_alike);
}

CopyPlaces copies_in(const model::Topology& topology, const std::vector<std::string>& regions) {
  CopyPlaces copies;
  if (regions.empty()) return copies;
  std::vector<std::string_view> ids;
  for (const model::Place& place : topology.places) ids.push_back(place.id);
  const model::ReferenceNames names(std::move(ids), {});
  for (const std::string& region : regions) {
    const auto found = std::ranges::find(topology.places, names.full_name(region), &model::Place::id);
    const model::PlaceIndex place(found - topology.places.begin());
    if (found == topology.places.end() && std::ranges::count(copies.elsewhere, region) == 0)
      copies.elsewhere.push_back(region);
    if (found != topology.places.end() && std::ranges::count(copies.places, place) == 0) copies.places.push_back(place);
  }
  for (const std::string& name : copies.elsewhere)
    if (is_mistyped(topology, name)) copies.mistyped.push_back(name);
  if (!copies.mistyped.empty()) copies.elsewhere = copies.mistyped;
  if (!copies.elsewhere.empty()) copies.hint = names.hint(copies.elsewhere.front());
  return copies;
}

Part out_of_reach(Part part, std::string_view product) {
  part.members.needs = 0;
  part.required = false;
  part.basis.note = fmt::format("{} does not depend on any location in the spec", product);
  return part;
}

Part without_places(Part part, const CopyPlaces& copies) {
  std::string why = fmt::format("[{}] has no regions", part.id);
  if (!copies.elsewhere.empty())
    why = fmt::format("{} in the regions of [{}] {} in the spec", text::enumerate(copies.elsewhere), part.id,
                      copies.elsewhere.size() == 1 ? "is not a location" : "are not locations");
  if (!copies.hint.empty()) why += fmt::format(" ({})", copies.hint.substr(2));
  return unchecked(std::move(part), copies.mistyped.empty() ? Coverage::absent : Coverage::unknown, std::move(why));
}

/// Adds the copies outside the places of the spec, with the condition that no loss takes them.
void add_copies_elsewhere(const CopyPlaces& copies, Part& part) {
  if (copies.elsewhere.empty()) return;
  part.members.total += static_cast<int>(copies.elsewhere.size());
  part.members.up += static_cast<int>(copies.elsewhere.size());
  part.basis.conditions.push_back(
      {"place-outside-spec",
       fmt::format("the loss spares the {} in {{}}, which is not a location in the spec", part.id), copies.elsewhere});
}

/// Adds a copy in each place. A copy is lost only with its whole place.
void add_copies(const CopyPlaces& copies, Application& application, Part& part) {
  std::vector<HostIndex> hosts;
  for (const model::PlaceIndex place : copies.places) hosts.push_back(add_host(place, false, application));
  add_fixed(application, std::move(hosts), part);
  add_copies_elsewhere(copies, part);
}

/// The loss of any zone of the places may take a copy, and what follows from that is not known.
void add_uncertain_zones(const model::Topology& topology, const CopyPlaces& copies, Application& application,
                         Part& part) {
  std::vector<HostIndex> zones;
  for (const model::PlaceIndex place : copies.places)
    for (const model::PlaceIndex zone : zones_in(topology, place)) zones.push_back(add_host(zone, false, application));
  part.uncertainties.unsure = application.sets.push_back(std::move(zones));
}

/// Adds servers that are in different zones of a place, and may be in any of them. If the spec has too few zones, the
/// others are in zones that have no nodes, and are lost only with the whole place.
void add_servers(const model::Topology& topology, model::PlaceIndex place, int count, Application& application,
                 Part& part) {
  std::vector<HostIndex> hosts;
  for (const model::PlaceIndex zone : zones_in(topology, place)) hosts.push_back(add_host(zone, false, application));
  while (std::ssize(hosts) < count) hosts.push_back(add_host(place, false, application));
  if (std::ssize(hosts) == count) return add_fixed(application, std::move(hosts), part);
  part.members.total += count;
  part.members.up += count;
  part.members.groups.push_back({{}, count, {}, {{application.sets.push_back(std::move(hosts)), 1, 0, count}}});
}

/// Adds a primary without a standby that takes over. The spec does not say where it is, so it may be in any zone.
void add_primary_anywhere(const model::Topology& topology, Application& application, Part& part) {
  std::vector<HostIndex> hosts;
  for (const model::PlaceIndex place : topology.places.indices())
    if (topology.places[place].level == model::Level::zone && !topology.places[place].edge)
      hosts.push_back(add_host(place, false, application));
  part.members.failover = model::Failover::manual;
  if (hosts.size() == 1) return add_fixed(application, std::move(hosts), part);
  part.members.total = part.members.up = 1;
  part.members.groups.push_back({{}, 1, {}, {{application.sets.push_back(std::move(hosts)), 1, 0, 1}}});
}

bool has_zones(const model::Topology& topology, model::PlaceIndex place) {
  return zones_in(topology, place).front() != place;
}

/// A database without a primary works while a majority of its places does.
void add_voters(const model::Topology& topology, const CopyPlaces& copies, Application& application, Part& part) {
  add_copies(copies, application, part);
  part.members.needs = quorum::majority_of(part.members.total);
  const auto is_divided = [&](model::PlaceIndex place) { return has_zones(topology, place); };
  if (part.members.needs < part.members.total || std::ranges::none_of(copies.places, is_divided)) return;
  add_uncertain_zones(topology, copies, application, part);
  part.basis.note = "[database] does not say in which zones it runs";
}

/// One region by itself stands for a primary and a standby in two of its zones.
void add_standbys(const model::Cluster& cluster, const CopyPlaces& copies, Application& application, Part& part) {
  const model::Topology& topology = cluster.topology;
  const bool in_one_region = copies.count() == 1 && has_zones(topology, copies.places.front());
  for (const model::PlaceIndex place : copies.places)
    add_servers(topology, place, in_one_region ? 2 : 1, application, part);
  add_copies_elsewhere(copies, part);
  if (part.members.total == 1) return;
  part.members.failover = model::Failover::automatic;
  part.basis.note = "after a failover the database has the same address";
  if (in_one_region)
    part.basis.note = fmt::format("the standby is in another zone of {}; {}", topology.places[copies.places.front()].id,
                                  part.basis.note);
  if (cluster.database->hosting == model::Hosting::self)
    part.basis.conditions.push_back(
        {"own-failover", "whatever promotes a standby of the database survives the loss too"});
}

/// Models a database whose failover is not declared. It stops when all its places are lost, and works while none is
/// touched.
void add_undeclared(const model::Topology& topology, const CopyPlaces& copies, Application& application, Part& part) {
  add_copies(copies, application, part);
  if (copies.count() == 1 && !has_zones(topology, copies.places.front())) return;
  add_uncertain_zones(topology, copies, application, part);
  part.basis.note = "[database] does not say whether a standby takes over by itself";
}

}  // namespace

Part database_part(const model::Cluster& cluster, Application& application) {
  Part part = new_part("database", PartKind::database);
  if (!cluster.database && cluster.written.database)
    return unchecked(std::move(part), Coverage::absent, "[database] has no engine");
  if (!cluster.database)
    return unchecked(std::move(part), Coverage::absent,
                     cluster.live ? "a snapshot shows no database outside the Swarm" : "the spec has no [database]");
  const model::Database& database = *cluster.database;
  const catalogue::DatabaseEngine& engine = *catalogue::find_database_engine(database.engine);
  const bool manual = database.failover == model::Failover::manual;
  if (manual && database.regions.empty()) {
    add_primary_anywhere(cluster.topology, application, part);
    return part;
  }
  // Without a failover only the primary counts.
  const CopyPlaces copies =
      copies_in(cluster.topology, manual ? std::vector{database.regions.front()} : database.regions);
  if (!copies.mistyped.empty()) return without_places(std::move(part), copies);
  if (copies.places.empty()) {
    const bool everywhere =
        engine.region_free && database.hosting != model::Hosting::self && !manual && copies.count() != 1;
    return everywhere ? out_of_reach(std::move(part), engine.product) : without_places(std::move(part), copies);
  }
  if (manual) {
    add_servers(cluster.topology, copies.places.front(), 1, application, part);
    part.members.failover = model::Failover::manual;
  } else if (engine.votes && copies.count() > 1) {
    add_voters(cluster.topology, copies, application, part);
  } else if (database.failover == model::Failover::automatic) {
    add_standbys(cluster, copies, application, part);
  } else {
    add_undeclared(cluster.topology, copies, application, part);
  }
  return part;
}

Part storage_part(const model::Cluster& cluster, Application& application) {
  Part part = new_part("storage", PartKind::storage);
  if (!cluster.storage && cluster.written.storage)
    return unchecked(std::move(part), Coverage::absent, "[storage] has no driver");
  if (!cluster.storage)
    return unchecked(std::move(part), Coverage::absent,
                     cluster.live ? "a snapshot shows no storage outside the Swarm" : "the spec has no [storage]");
  const catalogue::StorageDriver* driver = catalogue::find_storage_driver(cluster.storage->driver);
  if (driver != nullptr && driver->local)
    return unchecked(std::move(part), Coverage::absent,
                     "the files are in volumes, which are judged with their services");
  if (driver != nullptr && driver->region_free) return out_of_reach(std::move(part), driver->company);
  const CopyPlaces copies = copies_in(cluster.topology, cluster.storage->regions);
  if (copies.places.empty() || !copies.mistyped.empty()) return without_places(std::move(part), copies);
  add_copies(copies, application, part);
  part.basis.note = copies.count() == 1 ? "the bucket survives the loss of a zone of its region"
                                        : "each region of [storage] has a full copy that the application can use";
  return part;
}

}  // namespace planner::application
