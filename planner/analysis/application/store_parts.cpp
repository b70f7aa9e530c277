// A database or a bucket that the spec declares is always judged. It counts for the losses that take a place which its
// `regions` name, or the node that its `host` names. If they name neither, the result is unknown for each loss that
// might take it.
#include "planner/analysis/application/store_parts.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <functional>

#include "planner/analysis/application/member_hosts.hpp"
#include "planner/analysis/application/outside_parts.hpp"
#include "planner/analysis/quorum/quorum.hpp"
#include "planner/base/catalogue/database_engines.hpp"
#include "planner/base/catalogue/served_product.hpp"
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

/// A part that may be in any place of this level. It is outside the nodes, so their losses leave it alone.
Part anywhere(Part part, const model::Topology& topology, model::Level level, std::string why,
              Application& application) {
  std::vector<HostIndex> places;
  for (const model::PlaceIndex place : topology.places.indices())
    if (topology.places[place].level == level && !topology.places[place].edge)
      places.push_back(add_host(place, false, application));
  part.members.total = part.members.up = 1;
  part.uncertainties.unsure = application.sets.push_back(std::move(places));
  part.uncertainties.is_unplaced = true;
  part.basis.note = std::move(why);
  return part;
}

/// `level` is that of the smallest place whose loss may take the part.
Part without_places(Part part, const model::Topology& topology, const CopyPlaces& copies, model::Level level,
                    Application& application) {
  std::string why = fmt::format("[{}] has no regions", part.id);
  if (!copies.elsewhere.empty())
    why = fmt::format("{} in the regions of [{}] {} in the spec", text::enumerate(copies.elsewhere), part.id,
                      copies.elsewhere.size() == 1 ? "is not a location" : "are not locations");
  if (!copies.hint.empty()) why += fmt::format(" ({})", copies.hint.substr(2));
  if (!copies.mistyped.empty()) return unchecked(std::move(part), Coverage::unknown, std::move(why));
  return anywhere(std::move(part), topology, level, std::move(why), application);
}

/// Each host has a part of the files, so all of them are needed.
Part on_each_service_host(Part part, const model::Topology& topology, const Application& application) {
  const Part hosts = hosts_part(topology, application);
  if (!hosts.checked()) return unchecked(std::move(part), Coverage::unknown, hosts.basis.not_checked);
  part.members = hosts.members;
  part.members.needs = part.members.total;
  part.basis.note = "each service host has the files that were written through it";
  return part;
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

std::vector<std::string> local_uses_of(const model::Storage& storage) {
  const catalogue::StorageDriver* driver = catalogue::find_storage_driver(storage.driver);
  if (driver != nullptr && driver->local) return storage.uses;
  std::vector<std::string> local;
  for (const char* use : {"files", "builds", "deployments"})
    if (std::ranges::find(storage.uses, use) == storage.uses.end()) local.emplace_back(use);
  return local;
}

bool keeps_files_in_volumes(const model::Cluster& cluster, const stackfile::Stack& stack) {
  const stackfile::DataPlaces places(stack);
  const bool has_swarm = cluster.control == model::Control::centralized;
  const auto has_volume = [&](const model::Service& service) {
    const catalogue::Product* product = catalogue::product_served(service);
    if (product != nullptr && product->role != catalogue::Role::application) return false;
    const stackfile::KeptData data = places.of(service);
    // Without a Swarm nothing keeps the files on one host, so they must be on storage that all share.
    return !data.unmounted &&
           (has_swarm ? data.reach != stackfile::DataReach::none : data.reach == stackfile::DataReach::all);
  };
  return std::ranges::any_of(stack.services, has_volume);
}

Part database_part(const model::Cluster& cluster, Application& application) {
  Part part = new_part("database", PartKind::database);
  if (!cluster.database && cluster.written.database)
    return anywhere(std::move(part), cluster.topology, model::Level::zone, "[database] has no engine", application);
  if (!cluster.database)
    return unchecked(std::move(part), Coverage::absent,
                     cluster.live ? "a snapshot shows no database outside the Swarm" : "the spec has no [database]");
  const model::Database& database = *cluster.database;
  const catalogue::DatabaseEngine& engine = *catalogue::find_database_engine(database.engine);
  const bool manual = database.failover == model::Failover::manual;
  const std::optional<model::NodeIndex> node =
      database.host.empty() ? std::nullopt : stackfile::StorageServers(cluster.topology).node_named(database.host);
  if (node && database.hosting != model::Hosting::managed) {  // Whatever else it has, clients reach it only there.
    add_fixed(application, {host_of(*node)}, part);
    part.members.failover = model::Failover::manual;
    return part;
  }
  if (manual && database.regions.empty()) {
    add_primary_anywhere(cluster.topology, application, part);
    return part;
  }
  // Without a failover only the primary counts.
  const CopyPlaces copies =
      copies_in(cluster.topology, manual ? std::vector{database.regions.front()} : database.regions);
  if (copies.places.empty() || !copies.mistyped.empty()) {
    if (engine.region_free && database.hosting != model::Hosting::self && !manual && copies.count() != 1 &&
        copies.mistyped.empty())
      return out_of_reach(std::move(part), engine.product);
    return without_places(std::move(part), cluster.topology, copies, model::Level::zone, application);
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

Part storage_part(const model::Cluster& cluster, const stackfile::Stack& stack, Application& application) {
  Part part = new_part("storage", PartKind::storage);
  if (!cluster.storage && cluster.written.storage)
    return anywhere(std::move(part), cluster.topology, model::Level::region, "[storage] has no driver", application);
  if (!cluster.storage)
    return unchecked(std::move(part), Coverage::absent,
                     cluster.live ? "a snapshot shows no storage outside the Swarm" : "the spec has no [storage]");
  const catalogue::StorageDriver* driver = catalogue::find_storage_driver(cluster.storage->driver);
  if (!local_uses_of(*cluster.storage).empty()) {
    const bool has_volumes = keeps_files_in_volumes(cluster, stack);
    if (!has_volumes && cluster.control == model::Control::decentralized)
      return on_each_service_host(std::move(part), cluster.topology, application);
    if (!has_volumes)
      return unchecked(std::move(part), Coverage::unknown,
                       "no service has a volume for the files that stay on its node");
    if (driver != nullptr && driver->local)
      return unchecked(std::move(part), Coverage::absent,
                       "the files are in volumes, which are judged with their services");
  }
  if (driver != nullptr && driver->region_free) return out_of_reach(std::move(part), driver->company);
  const CopyPlaces copies = copies_in(cluster.topology, cluster.storage->regions);
  if (copies.places.empty() || !copies.mistyped.empty())
    return without_places(std::move(part), cluster.topology, copies, model::Level::region, application);
  add_copies(copies, application, part);
  part.basis.note = copies.count() == 1 ? "the bucket survives the loss of a zone of its region"
                                        : "each region of [storage] has a full copy that the application can use";
  return part;
}

}  // namespace planner::application
