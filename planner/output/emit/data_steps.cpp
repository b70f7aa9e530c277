// Writes the steps of NEXT.md that create what the services need outside the stack: secrets, a database and a bucket.
#include <algorithm>

#include "embedded/data.md.hpp"
#include "planner/base/catalogue/database_engines.hpp"
#include "planner/base/catalogue/storage_drivers.hpp"
#include "planner/base/text/visible_text.hpp"
#include "planner/input/stackfile/appwrite_pitfalls.hpp"
#include "planner/input/stackfile/appwrite_services.hpp"
#include "planner/output/deployment/service_files.hpp"
#include "planner/output/emit/next_steps.hpp"

namespace planner::emit {
namespace {

namespace data_md = embedded::data_md;

Markdown advice_for_clients(const model::Cluster& cluster) {
  if (std::ranges::none_of(cluster.services, stackfile::reads_appwrite_database)) return data_md::own_clients;
  if (cluster.database->engine != "postgresql") return data_md::appwrite_client;
  return fill_in(data_md::appwrite_extensions) + " " + data_md::appwrite_client;
}

void add_database_step(Guide& guide, const model::Cluster& cluster) {
  const model::Database& database = *cluster.database;
  const Markdown host =
      database.host.empty() ? Markdown() : fill_in(data_md::database_host, "host"_is(markdown_code(database.host)));
  const Markdown user =
      database.user.empty() ? data_md::any_user : fill_in(data_md::named_user, "user"_is(markdown_code(database.user)));
  guide.add_step(data_md::database, "product"_is(catalogue::find_database_engine(database.engine)->product),
                 "host"_is(host), "user"_is(user),
                 "failover"_is(database.failover == model::Failover::automatic ? data_md::failover : Markdown()),
                 "clients"_is(advice_for_clients(cluster)));
}

/// Returns an empty text if the spec needs no bucket.
Markdown bucket_to_create(const model::Cluster& cluster) {
  const catalogue::StorageDriver* driver =
      cluster.storage ? catalogue::find_storage_driver(cluster.storage->driver) : nullptr;
  if (driver == nullptr || driver->local) return "";
  const std::string& name = cluster.storage->bucket;
  const Markdown bucket =
      name.empty() ? data_md::any_bucket : fill_in(data_md::named_bucket, "bucket"_is(markdown_code(name)));
  return fill_in(data_md::storage, "bucket"_is(bucket), "company"_is(driver->company));
}

}  // namespace

void add_secrets_step(Guide& guide, const rules::Facts& facts) {
  Shell commands;
  for (const std::string_view kind : {"secret", "config"})
    for (const std::string& name : deployment::objects_to_create(facts, kind))
      commands += Shell("docker {} create {} FILE\n", kind, text::visible_text(name));
  if (!commands.empty()) guide.add_step(data_md::secrets, "commands"_is(markdown_commands(commands, 1)));
}

void add_data_step(Guide& guide, const model::Cluster& cluster) {
  const Markdown bucket = bucket_to_create(cluster);
  if (!cluster.database && bucket.empty()) {
    // The services of a Swarm may be a database and storage themselves.
    if (cluster.control == model::Control::decentralized || needs_app_image(cluster))
      guide.add_step(data_md::unplanned);
    return;
  }
  if (cluster.database) {
    add_database_step(guide, cluster);
    if (!bucket.empty()) guide.add(data_md::storage_after_database, "storage"_is(bucket));
  } else {
    guide.add_step(data_md::storage_alone, "storage"_is(bucket));
  }
  Markdown limits;
  for (const std::string& pitfall : stackfile::appwrite_pitfalls(cluster))
    limits += fill_in(data_md::appwrite_limit, "limit"_is(markdown_sentence(pitfall)));
  if (!limits.empty()) guide.add(data_md::appwrite_limits, "limits"_is(limits));
}

}  // namespace planner::emit
