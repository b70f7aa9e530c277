// These come from running the code of Appwrite 1.9.6.
#include "planner/input/stackfile/appwrite_pitfalls.hpp"

#include <algorithm>

#include "planner/base/catalogue/storage_drivers.hpp"
#include "planner/input/stackfile/appwrite_services.hpp"
#include "planner/input/stackfile/update_policy.hpp"

namespace planner::stackfile {
namespace {

/// Earlier releases lack some of the variables.
constexpr int kFirstCheckedMinor = 7;

/// Returns the program of Appwrite's image that the service runs, such as "realtime". It is empty for the API.
std::string program_of(const model::Service& service) {
  const std::vector<model::Text>& words = service.entrypoint.empty() ? service.command : service.entrypoint;
  const auto starts_api = [](const model::Text& word) { return word->ends_with("app/http.php"); };
  return words.empty() || std::ranges::any_of(words, starts_api) ? "" : *words.front();
}

bool lacks_value(const model::Service& service, std::string_view name) {
  const model::Text* value = variable_of(service, name);
  return value == nullptr || (!value->has_variable() && !value->withheld && (*value)->empty());
}

/// Appwrite's own `migrate` creates no missing table.
bool may_create_tables(const model::Cluster& cluster, const model::Service& service) {
  const auto waits = [&](const model::Service& other) {
    return std::ranges::any_of(other.awaited, [&](const model::Text& name) { return *name == service.name; });
  };
  return program_of(service) != "migrate" &&
         (model::is_run_once(service) || std::ranges::any_of(cluster.services, waits));
}

bool has_several_apis(const model::Cluster& cluster, const model::Service& service) {
  return program_of(service).empty() &&
         (service.is_global() || service.count() > 1 || cluster.control == model::Control::decentralized);
}

bool has_bucket_in_path(const model::Storage& storage) {
  return catalogue::find_storage_driver(storage.driver)->needs_endpoint && !storage.has_bucket_in_host() &&
         storage.endpoint.find("//" + storage.bucket + ".") == std::string::npos;
}

}  // namespace

std::vector<std::string> appwrite_pitfalls(const model::Cluster& cluster) {
  std::vector<const model::Service*> services;
  for (const model::Service& service : cluster.services)
    if (is_appwrite(service) && !is_appwrite_before(service, kFirstCheckedMinor)) services.push_back(&service);
  const auto any = [&](const auto& test) {
    return std::ranges::any_of(services, [&](const model::Service* each) { return test(*each); });
  };
  std::vector<std::string> pitfalls;
  if (any([&](const auto& each) { return has_several_apis(cluster, each); }) &&
      !any([&](const auto& each) { return may_create_tables(cluster, each); }))
    pitfalls.emplace_back(
        "API servers that start together on an empty database destroy each other's tables. Start a single one first, "
        "or create the tables with a job, as `examples/appwrite` does.");
  if (any([](const auto& each) { return program_of(each).empty() && lacks_value(each, "_APP_STORAGE_LIMIT"); }))
    pitfalls.emplace_back(
        "Without a value for `_APP_STORAGE_LIMIT`, it refuses every file. Its installer sets 30000000.");
  if (any([](const auto& each) {
        return program_of(each) == "worker-deletes" && lacks_value(each, "_APP_EMAIL_CERTIFICATES") &&
               lacks_value(each, "_APP_SYSTEM_SECURITY_EMAIL_ADDRESS");
      }))
    pitfalls.emplace_back(
        "Without an e-mail address in `_APP_EMAIL_CERTIFICATES`, its deletes worker fails every job.");
  // The orchestrator of Appwrite 2 was not run with this form.
  if (cluster.storage && !services.empty() && has_bucket_in_path(*cluster.storage) &&
      std::ranges::none_of(cluster.services, is_orchestrator))
    pitfalls.emplace_back(
        "With this `endpoint`, it leaves the files of deleted buckets and projects in the object store. For a new "
        "installation, put `{bucket}` into the host name, as in `https://{bucket}.example`. Do not change it once "
        "Appwrite has stored files, because it would no longer find them.");
  if (any([](const auto& each) {
        return (program_of(each) == "realtime" || program_of(each).starts_with("worker-")) && !has_health_check(each);
      }))
    pitfalls.emplace_back(
        "After a failover of Redis or the database, realtime and the workers may keep running without doing any work. "
        "`examples/appwrite` has a health check that restarts them, with the settings that it needs.");
  return pitfalls;
}

}  // namespace planner::stackfile
