// Each of these was seen with the code of Appwrite 1.9.6; docs/evidence.md says how.
#include "planner/input/stackfile/appwrite_pitfalls.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/appwrite_services.hpp"

namespace planner::stackfile {
namespace {

/// Returns the program of Appwrite's image that the service runs, such as "realtime". It is empty for the API.
std::string program_of(const model::Service& service) {
  const std::vector<model::Text>& words = service.entrypoint.empty() ? service.command : service.entrypoint;
  const bool is_api = std::ranges::any_of(words, [](const model::Text& word) { return word->ends_with("app/http.php"); });
  return words.empty() || is_api ? "" : *words.front();
}

bool lacks_variable(const model::Service& service, std::string_view name) {
  return std::ranges::none_of(service.env, [&](const model::Pair& each) { return each.name == name; });
}

bool has_bucket_in_path(const model::Storage& storage) {
  return !storage.endpoint.empty() && !storage.has_bucket_in_host() &&
         storage.endpoint.find("//" + storage.bucket + ".") == std::string::npos;
}

}  // namespace

std::vector<std::string> appwrite_pitfalls(const model::Cluster& cluster) {
  bool any = false, has_job = false, has_several_apis = false, refuses_files = false, deletes_nothing = false;
  std::vector<std::string> unwatched;
  for (std::size_t i = 0; i < cluster.services.size(); ++i) {
    const model::Service& service = cluster.services[i];
    if (!is_appwrite(service)) continue;
    any = true;
    const std::string program = program_of(service);
    if (i < cluster.roles.size() && cluster.roles[i].optional == model::Optional::job) {
      has_job = true;
    } else if (program.empty()) {
      has_several_apis |= service.is_global() || service.count() > 1 || cluster.control == model::Control::decentralized;
      refuses_files |= lacks_variable(service, "_APP_STORAGE_LIMIT");
    } else if ((program == "realtime" || program.starts_with("worker-")) && !service.healthcheck) {
      unwatched.push_back(service.name);
    }
    deletes_nothing |= program == "worker-deletes" && lacks_variable(service, "_APP_EMAIL_CERTIFICATES") &&
                       lacks_variable(service, "_APP_SYSTEM_SECURITY_EMAIL_ADDRESS");
  }
  std::vector<std::string> pitfalls;
  if (has_several_apis && !has_job)
    pitfalls.emplace_back(
        "API servers that start together on an empty database destroy each other's tables. Start a single one first, "
        "or create the tables with a job, as `examples/appwrite` does.");
  if (refuses_files)
    pitfalls.emplace_back("Without `_APP_STORAGE_LIMIT`, it refuses every file. Its installer sets 30000000.");
  if (deletes_nothing)
    pitfalls.emplace_back("Without `_APP_EMAIL_CERTIFICATES`, its deletes worker fails every job. Set an e-mail address.");
  if (any && cluster.storage && has_bucket_in_path(*cluster.storage))
    pitfalls.emplace_back(
        "With this `endpoint`, it leaves the files of deleted buckets and projects in the object store. For a new "
        "installation, put `{bucket}` into the host name, as in `https://{bucket}.example`. Do not change it once "
        "Appwrite has stored files, because it would no longer find them.");
  if (!unwatched.empty())
    pitfalls.push_back(fmt::format(
        "After a failover of Redis or the database, {} may keep running without doing any work. Add the health check "
        "of `examples/appwrite`, which restarts such a service.",
        (unwatched.size() > 3 ? text::folded(unwatched, 2) : text::enumerate(unwatched))));
  return pitfalls;
}

}  // namespace planner::stackfile
