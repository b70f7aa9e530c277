// A database or a bucket is judged only if the spec says where it is in terms of its own places, or if its product
// keeps copies in several regions by itself. How it is laid out inside a region is never known.
#include "planner/analysis/application/outside_parts.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "planner/analysis/application/spots.hpp"
#include "planner/analysis/quorum/quorum.hpp"
#include "planner/base/catalogue/database_engines.hpp"
#include "planner/base/catalogue/storage_drivers.hpp"
#include "planner/base/model/reference_names.hpp"

namespace planner::application {
namespace {

Part unchecked(Part part, Gap gap, std::string why) {
  part.gap = gap;
  part.required = gap != Gap::absent;
  part.not_checked = std::move(why);
  return part;
}

Part out_of_reach(Part part, std::string_view product) {
  part.needs = 0;
  part.required = false;
  part.note = fmt::format("{} does not depend on any place of the spec", product);
  return part;
}

/// Returns nothing unless every region is a place of the spec.
std::vector<model::PlaceIndex> places_named(const model::Topology& topology, const std::vector<std::string>& regions) {
  if (regions.empty()) return {};
  std::vector<std::string_view> ids;
  for (const model::Place& place : topology.places) ids.push_back(place.id);
  const model::ReferenceNames names(std::move(ids), {});
  std::vector<model::PlaceIndex> places;
  for (const std::string& region : regions) {
    const auto found = std::ranges::find(topology.places, names.full_name(region), &model::Place::id);
    if (found == topology.places.end()) return {};
    places.emplace_back(found - topology.places.begin());
  }
  std::ranges::sort(places);
  places.erase(std::unique(places.begin(), places.end()), places.end());
  return places;
}

void add_copies(const std::vector<model::PlaceIndex>& places, Application& application, Part& part) {
  std::vector<SpotIndex> spots;
  for (const model::PlaceIndex place : places) spots.push_back(add_spot(place, false, application));
  add_fixed(application, std::move(spots), part);
}

std::string without_places(std::string_view table, const std::vector<std::string>& regions) {
  return regions.empty() ? fmt::format("[{}] has no regions", table)
                         : fmt::format("the regions of [{}] are not places of the spec", table);
}

}  // namespace

Part new_part(std::string id, Kind kind) {
  Part part;
  part.id = std::move(id);
  part.kind = kind;
  return part;
}

void add_fixed(const Application& application, std::vector<SpotIndex> spots, Part& part) {
  part.members += static_cast<int>(spots.size());
  std::erase_if(spots, [&](SpotIndex spot) { return application.spots[spot].down; });
  if (spots.empty()) return;
  std::ranges::sort(spots);
  const int count = static_cast<int>(spots.size());
  part.up += count;
  part.groups.push_back({{}, count, std::move(spots), {}});
}

Part swarm_part(const model::Cluster& cluster, const Application& application) {
  Part part = new_part("swarm", Kind::swarm);
  std::vector<SpotIndex> spots;
  for (const model::NodeIndex manager : model::managers_of(cluster.topology)) spots.push_back(spot_of(manager));
  if (spots.empty() && cluster.live)
    return unchecked(std::move(part), Gap::unknown, "the input does not show the managers");
  if (spots.empty()) return unchecked(std::move(part), Gap::idle, "it has no manager");
  add_fixed(application, std::move(spots), part);
  part.needs = quorum::majority_of(part.members);
  return part;
}

Part hosts_part(const model::Topology& topology, const Application& application) {
  Part part = new_part("service hosts", Kind::service);
  part.tie = Tie::no_swarm;
  part.stands_for_all = true;
  std::vector<SpotIndex> spots;
  for (const SpotIndex index : application.spots.indices())
    if (const Spot& spot = application.spots[index]; spot.pool && spot.machine && !topology.places[spot.place].edge &&
                                                     topology.pools[*spot.pool].role == model::Role::service)
      spots.push_back(index);
  if (spots.empty()) return unchecked(std::move(part), Gap::unknown, "the layout may have no service host");
  add_fixed(application, std::move(spots), part);
  return part;
}

Part unread_part() {
  Part part = new_part("services", Kind::service);
  part.stands_for_all = true;
  return unchecked(std::move(part), Gap::unknown, "their compose files have errors");
}

/// An edge only passes requests on to the load balancers of a home, so it is no entry by itself.
Part entry_part(const model::Cluster& cluster, Application& application) {
  const model::Topology& topology = cluster.topology;
  Part part = new_part("entry", Kind::entry);
  std::vector<SpotIndex> spots;
  bool may_grow = false;
  for (const SpotIndex index : application.spots.indices()) {
    const Spot& spot = application.spots[index];
    if (!spot.pool || topology.places[spot.place].edge) continue;
    const model::Pool& pool = topology.pools[*spot.pool];
    if (pool.role != model::Role::loadbalancer || pool.availability == model::Availability::drain) continue;
    may_grow = may_grow || !spot.machine;
    if (spot.machine) spots.push_back(index);
  }
  for (const model::PlaceIndex place : topology.places.indices())
    if (!topology.places[place].endpoint.empty() && !topology.places[place].edge)
      spots.push_back(add_spot(place, false, application));
  if (spots.empty() && may_grow)
    return unchecked(std::move(part), Gap::unknown, "the autoscaled pools of load balancers may have no machine");
  if (spots.empty())
    return unchecked(
        std::move(part), Gap::absent,
        cluster.live ? "no node has the label role=loadbalancer" : "the spec has no load balancer and no endpoint");
  add_fixed(application, std::move(spots), part);
  if (!cluster.dns && part.members > 1) part.note = "something sends clients to a load balancer that is left";
  return part;
}

Part database_part(const model::Cluster& cluster, Application& application) {
  Part part = new_part("database", Kind::database);
  if (!cluster.database && cluster.written.database)
    return unchecked(std::move(part), Gap::absent, "[database] has no engine");
  if (!cluster.database)
    return unchecked(std::move(part), Gap::absent,
                     cluster.live ? "a dump shows no database outside the Swarm" : "the spec has no [database]");
  const model::Database& database = *cluster.database;
  const catalogue::DatabaseEngine& engine = *catalogue::find_database_engine(database.engine);
  const std::vector<model::PlaceIndex> places = places_named(cluster.topology, database.regions);
  const bool everywhere =
      engine.region_free && database.hosting != model::Hosting::self && database.regions.size() != 1;
  // The regions of a provider have no dots, so such a name was meant to be a place of the spec.
  const bool mistaken =
      std::ranges::any_of(database.regions, [](const std::string& name) { return name.find('.') != name.npos; });
  if (places.empty() && everywhere && !mistaken) return out_of_reach(std::move(part), engine.product);
  const Gap gap = database.hosting == model::Hosting::self ? Gap::unknown : Gap::place;
  if (places.empty()) return unchecked(std::move(part), gap, without_places("database", database.regions));
  // A note on a region-free product says that it has one primary.
  if (places.size() > 1 && (!engine.region_free || !engine.note.empty()))
    return unchecked(std::move(part), gap,
                     "[database] does not say which region has the primary, and how it fails over");
  add_copies(places, application, part);
  part.needs = quorum::majority_of(part.members);
  if (part.needs < part.members) return part;
  std::vector<SpotIndex> zones;
  for (const model::PlaceIndex place : places)
    for (const model::PlaceIndex zone : zones_in(cluster.topology, place))
      if (zone != place) zones.push_back(add_spot(zone, false, application));
  if (zones.empty()) return part;
  part.unsure = application.sets.push_back(std::move(zones));
  part.note = "[database] does not say in which zones it runs";
  return part;
}

Part storage_part(const model::Cluster& cluster, Application& application) {
  Part part = new_part("storage", Kind::storage);
  if (!cluster.storage && cluster.written.storage)
    return unchecked(std::move(part), Gap::absent, "[storage] has no driver");
  if (!cluster.storage)
    return unchecked(std::move(part), Gap::absent,
                     cluster.live ? "a dump shows no storage outside the Swarm" : "the spec has no [storage]");
  const catalogue::StorageDriver* driver = catalogue::find_storage_driver(cluster.storage->driver);
  if (driver != nullptr && driver->local)
    return unchecked(std::move(part), Gap::absent, "the files are in volumes, which are judged with their services");
  if (driver != nullptr && driver->region_free) return out_of_reach(std::move(part), driver->company);
  const std::vector<model::PlaceIndex> places = places_named(cluster.topology, cluster.storage->regions);
  if (places.empty())
    return unchecked(std::move(part), Gap::place, without_places("storage", cluster.storage->regions));
  add_copies(places, application, part);
  part.note = places.size() == 1 ? "the bucket survives the loss of a zone of its region"
                                 : "each region of [storage] has a full copy that the application can use";
  return part;
}

}  // namespace planner::application
