#include "planner/input/stackfile/contradicting_values.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <optional>

#include "planner/base/catalogue/database_engines.hpp"
#include "planner/base/docker/read_value.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/input/stackfile/appwrite_database.hpp"
#include "planner/input/stackfile/appwrite_services.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::stackfile {
namespace {

/// Returns the service as it would be if it only passed its variables on. Each known value is then one of the spec.
model::Service with_values_of_spec(const model::Cluster& cluster, model::Service service) {
  for (model::Pair& each : service.env)
    if (each.value.is_given()) each.value = docker::read_text("${OWN}");
  add_appwrite_environment(cluster, service);
  return service;
}

bool means_the_same(const model::Cluster& cluster, std::string_view name, std::string_view own, std::string_view said) {
  if (name.ends_with("_REGION") && cluster.storage->driver == "r2") return true;  // It does not locate the bucket.
  if (name.ends_with("_DEVICE") || name.ends_with("_HOST")) return text::same_word(own, said);
  if (!name.ends_with("_ENDPOINT")) return own == said;
  return own.substr(0, own.find_last_not_of('/') + 1) == said.substr(0, said.find_last_not_of('/') + 1);
}

/// A spec without a port contradicts only the usual port of another engine.
std::optional<std::string> right_port(const model::Database& database, const std::string& own) {
  const std::string usual = fmt::to_string(catalogue::find_database_engine(database.engine)->port);
  const auto has_it = [&](const catalogue::DatabaseEngine& engine) { return fmt::to_string(engine.port) == own; };
  if (own == usual || std::ranges::none_of(catalogue::database_engines(), has_it)) return std::nullopt;
  return usual;
}

/// Returns the value with which a variable agrees with the spec, or nullopt if it does so now. `said` is the value that
/// the spec gives it, which is null if the spec removes it.
std::optional<std::string> right_value(const model::Cluster& cluster, const model::Service& service,
                                       const model::Pair& own, const model::Text* said) {
  if (said == nullptr) return own.value->empty() ? std::nullopt : std::optional(std::string());
  if (said->how() == model::Given::fixed)
    return means_the_same(cluster, *own.name, *own.value, **said) ? std::nullopt : std::optional(**said);

  // The spec gives only a part of these values.
  if (own.name == "_APP_DB_PORT" && cluster.database) return right_port(*cluster.database, *own.value);
  const auto is_its_host = [&](const model::Service& other) {
    return other.stack == service.stack && own.value == other.key() && is_bundled_beside_managed(cluster, other);
  };
  if (own.name == "_APP_DB_HOST" && std::ranges::any_of(cluster.services, is_its_host)) return "YOUR_DATABASE_HOST";
  if (own.name != "OPR_EXECUTOR_CONNECTION_STORAGE" || !cluster.storage || is_executor_before(service, 13))
    return std::nullopt;
  const std::string& bucket = cluster.storage->bucket;
  if (docker::holds_variable(bucket) || own.value->find(bucket) != std::string::npos) return std::nullopt;
  return "";  // The spec replaces an empty value.
}

void add_values_of(const model::Cluster& cluster, const model::Service& service,
                   std::vector<ContradictingValue>& found) {
  const model::Service of_spec = with_values_of_spec(cluster, service);
  model::Service converted = service;  // The spec replaces some values, such as the default of a variable.
  for (model::Pair& each : converted.env) each.value.open.reset();  // It must not replace one that the user has set.
  if (!service.as_written) add_appwrite_environment(cluster, converted);
  for (const model::Pair& each : converted.env) {
    const model::Text* own = variable_of(service, *each.name);
    if (own == nullptr || !*own || each.value != **own) continue;
    if (std::optional<std::string> right = right_value(cluster, service, each, variable_of(of_spec, *each.name)))
      found.push_back({&service, *each.name, *own, std::move(*right)});
  }
}

}  // namespace

std::vector<ContradictingValue> contradicting_values(const model::Cluster& cluster) {
  std::vector<ContradictingValue> found;
  if (!cluster.storage && !cluster.database) return found;
  for (const model::Service& service : cluster.services)
    if (reads_appwrite_database(service) || is_executor(service) || is_orchestrator(service))
      add_values_of(cluster, service, found);
  return found;
}

}  // namespace planner::stackfile
