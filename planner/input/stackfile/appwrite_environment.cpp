// Turns [storage] and [database] into the variables that Appwrite and its executor read.
//
// _APP_STORAGE_DEVICE selects the driver for all three uses, and each driver has its own variables for key, secret,
// region and bucket. The database is _APP_DB_… (appwrite/appwrite app/config/variables.php, app/init/registers.php).
// The executor read OPR_EXECUTOR_STORAGE_… until 0.12. Since 0.13.0 it reads one URL and nothing else
// (open-runtimes/executor src/Executor/StorageFactory.php). The orchestrator uploads builds with S3_…, and gets the
// name of the bucket with each job (open-runtimes/orchestrator 2.2.4).
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <optional>

#include "planner/base/catalogue/database_engines.hpp"
#include "planner/base/catalogue/service_product.hpp"
#include "planner/base/catalogue/storage_drivers.hpp"
#include "planner/base/docker/read_value.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/input/stackfile/appwrite_services.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::stackfile {
namespace {

constexpr std::string_view kStoragePrefix = "_APP_STORAGE_";
constexpr std::string_view kExecutorUrl = "OPR_EXECUTOR_CONNECTION_STORAGE";

struct AppwriteSetting {
  std::string name, value;
};

/// Returns `${NAME:-default}` if there is a default. Otherwise docker refuses to deploy while the variable is unset.
std::string deploy_variable(std::string_view name, std::string_view otherwise = {}) {
  return otherwise.empty() ? fmt::format("${{{}:?set it before you deploy}}", name)
                           : fmt::format("${{{}:-{}}}", name, otherwise);
}

/// Returns the variable if it is the whole value, as in ${NAME} or ${NAME:-word}.
std::optional<docker::TemplatePart> sole_variable(const model::Text& text) {
  std::optional<docker::Template> parts = text.has_variable() ? docker::parse_template(text.written) : std::nullopt;
  if (text.open) parts = text.open->parts;
  if (!parts || parts->size() != 1 || parts->front().name.empty()) return std::nullopt;
  return std::move(parts->front());
}

/// Sets a variable in the place of the service's own entry, if it has one.
void put_variable(model::Service& service, const std::string& name, const std::string& value) {
  std::vector<model::Pair>& own = service.env;
  std::erase_if(own, [&](const model::Pair& each) { return each.name == name && !each.value.is_given(); });
  if (variable_of(service, name) == nullptr) own.push_back({name, {}});
  for (model::Pair& each : own)
    if (each.name == name) each.value = docker::read_text(value, each.value.where);
}

/// Returns true if the setting may replace the service's own value. That is the case if the own value only passes a
/// variable on, or if it is a default for a single machine and the spec has a value.
bool may_be_overridden(const model::Text& own, const AppwriteSetting& setting) {
  if (setting.name == kExecutorUrl && own && (own->empty() || own->starts_with("local:"))) return true;
  const std::optional<docker::TemplatePart> variable = sole_variable(own);
  if (!variable) return false;
  if (setting.name.starts_with("S3_") && variable->name.starts_with(kStoragePrefix)) return true;
  return variable->operation.empty() || (variable->name == setting.name && !setting.value.starts_with('$'));
}

/// Applies the settings. If the service keeps a different value of its own, the name of the variable is added to
/// `kept`.
void apply_settings(model::Service& service, const std::vector<AppwriteSetting>& settings,
                    std::vector<std::string>& kept) {
  for (const AppwriteSetting& setting : settings) {
    const model::Text* own = variable_of(service, setting.name);
    if (own == nullptr || may_be_overridden(*own, setting))
      put_variable(service, setting.name, setting.value);
    else if (docker::written_text(*own) != setting.value)
      kept.push_back(setting.name);
  }
}

/// With this variable, a service would put the bucket into each path as well.
void drop_bucket(model::Service& service, const std::string& name, std::vector<std::string>& kept) {
  const model::Text* own = variable_of(service, name);
  if (own != nullptr && !sole_variable(*own) && !(*own)->empty()) return kept.push_back(name);
  std::erase_if(service.env, [&](const model::Pair& each) { return each.name == name; });
}

/// Values that the spec lacks come from Appwrite's own variables at deploy time.
struct Bucket {
  const model::Storage& storage;
  const catalogue::StorageDriver& driver = *catalogue::find_storage_driver(storage.driver);

  std::string name_of(std::string_view key) const {
    return fmt::format("{}{}_{}", kStoragePrefix, driver.variables, key);
  }
  std::string name() const { return storage.bucket.empty() ? deploy_variable(name_of("BUCKET")) : storage.bucket; }
  /// Returns the endpoint of the spec, with this text in place of {bucket}.
  std::string endpoint(std::string_view bucket) const {
    std::string url = storage.endpoint;
    constexpr std::string_view kMark = model::Storage::kBucketMark;
    return storage.has_bucket_in_host() ? url.replace(url.find(kMark), kMark.size(), bucket) : url;
  }
  /// R2 signs requests for the region "auto", wherever the data is.
  std::string region() const {
    if (driver.name == "r2" && !storage.regions.empty()) return std::string(driver.default_region);
    return storage.regions.empty() ? deploy_variable(name_of("REGION"), driver.default_region)
                                   : storage.regions.front();
  }
};

std::vector<AppwriteSetting> storage_settings(const Bucket& bucket, std::string_view prefix) {
  std::vector<AppwriteSetting> settings{{fmt::format("{}DEVICE", prefix), std::string(bucket.driver.device)}};
  if (bucket.driver.local) return settings;
  const auto add = [&](std::string_view key, std::string value) {
    settings.push_back({fmt::format("{}{}_{}", prefix, bucket.driver.variables, key), std::move(value)});
  };
  add("ACCESS_KEY", deploy_variable(bucket.name_of("ACCESS_KEY")));
  add("SECRET", deploy_variable(bucket.name_of("SECRET")));
  add("REGION", bucket.region());
  if (!bucket.storage.has_bucket_in_host()) add("BUCKET", bucket.name());
  if (!bucket.storage.endpoint.empty()) add("ENDPOINT", bucket.endpoint(bucket.name()));
  return settings;
}

std::vector<AppwriteSetting> orchestrator_settings(const Bucket& bucket) {
  if (bucket.driver.local) return {};
  std::vector<AppwriteSetting> settings{{"S3_ACCESS_KEY_ID", deploy_variable(bucket.name_of("ACCESS_KEY"))},
                                        {"S3_SECRET_ACCESS_KEY", deploy_variable(bucket.name_of("SECRET"))},
                                        {"S3_REGION", bucket.region()}};
  const std::string own = bucket.endpoint(bucket.name());
  const std::string endpoint = own.empty() ? fmt::format(fmt::runtime(bucket.driver.endpoint), bucket.region()) : own;
  if (!endpoint.empty()) settings.push_back({"S3_ENDPOINT", endpoint});
  return settings;
}

/// Percent-encodes a part of a URL. A part that contains a variable stays as it is.
std::string in_url(std::string_view part) {
  if (docker::holds_variable(part)) return std::string(part);
  std::string encoded;
  for (const char c : docker::literal_of(part))
    encoded += text::is_ascii_alnum(c) || std::string_view("-._~").find(c) != std::string_view::npos
                   ? std::string(1, c)
                   : fmt::format("%{:02X}", static_cast<unsigned char>(c));
  return encoded;
}

/// The executor opens the paths that Appwrite gives it, so both must address the bucket alike: in the host name at
/// Amazon and with {bucket}, or else in the path. Its parser demands a host, even for the drivers that ignore it.
///
/// A secret with / or + changes the URL, so it comes from a variable of its own. The secrets of R2 are hexadecimal.
/// Docker checks only the last required variable of a string, so each variable is required by an entry of its own.
std::vector<AppwriteSetting> executor_url_settings(const Bucket& bucket) {
  if (bucket.driver.local) return {{std::string(kExecutorUrl), "local://localhost"}};
  const std::string key = bucket.name_of("ACCESS_KEY");
  const bool as_it_is = bucket.driver.name == "r2";
  const std::string secret = bucket.name_of(as_it_is ? "SECRET" : "SECRET_IN_URL");
  std::vector<AppwriteSetting> settings{
      {key, deploy_variable(key)},
      {secret, as_it_is
                   ? deploy_variable(secret)
                   : fmt::format("${{{}:?set it to the secret, with %2F for each / and %2B for each +}}", secret)}};
  if (bucket.storage.bucket.empty()) settings.push_back({bucket.name_of("BUCKET"), bucket.name()});
  const std::string name =
      bucket.storage.bucket.empty() ? fmt::format("${{{}}}", bucket.name_of("BUCKET")) : in_url(bucket.name());
  const std::string region = in_url(bucket.region());
  std::string place = bucket.storage.has_bucket_in_host() ? "localhost/" : "localhost/" + name;
  if (bucket.driver.name == "s3")
    place = fmt::format("{}.s3.{}.amazonaws.{}/", name, region, region.starts_with("cn-") ? "cn" : "com");
  const std::string endpoint = bucket.endpoint(name);
  settings.push_back(
      {std::string(kExecutorUrl), fmt::format("{}://${{{}}}:${{{}}}@{}?region={}{}", bucket.driver.device, key, secret,
                                              place, region, endpoint.empty() ? "" : "&url=" + in_url(endpoint))});
  return settings;
}

/// Returns true if `host`, the default of the service's own _APP_DB_HOST, can be the database of the spec.
bool may_be_database(const model::Cluster& cluster, const std::string& host) {
  const auto named = std::ranges::find_if(cluster.services, [&](const model::Service& service) {
    return service.name == host || std::ranges::any_of(service.networks, [&](const model::Attachment& network) {
             return std::ranges::any_of(network.aliases, [&](const model::Text& alias) { return alias == host; });
           });
  });
  if (named == cluster.services.end()) return host.find_first_of(".:") != std::string::npos;
  if (cluster.database->hosting == model::Hosting::managed) return false;
  const catalogue::DatabaseEngine* runs = catalogue::engine_of_product(catalogue::database_in_image(*named));
  return runs == nullptr || runs->port == catalogue::find_database_engine(cluster.database->engine)->port;
}

/// Makes a value that the spec lacks come from a variable at deploy time. The service's own default stays if `usable`
/// is true, and the service's own variable keeps its name.
void ask_at_deploy(model::Service& service, const std::string& name, bool usable, std::string_view otherwise = {}) {
  const model::Text* own = variable_of(service, name);
  if (own == nullptr) return put_variable(service, name, deploy_variable(name, otherwise));
  const std::optional<docker::TemplatePart> variable = sole_variable(*own);
  if (!variable || variable->operation.ends_with('?') || (usable && own->is_assumed() && !(*own)->empty())) return;
  if (own->how() == model::Given::fixed && !(*own)->empty()) return;  // The variable has its value already.
  put_variable(service, name, deploy_variable(variable->name, otherwise));
}

void add_database(const model::Cluster& cluster, model::Service& service, std::vector<std::string>& kept) {
  const model::Database& database = *cluster.database;
  const catalogue::DatabaseEngine& engine = *catalogue::find_database_engine(database.engine);
  std::string host = database.host, port = database.port ? fmt::to_string(*database.port) : "";
  if (const std::size_t colon = host.find(':'); std::ranges::count(host, ':') == 1 && !docker::holds_variable(host)) {
    if (port.empty()) port = host.substr(colon + 1);
    host.erase(colon);
  }
  const auto default_of = [&](std::string_view name) {
    const model::Text* own = variable_of(service, name);
    return own == nullptr ? std::string() : own->value_or("");
  };
  const auto set = [&](const std::string& name, const std::string& said, bool usable, std::string_view otherwise = {}) {
    if (said.empty()) return ask_at_deploy(service, name, usable, otherwise);
    apply_settings(service, {{name, said}}, kept);
  };
  const bool usual_port = std::ranges::any_of(catalogue::database_engines(), [&](const catalogue::DatabaseEngine& any) {
    return fmt::to_string(any.port) == default_of("_APP_DB_PORT");
  });
  set("_APP_DB_ADAPTER", std::string(engine.adapter), false);
  set("_APP_DB_HOST", host, may_be_database(cluster, default_of("_APP_DB_HOST")));
  set("_APP_DB_PORT", port, !usual_port, fmt::to_string(engine.port));
  set("_APP_DB_SCHEMA", "", true, "appwrite");
  set("_APP_DB_USER", database.user, true);
  set("_APP_DB_PASS", "", false);
}

}  // namespace

std::vector<std::string> add_appwrite_environment(const model::Cluster& cluster, model::Service& service) {
  std::vector<std::string> notes, kept;
  const auto note = [&](std::string_view section) {
    if (!kept.empty())
      notes.push_back(
          fmt::format("{} sets {} itself, which goes before {}: all of Appwrite's services have to agree on it.",
                      service.name, fmt::join(kept, ", "), section));
    kept.clear();
  };
  if (cluster.storage && is_executor(service))
    apply_settings(service,
                   is_executor_before(service, 13) ? storage_settings({*cluster.storage}, "OPR_EXECUTOR_STORAGE_")
                                                   : executor_url_settings({*cluster.storage}),
                   kept);
  if (cluster.storage && is_appwrite(service))
    apply_settings(service, storage_settings({*cluster.storage}, kStoragePrefix), kept);
  if (cluster.storage && cluster.storage->has_bucket_in_host() && (is_appwrite(service) || is_executor(service)))
    drop_bucket(service, is_executor(service) ? "OPR_EXECUTOR_STORAGE_S3_BUCKET" : "_APP_STORAGE_S3_BUCKET", kept);
  if (cluster.storage && is_orchestrator(service))
    apply_settings(service, orchestrator_settings({*cluster.storage}), kept);
  note("[storage]");
  if (cluster.database && reads_appwrite_database(service)) add_database(cluster, service, kept);
  note("[database]");
  return notes;
}

}  // namespace planner::stackfile
