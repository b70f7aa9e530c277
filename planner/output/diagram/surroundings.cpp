// The way of a request through a highly available application: users, GeoDNS, load balancers, the Swarm, and behind it
// what is independent of regions.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/catalogue/database_engines.hpp"
#include "planner/base/catalogue/storage_drivers.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/output/diagram/diagram.hpp"

namespace planner::diagram {
namespace {

constexpr std::size_t kStationNames = 2;

std::string details(const std::string& first, bool region_free, const std::vector<std::string>& regions) {
  std::string words = first;
  if (region_free) words += ", region-free";
  if (!regions.empty()) words += " in " + text::folded(regions, kStationNames);
  return words;
}

Station database_of(const model::Database& database) {
  const catalogue::DatabaseEngine* engine = catalogue::find_database_engine(database.engine);
  std::string words(engine == nullptr ? std::string_view(database.engine) : engine->product);
  if (database.hosting == model::Hosting::managed) words += ", managed";
  words = details(words, engine != nullptr && engine->region_free, database.regions);
  if (database.failover != model::Failover::unknown)
    words += database.failover == model::Failover::automatic ? ", automatic failover" : ", manual failover";
  return {"Database", words};
}

Station storage_of(const model::Storage& storage) {
  const catalogue::StorageDriver* driver = catalogue::find_storage_driver(storage.driver);
  std::string words(driver == nullptr ? std::string_view(storage.driver) : driver->company);
  if (!storage.bucket.empty()) words += ", bucket " + storage.bucket;
  return {"Storage", details(words, driver != nullptr && driver->region_free, storage.regions)};
}

}  // namespace

Surroundings surroundings_of(const model::Cluster& cluster) {
  Surroundings found;
  if (cluster.dns)
    found.before = {
        {"Users", ""},
        {"GeoDNS", fmt::format("{}, TTL {} s", text::folded(cluster.dns->names, kStationNames), cluster.dns->ttl)}};
  if (cluster.database) found.behind.push_back(database_of(*cluster.database));
  if (cluster.storage) found.behind.push_back(storage_of(*cluster.storage));
  return found;
}

bool only_edges(const model::Topology& topology, model::PlaceIndex index) {
  const model::Place& place = topology.places[index];
  if (place.level != model::Level::group) return place.edge;
  return std::ranges::all_of(place.children, [&](model::PlaceIndex region) { return topology.places[region].edge; });
}

}  // namespace planner::diagram
