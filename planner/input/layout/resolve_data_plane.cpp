// [storage] and [database]: names from the catalogue, and the keys that each driver requires.
#include <fmt/format.h>

#include "planner/base/catalogue/database_engines.hpp"
#include "planner/base/catalogue/storage_drivers.hpp"
#include "planner/input/layout/resolve.hpp"

namespace planner::layout {
namespace {

/// Appwrite reads an endpoint only for S3 itself, and sends no request below its path.
void check_bucket_mark(Decoder& decoder, const catalogue::StorageDriver& driver, const Located<std::string>& endpoint) {
  std::string url = endpoint.value;
  const std::size_t scheme = url.find("://"), mark = url.find(model::Storage::kBucketMark);
  if (mark < url.find('/', scheme == std::string::npos ? 0 : scheme + 3)) url.erase(mark, 1);
  const std::size_t brace = url.find('{');
  if (brace != std::string::npos && (brace == 0 || url[brace - 1] != '$'))
    decoder.error("invalid-value", endpoint.where,
                  "storage.endpoint may have {bucket} only once, in its host name, and no other word in braces",
                  "endpoint = \"https://{bucket}.s3.example\"");
  else if (mark != std::string::npos && !driver.needs_endpoint)
    decoder.error("invalid-value", endpoint.where,
                  fmt::format("storage.driver {} builds its own address, so {{bucket}} has no effect", driver.name),
                  "remove the endpoint, or use driver = \"s3-compatible\"");
}

void resolve_storage(Resolver& resolver, const StorageSpec& spec) {
  const catalogue::StorageDriver* driver = spec.driver ? catalogue::find_storage_driver(spec.driver->value) : nullptr;
  if (driver == nullptr) return;  // not given, or already reported
  if (driver->name == "s3" && spec.endpoint) driver = catalogue::find_storage_driver("s3-compatible");
  model::Storage storage{std::string(driver->name), text_of(spec.bucket), text_of(spec.endpoint),
                         values_of(spec.regions),   values_of(spec.uses), spec.driver->where,
                         spec.driver->where};
  if (driver->needs_endpoint && storage.endpoint.empty())
    resolver.decoder.error("missing-key", spec.driver->where,
                           fmt::format("storage.driver {} is reached at an address of your own, and storage.endpoint "
                                       "is missing",
                                       driver->name),
                           driver->name == "r2" ? "endpoint = \"ACCOUNT_ID.r2.cloudflarestorage.com\""
                                                : "endpoint = \"minio.example:9000\"");
  if (driver->local && !(storage.bucket.empty() && storage.endpoint.empty() && storage.regions.empty()))
    resolver.decoder.error("invalid-value", spec.driver->where,
                           "storage.driver local is a node's own disk: it has no bucket, endpoint or regions",
                           "leave them out, or name the driver of the bucket");
  if (spec.endpoint) check_bucket_mark(resolver.decoder, *driver, *spec.endpoint);
  if (storage.uses.empty())
    storage.uses = {"files", "builds", "deployments"};
  else
    storage.uses_where = spec.uses.front().where;
  resolver.cluster.storage = std::move(storage);
}

void resolve_database(Resolver& resolver, const DatabaseSpec& spec) {
  if (!spec.engine || catalogue::find_database_engine(spec.engine->value) == nullptr) return;
  model::Database database{spec.engine->value, model::Hosting::unknown, text_of(spec.host), values_of(spec.regions),
                           values_of(spec.backups), spec.engine->where};
  if (spec.hosting) database.hosting = spec.hosting->value == "self" ? model::Hosting::self : model::Hosting::managed;
  if (spec.failover)
    database.failover = spec.failover->value == "automatic" ? model::Failover::automatic : model::Failover::manual;
  if (spec.port) database.port = static_cast<int>(spec.port->value);
  database.user = text_of(spec.user);
  resolver.cluster.database = std::move(database);
}

}  // namespace

void resolve_data_plane(Resolver& resolver) {
  if (resolver.spec.storage) resolve_storage(resolver, *resolver.spec.storage);
  if (resolver.spec.database) resolve_database(resolver, *resolver.spec.database);
}

}  // namespace planner::layout
