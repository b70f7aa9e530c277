// Records in one region of a plan that has several.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/catalogue/database_engines.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/appwrite_services.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/wording/sites.hpp"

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

}  // namespace

extern const RulePage page;  // database_not_region_free.md

extern const Rule rule{
    .name = "database-not-region-free",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::database_not_region_free
