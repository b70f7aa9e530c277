// Source: appwrite/appwrite 1.9.6, app/init/registers.php and .github/workflows/ci.yml; utopia-php/database 6.0.0,
// src/Database/Adapter.
#include "planner/input/stackfile/appwrite_database.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "planner/base/catalogue/database_engines.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/input/stackfile/appwrite_services.hpp"
#include "planner/input/stackfile/contradicting_values.hpp"

namespace planner::stackfile {
namespace {

constexpr int kFirstMinorWithAdapters = 9;

bool knows_only_mariadb(const model::Service& service) { return is_appwrite_before(service, kFirstMinorWithAdapters); }

}  // namespace

std::string appwrite_database_problem(const model::Cluster& cluster) {
  if (!cluster.database || std::ranges::none_of(cluster.services, is_appwrite)) return "";
  const catalogue::DatabaseEngine& engine = *catalogue::find_database_engine(cluster.database->engine);
  if (!engine.since.empty() && std::ranges::any_of(cluster.services, knows_only_mariadb))
    return fmt::format("Appwrite has no adapter for {} before release {}, but only one for MariaDB", engine.product,
                       engine.since);
  return std::string(engine.appwrite_doubt);
}

bool is_bundled_beside_managed(const model::Cluster& cluster, const model::Service& service) {
  return cluster.database && cluster.database->hosting == model::Hosting::managed &&
         text::is_listed(service.key(), " mariadb mongodb postgresql ");
}

bool is_needless_bundled_database(const model::Cluster& cluster, const model::Service& service) {
  if (!is_bundled_beside_managed(cluster, service)) return false;
  const auto keeps_using_it = [&](const model::Service& other) {
    if (other.stack != service.stack || &other == &service) return false;
    if (!reads_appwrite_database(other))
      return std::ranges::any_of(other.env, [&](const model::Pair& each) {
        return each.name->ends_with("HOST") && !each.name->starts_with("_APP_") && each.value == service.key();
      });
    const model::Text* host = variable_of(other, "_APP_DB_HOST");
    return host != nullptr && **host == service.key() && (other.as_written || !host->has_variable());
  };
  const auto is_its_appwrite = [&](const model::Service& other) {
    return other.stack == service.stack && is_appwrite(other);
  };
  return std::ranges::any_of(cluster.services, is_its_appwrite) &&
         std::ranges::none_of(cluster.services, keeps_using_it) &&
         std::ranges::none_of(contradicting_values(cluster), &ContradictingValue::is_of_database);
}

}  // namespace planner::stackfile
