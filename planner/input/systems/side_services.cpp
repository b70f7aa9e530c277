// A service that is wrongly taken for a job or a tool hides a real stop. So one sign is never enough, except a known
// image, and any sign of a server outweighs the others.
// A CI runner, or an own build of a tool, is a tool only if another service of the user's own gets requests. A store is
// never a tool, and a job only if its mode, its label or a service that waits for it says so.
#include "planner/input/systems/side_services.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "planner/base/catalogue/served_product.hpp"
#include "planner/base/catalogue/service_product.hpp"
#include "planner/base/catalogue/volume_storage.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/input/stackfile/data_folder.hpp"
#include "planner/input/stackfile/kept_data.hpp"
#include "planner/input/stackfile/update_policy.hpp"

namespace planner::systems {
namespace {

constexpr std::string_view kBetweenWords = " -_.0123456789";

bool has_word_among(std::string_view text, std::string_view list) {
  return std::ranges::any_of(split_at(text, kBetweenWords),
                             [&](const std::string& word) { return contains_any(list, {" " + word + " "}); });
}

/// Returns true if the labels of the service or of its containers ask any known proxy for requests.
bool asks_any_proxy(const NamedService& named) {
  const model::Service of_containers{.labels = named.container_labels};
  return std::ranges::any_of(
      std::array{"traefik", "caddy-docker-proxy", "docker-flow-proxy", "nginx-proxy"}, [&](const char* proxy) {
        return asks_for_requests(*named.service, proxy) || asks_for_requests(of_containers, proxy);
      });
}

bool takes_requests(const NamedService& named) { return !named.service->ports.empty() || asks_any_proxy(named); }

/// A job may have a check that waits for the file that it writes.
bool has_check_of_server(const model::Service& service) {
  if (!stackfile::has_health_check(service)) return false;
  std::string check;
  for (const model::Text& word : service.healthcheck->test) check += plain_text(word) + " ";
  return !contains_any(check, {"[ -f ", "[ -e ", "test -f ", "test -e "});
}

/// Counts the services that mount each volume. The key is the stack and the name of the volume.
using VolumeUsers = std::map<std::pair<std::string_view, std::string_view>, int>;

VolumeUsers count_volume_users(std::span<const NamedService> services) {
  VolumeUsers users;
  for (const NamedService& named : services) {
    std::set<std::string_view> own;
    for (const model::Mount& mount : named.service->volumes)
      if (own.insert(*mount.source).second) ++users[{named.stack, *mount.source}];
  }
  return users;
}

/// A job prepares the volumes of other services.
bool has_volume_of_its_own(const NamedService& named, const VolumeUsers& users) {
  return std::ranges::any_of(named.service->volumes, [&](const model::Mount& mount) {
    const bool named_volume = mount.type == "volume" && mount.source && !mount.source->empty();
    return named_volume && !*mount.read_only && !catalogue::holds_no_data("", *mount.target) &&
           users.at({named.stack, *mount.source}) == 1;
  });
}

/// A restart policy alone does not show that a service runs once: many servers have "on-failure", and some have "none".
bool runs_once(const NamedService& named, const VolumeUsers& users) {
  constexpr std::string_view kChores =
      " migrate migration migrations migrator init initiate initdb initializer initialize create createbucket "
      "createbuckets "
      "setup flyway liquibase configurator ";
  constexpr std::string_view kChoresIfNever = " seed seeder bootstrap job mc ";
  const model::Service& service = *named.service;
  const bool never = service.restart_condition() == "none";
  if (!never && service.restart_condition() != "on-failure") return false;
  if (catalogue::only_prepares_files(service)) return true;
  if (takes_requests(named) || has_check_of_server(service) || has_volume_of_its_own(named, users)) return false;
  std::string words = short_name(named) + " " + program_name(service);
  // A server may migrate its database before it starts, so only a command that is nothing else counts.
  if (const ProgramSettings& settings = settings_of(service);
      never && service.volumes.empty() && !contains_any(settings.command, {"&&", ";"}))
    for (const std::string& word : settings.words) words += word.starts_with('-') ? "" : " " + word;
  return has_word_among(words, kChores) || (never && has_word_among(words, kChoresIfNever));
}

/// A scheduler, such as swarm-cronjob, scales such a service up for each run.
bool waits_for_a_run(const NamedService& named, const std::set<std::string>& depended_on) {
  const model::Service& service = *named.service;
  if (service.is_global() || service.count() > 0) return false;
  if (service.label("swarm.cronjob.enable") == "true") return true;
  return !takes_requests(named) && service.restart_condition() == "none" && !has_check_of_server(service) &&
         !depended_on.contains(short_name(named));
}

/// A backup service shows two of three signs: its name, a program that dumps a database, and an image that holds no
/// application.
bool makes_backups(const NamedService& named) {
  constexpr std::string_view kStockImages =
      " postgres postgresql postgis pgvector timescaledb mysql mariadb percona mongo mongodb redis valkey alpine "
      "busybox debian ubuntu ";
  const model::Service& service = *named.service;
  const bool by_name = has_word_among(short_name(named), " backup backups ") &&
                       !has_word_among(short_name(named), " api server web ui ");
  const bool stock = contains_any(kStockImages, {" " + program_name(service) + " "});
  if ((!by_name && !stock) || takes_requests(named)) return false;
  return (by_name && stock) ||
         contains_any(settings_of(service).command, {"pg_dump", "mysqldump", "mariadb-dump", "mongodump"});
}

/// Returns true for an image such as acme/shop-prometheus, if the name of the service or a mount says Prometheus too.
bool is_own_build_of_tool(const NamedService& named) {
  const std::string_view tool = catalogue::tool_built_into(*named.service);
  const std::string name = stem_of(short_name(named));
  if (tool.empty() || !name.ends_with(tool)) return false;
  return name == tool || contains_any(settings_of(*named.service).files, {"/" + std::string(tool)});
}

bool is_clustered_server(const model::Service& service) {
  const std::optional<Server> server = service.restart ? server_of(service) : std::nullopt;
  return server && !server->config.sign.empty();
}

/// Returns true if a service that is not a tool, a store or a proxy gets requests, directly or through a proxy.
bool serves_application(std::span<const NamedService> services, const std::vector<model::ServiceRole>& roles) {
  const bool has_proxy =
      std::ranges::any_of(roles, [](const model::ServiceRole& role) { return role.proxy && role.published; });
  for (std::size_t i = 0; i < services.size(); ++i)
    if (roles[i].optional == model::Optional::no && !roles[i].store && !roles[i].proxy &&
        (has_proxy || takes_requests(services[i])))
      return true;
  return false;
}

/// Returns true for a global service that has no port, route or uploads, and is not a store, a proxy or a known
/// application.
bool has_shape_of_agent(const model::Service& service) {
  if (!service.is_global() || takes_requests({&service}) || catalogue::is_proxy(service)) return false;
  const auto has_lasting_files = [&](const model::Mount& mount) {
    return stackfile::is_folder_of_store(*mount.target) ||
           (!*mount.read_only && *mount.source != "/media" && stackfile::holds_uploads(service, mount));
  };
  return !is_store(service) && !server_of(service) && service.label(model::kQuorumLabel).empty() &&
         !catalogue::is_known_application(service) && !catalogue::has_role(service, catalogue::Role::registry) &&
         std::ranges::none_of(service.volumes, has_lasting_files);
}

}  // namespace

bool asks_for_requests(const model::Service& service, const std::string& proxy) {
  const auto has_label = [&](std::string_view prefix) {
    return std::ranges::any_of(service.labels, [&](const model::Pair& each) { return each.name->starts_with(prefix); });
  };
  if (proxy == "traefik") return has_label("traefik.") && text::lower_case(service.label("traefik.enable")) != "false";
  if (proxy == "caddy-docker-proxy") return has_label("caddy");
  if (proxy == "docker-flow-proxy") return has_label("com.df.port");
  return proxy == "nginx-proxy" && std::ranges::any_of(service.env, [](const model::Pair& each) {
           return each.name == "VIRTUAL_HOST" && each.has_value();
         });
}

std::set<std::string> jobs_without_restart(std::span<const model::Service> services) {
  std::vector<model::Service> never_restarted(services.begin(), services.end());
  std::vector<NamedService> named;
  for (model::Service& service : never_restarted) {
    service.restart.emplace().condition = model::Text("none", service.where);
    named.push_back({&service});
  }
  const VolumeUsers users = count_volume_users(named);
  std::set<std::string> jobs;
  for (const NamedService& each : named)
    if (!is_store(*each.service) && runs_once(each, users)) jobs.insert(each.service->name);
  return jobs;
}

void mark_side_services(std::span<const NamedService> services, std::vector<model::ServiceRole>& roles) {
  const VolumeUsers users = count_volume_users(services);
  std::set<std::string> depended_on;
  std::set<std::pair<std::string_view, std::string>> awaited;  // the stack, and the key of a service
  for (const NamedService& named : services) {
    for (const std::string& name : named.service->depends_on) depended_on.insert(text::lower_case(name));
    for (const model::Text& name : named.service->awaited) awaited.emplace(named.stack, *name);
  }
  std::vector<std::size_t> beside_application;  // These tools may be the purpose of a stack that has no application.
  for (std::size_t i = 0; i < services.size(); ++i) {
    const model::Service& service = *services[i].service;
    if (service.placeholder) continue;
    const bool serves = roles[i].store || is_clustered_server(service);
    const bool ends = awaited.contains({services[i].stack, service.key()}) && service.restart_condition() != "any";
    if (model::is_run_once(service) || ends ||
        (!serves && (runs_once(services[i], users) || waits_for_a_run(services[i], depended_on)))) {
      roles[i].optional = model::Optional::job;
    } else if (!serves && (catalogue::is_tool(service) || makes_backups(services[i]))) {
      roles[i].optional = model::Optional::tool;
      roles[i].makes_backups = makes_backups(services[i]) || has_word_among(program_name(service), " backup restic ");
    } else if (!serves &&
               (catalogue::has_role(service, catalogue::Role::runner) || is_own_build_of_tool(services[i]))) {
      roles[i].optional = model::Optional::tool;
      beside_application.push_back(i);
    }
  }
  if (beside_application.empty() || serves_application(services, roles)) return;
  for (const std::size_t i : beside_application) roles[i].optional = model::Optional::no;
}

void mark_agents(std::span<const NamedService> services, std::vector<model::ServiceRole>& roles) {
  std::set<std::string_view> used;
  for (std::size_t i = 0; i < services.size(); ++i)
    for (const std::vector<std::string>* names : {&roles[i].uses, &roles[i].routes})
      for (const std::string& name : *names)
        if (name != services[i].service->declared_name()) used.insert(name);
  for (std::size_t i = 0; i < services.size(); ++i) {
    const model::Service& service = *services[i].service;
    const bool declares_data = stackfile::stated_reach(service) > stackfile::DataReach::all;
    roles[i].agent = has_shape_of_agent(service) && !roles[i].store && !roles[i].proxy && !service.listed &&
                     !asks_any_proxy(services[i]) && !declares_data && !used.contains(service.declared_name());
  }
}

}  // namespace planner::systems
