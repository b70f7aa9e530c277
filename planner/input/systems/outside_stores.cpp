#include "planner/input/systems/outside_stores.hpp"

#include <algorithm>
#include <set>

#include "planner/base/catalogue/database_engines.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/input/systems/named_hosts.hpp"

namespace planner::systems {
namespace {

bool is_name_in_swarm(const std::string& host) {
  const auto is_plain = [](char letter) { return text::is_ascii_alnum(letter) || letter == '-' || letter == '_'; };
  return !host.empty() && host != "localhost" && !text::is_digit(host.front()) && std::ranges::all_of(host, is_plain);
}

bool is_remote_host(const std::string& host) {
  const auto is_plain = [](char letter) { return text::is_ascii_alnum(letter) || letter == '-' || letter == '.'; };
  const bool is_own = host.starts_with("127.") || host == "0.0.0.0";
  return is_name_in_swarm(host) ||
         (host.find('.') != std::string::npos && !is_own && std::ranges::all_of(host, is_plain));
}

/// Returns whether the setting is about a product that `database` cannot be, as REDIS_HOST is.
bool names_other_product(const Setting& setting, const model::Database& database) {
  const std::size_t scheme = setting.value.find("://");
  const auto names = [&](std::string_view products) {
    return has_listed_word(setting.key, products) ||
           (scheme != std::string::npos && has_listed_word(setting.value.substr(0, scheme), products));
  };
  const catalogue::DatabaseEngine* engine = catalogue::find_database_engine(database.engine);
  const std::string_view protocol = engine == nullptr ? "" : engine->adapter;
  if (names("postgres postgresql pghost")) return protocol != "postgresql";
  if (names("mysql mariadb")) return protocol != "mysql" && protocol != "mariadb";
  if (names("mongo mongodb")) return protocol != "mongodb";
  return names("redis rediss amqp amqps rabbit rabbitmq influxdb couchdb");
}

std::vector<std::string> undefined_stores(std::span<const NamedService> services,
                                          std::span<const model::ServiceRole> roles, bool (*counts)(const std::string&),
                                          const std::optional<model::Database>& declared) {
  const ServiceNames names(services);
  std::set<std::string> hosts, may_be_declared, of_other_products;
  for (std::size_t i = 0; i < services.size(); ++i) {
    if (roles[i].optional != model::Optional::no || roles[i].store) continue;
    for (const Setting& setting : settings_of(*services[i].service).settings) {
      const std::string host = store_in(setting);
      if (!is_remote_host(host) || !names.resolve(host, services[i].stack).empty()) continue;
      if (counts(host)) hosts.insert(host);
      if (declared) (names_other_product(setting, *declared) ? of_other_products : may_be_declared).insert(host);
    }
  }
  if (declared) {
    const std::string& host = may_be_declared.size() == 1 ? *may_be_declared.begin() : declared->host;
    if (!of_other_products.contains(host)) hosts.erase(host);
  }
  return {hosts.begin(), hosts.end()};
}

}  // namespace

std::string store_in(const Setting& setting) {
  constexpr std::string_view kStores = "postgres postgresql mysql mariadb mongo mongodb redis rediss amqp amqps";
  const std::size_t scheme = setting.value.find("://");
  const bool is_address = scheme != std::string::npos && has_listed_word(setting.value.substr(0, scheme), kStores);
  const bool of_store = has_listed_word(setting.key, kStores) ||
                        has_listed_word(setting.key, "db database influxdb couchdb rabbit rabbitmq");
  const bool is_host = setting.has_key("pghost") || setting.has_key("dbhost") ||
                       (of_store && setting.has_key("host") && !setting.has_key("root_host"));
  const std::vector<std::string> addresses =
      is_address || is_host ? addresses_in(setting.value) : std::vector<std::string>();
  return addresses.empty() ? "" : addresses.front().substr(0, addresses.front().find(':'));
}

std::vector<std::string> outside_stores(std::span<const NamedService> services,
                                        std::span<const model::ServiceRole> roles,
                                        const std::optional<model::Database>& declared) {
  return undefined_stores(services, roles, is_name_in_swarm, declared);
}

std::vector<std::string> all_outside_stores(std::span<const NamedService> services,
                                            std::span<const model::ServiceRole> roles) {
  return undefined_stores(services, roles, is_remote_host, std::nullopt);
}

}  // namespace planner::systems
