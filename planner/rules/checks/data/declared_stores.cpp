// The database and the storage that a spec declares.
#include <fmt/format.h>

#include <algorithm>

#include "planner/analysis/application/store_parts.hpp"
#include "planner/base/catalogue/database_engines.hpp"
#include "planner/base/catalogue/storage_drivers.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/appwrite_database.hpp"
#include "planner/input/stackfile/appwrite_services.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/harmful_setting.hpp"
#include "planner/rules/wording/sites.hpp"

namespace planner::rules::appwrite_database_unsupported {

std::vector<text::Finding> check(const Facts& facts) {
  std::string uncertainty = stackfile::appwrite_database_problem(facts.cluster);
  if (uncertainty.empty()) return {};
  const model::Database& database = *facts.cluster.database;
  return {{.severity = text::Severity::warning,
           .message = std::move(uncertainty),
           .where = database.where,
           .help = "use engine = \"mariadb\", or from Appwrite 1.9.0 on \"mongodb\" or \"postgresql\" with the "
                   "extensions postgis, vector and pg_trgm",
           .bearing = {.things = {std::string(catalogue::find_database_engine(database.engine)->product)}}}};
}

}  // namespace planner::rules::appwrite_database_unsupported

namespace planner::rules::database_not_region_free {
namespace {

/// Appwrite is not known to work with any of them.
std::string alternatives(const model::Cluster& cluster) {
  if (std::ranges::any_of(cluster.services, stackfile::is_appwrite)) return "";
  std::vector<std::string> names;
  for (const catalogue::DatabaseEngine& engine : catalogue::database_engines())
    if (engine.region_free) names.emplace_back(engine.name);
  return ". Or use a region-free database: " + text::enumerate(names);
}

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  const std::optional<model::Database>& database = facts.cluster.database;
  if (!database) return {};
  const catalogue::DatabaseEngine& engine = *catalogue::find_database_engine(database->engine);
  const std::optional<InOneRegion> data = in_one_region(facts.cluster, database->regions);
  if (engine.region_free || !data) return {};
  return {
      {.severity = text::Severity::warning,
       .message = {fmt::format("{} lies in one region{}, the plan has {}", engine.product, data->region, data->regions),
                   fmt::format(
                       "{} ask it from afar, and when that region is down all of them are without their records",
                       data->nodes)},
       .where = database->where,
       .help = "give it a standby in another region, name both in database.regions, and set database.failover" +
               alternatives(facts.cluster)}};
}

}  // namespace planner::rules::database_not_region_free

namespace planner::rules::database_on_one_host {

std::vector<text::Finding> check(const Facts& facts) {
  const std::optional<model::Database>& database = facts.cluster.database;
  if (!database || database->hosting != model::Hosting::self || database->regions.size() > 1) return {};
  if (database->failover == model::Failover::automatic) return {};
  const TaskNodes nodes = task_nodes(facts.cluster);
  if (nodes.count < 2) return {};
  const catalogue::DatabaseEngine& engine = *catalogue::find_database_engine(database->engine);
  return {{.severity = text::Severity::warning,
           .message = {fmt::format("all services ask one {}{} that you run yourselves", engine.product,
                                   database->host.empty() ? "" : fmt::format(", {},", database->host)),
                       fmt::format("when it is down, so is what runs on {}",
                                   text::counted(nodes.count, model::name_of(nodes.role)))},
           .where = database->where,
           .help = "a managed one, or a cluster of it behind one address with what fails over; if that is what the "
                   "address is, name its locations in `regions` and set failover = \"automatic\""}};
}

}  // namespace planner::rules::database_on_one_host

namespace planner::rules::storage_local_on_several_nodes {

std::vector<text::Finding> check(const Facts& facts) {
  const std::optional<model::Storage>& storage = facts.cluster.storage;
  if (!storage) return {};
  const TaskNodes nodes = task_nodes(facts.cluster);
  const std::vector<std::string> local = application::local_uses_of(*storage);
  if (local.empty() || nodes.count < 2 || application::keeps_files_in_volumes(facts.cluster, facts.stack)) return {};
  return {{.severity = text::Severity::error,
           .message = {fmt::format("{} are kept on the disk of whichever of {} a task runs on", text::enumerate(local),
                                   text::counted(nodes.count, model::name_of(nodes.role))),
                       "what is written on one is not found on the others, and is lost with it"},
           .where = catalogue::find_storage_driver(storage->driver)->local ? storage->where : storage->uses_where,
           .help = catalogue::find_storage_driver(storage->driver)->local
                       ? "a driver that every node reaches, such as s3 or r2"
                       : fmt::format("keep them with {} too: leave storage.uses out, or name all of files, builds, "
                                     "deployments",
                                     storage->driver),
           .settings = new_services_of(facts.cluster)}};
}

}  // namespace planner::rules::storage_local_on_several_nodes

namespace planner::rules::storage_not_region_free {
namespace {

std::string alternatives() {
  std::vector<std::string> names;
  for (const catalogue::StorageDriver& driver : catalogue::storage_drivers())
    if (driver.region_free)
      names.push_back(
          fmt::format("{}{}", driver.name, driver.free_egress ? " (reading it from elsewhere is free)" : ""));
  return text::enumerate(names);
}

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  const std::optional<model::Storage>& storage = facts.cluster.storage;
  if (!storage) return {};
  const catalogue::StorageDriver& driver = *catalogue::find_storage_driver(storage->driver);
  const std::optional<InOneRegion> data = in_one_region(facts.cluster, storage->regions);
  if (driver.region_free || driver.local || !data) return {};
  return {{.severity = text::Severity::warning,
           .message =
               {fmt::format("a bucket of {} lies in one region{}, the plan has {}", driver.company, data->region,
                            data->regions),
                fmt::format(
                    "{} read and write it from afar, and when that region is down all of them are without their files",
                    data->nodes)},
           .where = storage->where,
           .help = fmt::format("use a region-free driver: {}. Or keep copies in several regions and say so: "
                               "storage.regions = [\"…\", \"…\"]",
                               alternatives())}};
}

}  // namespace planner::rules::storage_not_region_free
