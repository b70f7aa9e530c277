// Prints what must exist before the services start.
#include "planner/output/emit/data_steps.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "planner/base/catalogue/database_engines.hpp"
#include "planner/base/catalogue/storage_drivers.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/yaml/print_yaml.hpp"
#include "planner/input/stackfile/appwrite_pitfalls.hpp"
#include "planner/input/stackfile/appwrite_services.hpp"
#include "planner/output/deployment/service_files.hpp"
#include "planner/output/languages/markdown_text.hpp"

namespace planner::emit {
namespace {

Markdown database_words(const model::Cluster& cluster) {
  const model::Database& database = *cluster.database;
  Markdown text("Create the database in {}", catalogue::find_database_engine(database.engine)->product);
  if (!database.host.empty()) text += Markdown(" at {}", markdown_code(database.host));
  text += database.user.empty() ? Markdown(", and a user for it.")
                                : Markdown(", and the user {} for it.", markdown_code(database.user));
  if (database.failover == model::Failover::automatic)
    text += " Turn on its automatic failover, because the report counts on it.";
  if (std::ranges::none_of(cluster.services, stackfile::reads_appwrite_database))
    return text + " Give its address and the password to your services, because the plan does not.";
  if (database.engine == "postgresql")
    text += " Create the extensions `postgis`, `vector` and `pg_trgm` in it, unless that user may do so.";
  return text +
         " Appwrite gets it as `_APP_DB_…`, and puts the password into a URL as it is: use only letters and digits.";
}

Markdown names_as_code(const std::vector<std::string>& names) {
  std::vector<Markdown> codes;
  codes.reserve(names.size());
  for (const std::string& name : names) codes.push_back(markdown_code(name));
  return Markdown::join(codes, ", ", " and ");
}

}  // namespace

Markdown data_step(const model::Cluster& cluster, int number) {
  const catalogue::StorageDriver* driver =
      cluster.storage ? catalogue::find_storage_driver(cluster.storage->driver) : nullptr;
  const bool bucket = driver != nullptr && !driver->local;
  if (!cluster.database && !bucket) return "";
  Markdown text("{}. ", number);
  if (cluster.database) text += database_words(cluster);
  if (cluster.database && bucket) text += "\n\n   ";
  if (bucket)
    text += Markdown(
        "Create {} in {}, and an access key that may read and write it.",
        cluster.storage->bucket.empty() ? Markdown("a bucket") : "the bucket " + markdown_code(cluster.storage->bucket),
        driver->company);
  const std::vector<std::string> pitfalls = stackfile::appwrite_pitfalls(cluster);
  if (!pitfalls.empty()) text += "\n\n   Before the first deploy, mind these limits of Appwrite:\n";
  for (const std::string& pitfall : pitfalls) text += "\n   - " + markdown_sentence(pitfall);
  return text + "\n\n";
}

Markdown unplanned_data_step(int number) {
  return Markdown(
      "{}. Set up your database and file storage, which are not part of this plan and must survive the same losses. "
      "To include them in the report, add `[database]` and `[storage]` to the spec.\n\n",
      number);
}

Markdown host_variables_note(const rules::Facts& facts) {
  const model::Cluster& cluster = facts.cluster;
  if (std::ranges::all_of(cluster.services, &model::Service::placeholder)) return "";
  const yaml::YamlValue tree = deployment::compose_tree(facts);
  const std::vector<std::string> unset = docker::variables_without_default(yaml::print_yaml(tree));
  Markdown text;
  if (!cluster.dot_env.names.empty())
    text += Markdown("\n   First copy {} next to `compose.yml`, which takes {} from it.\n",
                     markdown_code(cluster.dot_env.file), names_as_code(cluster.dot_env.names));
  if (!unset.empty())
    text += Markdown(
        "\n   Set {} in an env file of the spec, and plan again. A variable that no port uses may instead be in `.env` "
        "next to `compose.yml`, which every host gets.\n",
        names_as_code(unset));
  std::set<std::string> profiles;
  for (const yaml::YamlField& service : tree.get("services")->entries)
    if (const yaml::YamlValue* own = service.value.get("profiles")) profiles.insert(own->items.front().text);
  if (!profiles.empty())
    text += Markdown(
        "\n   Services with a profile ({}) do not start by themselves. `./services.sh --profile NAME HOST` starts them "
        "on one host.\n",
        names_as_code({profiles.begin(), profiles.end()}));
  return text;
}

}  // namespace planner::emit
