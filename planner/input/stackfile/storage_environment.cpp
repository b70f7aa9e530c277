// One variable, _APP_STORAGE_DEVICE, selects the driver for all three uses. Each driver has its own variables for key,
// secret, region and bucket (appwrite/appwrite app/config/variables.php). The executor reads the same settings as
// OPR_EXECUTOR_STORAGE_… (open-runtimes/executor src/Executor/StorageFactory.php).
//
// The executor also accepts one URL for everything, OPR_EXECUTOR_CONNECTION_STORAGE, which takes precedence unless
// empty. We do not use it: a secret with / + or @ changes the URL; a URL requires a host, which then replaces Amazon's
// own; and an endpoint with https:// does not fit into it.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/catalogue/storage_drivers.hpp"
#include "planner/base/docker/read_value.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::stackfile {
namespace {

using Variable = std::pair<std::string, std::string>;

constexpr std::string_view kAppwrite = "_APP_STORAGE_";
constexpr std::string_view kExecutor = "OPR_EXECUTOR_STORAGE_";

bool holds_variable(const model::Service& service, std::string_view prefix) {
  return std::ranges::any_of(
      service.env, [&](const model::Pair& each) { return each.value.is_given() && each.name->starts_with(prefix); });
}

bool is_appwrite(const model::Service& service) {
  return service.image->find("appwrite/appwrite") != std::string::npos || holds_variable(service, kAppwrite);
}

bool is_executor(const model::Service& service) {
  return service.image->find("openruntimes/executor") != std::string::npos || holds_variable(service, "OPR_EXECUTOR_");
}

/// Returns `${NAME:-default}` if there is a default. Otherwise docker refuses to deploy while the variable is unset.
std::string deploy_variable(std::string_view name, std::string_view otherwise = {}) {
  return otherwise.empty() ? fmt::format("${{{}:?set it before you deploy}}", name)
                           : fmt::format("${{{}:-{}}}", name, otherwise);
}

/// `prefix`: of the variables' names. Values that the spec lacks come from Appwrite's own variables at deploy time.
std::vector<Variable> variables_of(const model::Storage& storage, const catalogue::StorageDriver& driver,
                                   std::string_view prefix) {
  std::vector<Variable> variables{{fmt::format("{}DEVICE", prefix), std::string(driver.device)}};
  if (driver.local) return variables;
  const auto add = [&](std::string_view key, const std::string& said, std::string_view otherwise = {}) {
    const std::string name = fmt::format("{}_{}", driver.variables, key);
    variables.emplace_back(fmt::format("{}{}", prefix, name),
                           said.empty() ? deploy_variable(fmt::format("{}{}", kAppwrite, name), otherwise) : said);
  };
  add("ACCESS_KEY", "");
  add("SECRET", "");
  add("REGION", storage.regions.empty() ? "" : storage.regions.front(), driver.default_region);
  add("BUCKET", storage.bucket);
  if (!storage.endpoint.empty()) add("ENDPOINT", storage.endpoint);
  return variables;
}

/// Returns whether the value is $NAME or ${NAME}: such a value sets nothing.
bool hands_on(const model::Text& text) {
  std::string_view value = text.written;
  if (!text.has_variable() || value.size() < 2 || value.front() != '$') return false;
  value.remove_prefix(1);
  if (value.front() == '{' && value.back() == '}') value = value.substr(1, value.size() - 2);
  return !value.empty() && std::ranges::all_of(value, [](char c) {
    return c == '_' || (c >= '0' && c <= '9') || (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z');
  });
}

/// Adds the variables that the service does not set. Returns the names of those that it sets to another value.
std::vector<std::string> add_missing(model::Service& service, const std::vector<Variable>& variables) {
  std::vector<std::string> kept;
  std::vector<model::Pair>& own = service.env;
  for (const auto& [name, value] : variables) {
    const auto sets_it = [&, &name = name](const model::Pair& each) {
      return each.name == name && each.value.is_given();
    };
    std::erase_if(own, [&](const model::Pair& each) { return sets_it(each) && hands_on(each.value); });
    const auto set = std::ranges::find_if(own, sets_it);
    if (set == own.end())
      own.push_back({name, docker::read_text(value)});
    else if (docker::written_text(set->value) != value)
      kept.push_back(name);
  }
  return kept;
}

}  // namespace

void add_storage_environment(const model::Cluster& cluster, Stack& stack) {
  if (!cluster.storage) return;
  const catalogue::StorageDriver& driver = *catalogue::find_storage_driver(cluster.storage->driver);
  for (model::Service& service : stack.services) {
    std::vector<std::string> kept;
    if (is_executor(service))
      kept = add_missing(service, variables_of(*cluster.storage, driver, kExecutor));
    else if (is_appwrite(service))
      kept = add_missing(service, variables_of(*cluster.storage, driver, kAppwrite));
    if (!kept.empty())
      stack.notes.push_back(
          fmt::format("{} sets {} itself, which goes before [storage]: all of Appwrite's services "
                      "have to agree on it.",
                      service.name, fmt::join(kept, ", ")));
  }
}

}  // namespace planner::stackfile
