// Copies of a web server work alone, and any one of them is enough. Copies that keep data or name each other may vote,
// shard or merely diverge, and nothing in the file says how many must stay up.
#include "planner/input/systems/suspect_clusters.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>
#include <set>

#include "planner/base/catalogue/plain_image.hpp"
#include "planner/base/catalogue/served_product.hpp"
#include "planner/base/catalogue/service_product.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/systems/plain_replicas.hpp"
#include "planner/input/systems/traps.hpp"
#include "planner/input/systems/unjoined_servers.hpp"

namespace planner::systems {
namespace {

using Siblings = std::vector<const NamedService*>;

bool has_mount_of_slot(const model::Service& service, const stackfile::DataPlaces& places) {
  return std::ranges::any_of(service.volumes, [&](const model::Mount& mount) {
    return contains_any(*mount.source, {"{{"}) && places.of(service, mount).reach != stackfile::DataReach::none;
  });
}

bool keeps_own_data(const model::Service& service, const stackfile::DataPlaces& places) {
  // The evaluator treats a service that is known only from a table of tasks as uncertain anyway.
  if (service.listed) return false;
  if (catalogue::is_proxy(service) && !has_word(program_name(service), {"nginx", "openresty"}))
    return false;  // Each task gets its own certificates.
  if (const std::optional<stackfile::DataReach> stated = stackfile::stated_reach(service))
    return *stated > stackfile::DataReach::all || (*stated == stackfile::DataReach::all && is_store(service));
  return places.of(service).may_stay_behind() || has_mount_of_slot(service, places) || is_store(service);
}

bool is_lone_database(const model::Service& service) {
  return is_database_without_replication(service) &&
         !has_word(settings_of(service).files, {".cnf", ".conf", ".sh", "conf.d"});
}

bool speaks_of_replication(const model::Service& service) {
  if (!catalogue::database_served(service).empty()) return !is_database_without_replication(service);
  const std::optional<Server>& server = server_of(service);
  return server && !server->config.sign.empty();
}

/// Returns true if nothing suggests that the tasks of the service copy their data to each other.
bool works_alone(const NamedService& named) {
  const model::Service& service = *named.service;
  if (!catalogue::database_served(service).empty()) return is_lone_database(service);
  const std::optional<Server>& server = server_of(service);
  // Clients often spread their keys over several separate servers of Redis, and can do without one.
  if (server && !server->system->promoted_by_uses && is_unjoined(named)) return true;
  return is_web_application(service) || (service.is_global() && !is_store(service) && !server);
}

/// Returns the names by which the other tasks of a stack reach this service.
std::vector<std::string> own_names(const NamedService& named) {
  std::vector<std::string> names{text::lower_case(named.service->name), short_name(named)};
  if (!named.hostname.empty()) names.push_back(named.hostname);
  for (const model::Attachment& network : named.service->networks)
    for (const model::Text& alias : network.aliases) names.push_back(plain_text(alias));
  return names;
}

std::vector<std::string> host_words(std::string_view text) {
  std::vector<std::string> words = split_at(text, " \t\r\n,;:=/@\"'[]()");
  for (std::string& word : words)
    if (!word.starts_with("tasks.")) word.erase(std::min(word.find('.'), word.size()));
  return words;
}

/// A service often has its own name in its settings, so only settings that list peers count.
bool tasks_name_each_other(const NamedService& named) {
  constexpr std::string_view kListsOfPeers =
      "seed seeds seednodes peer peers peerlist join cluster clusters clustering clusternodes clustermembers discovery "
      "member members memberlist membership raft gossip";
  const ProgramSettings& settings = settings_of(*named.service);
  // Portainer's agents find each other, but each serves its own node.
  if (settings.text.empty() || has_word(*named.service->image, {"portainer/agent"})) return false;
  const std::vector<std::string> names = own_names(named);
  const auto is_own = [&](const std::string& word) {
    return std::ranges::any_of(names, [&](const std::string& name) {
      return word == name || word.ends_with("_" + name) ||
             (contains_any(name, {"{{"}) && name.front() != '{' && word.starts_with(name.substr(0, name.find('{'))));
    });
  };
  for (const std::string& word : host_words(settings.text))
    if (word.starts_with("tasks.") && is_own(word.substr(word.find('.') + 1))) return true;
  return std::ranges::any_of(settings.settings, [&](const Setting& setting) {
    return has_listed_word(setting.key, kListsOfPeers) && !setting.has_key("name") && !setting.has_key("hostname") &&
           !setting.has_key("nodename") && std::ranges::any_of(host_words(setting.value), is_own);
  });
}

/// Returns true for the ports on which only the members of etcd, ZooKeeper or RabbitMQ talk to each other.
bool publishes_port_for_peers(const model::Service& service) {
  constexpr std::array kPorts{2380, 2888, 3888, 25672};
  constexpr std::size_t kMostPorts = 10;  // A wide range may have such a port by chance.
  if (service.ports.size() > kMostPorts) return false;
  const auto is_for_peers = [&](const model::PortMapping& port) {
    return port.target && std::ranges::count(kPorts, *port.target) > 0;
  };
  return std::ranges::any_of(service.ports, is_for_peers) && !catalogue::is_proxy(service);
}

bool siblings_name_each_other(const Siblings& siblings) {
  std::map<std::string, const NamedService*> owners;
  for (const NamedService* named : siblings)
    for (std::string& name : own_names(*named)) owners.emplace(std::move(name), named);
  return std::ranges::any_of(siblings, [&](const NamedService* named) {
    return std::ranges::any_of(host_words(settings_of(*named->service).text), [&](const std::string& word) {
      const auto owner = owners.find(word.starts_with("tasks.") ? word.substr(word.find('.') + 1) : word);
      return owner != owners.end() && owner->second != named;
    });
  });
}

/// Returns true for a database server with standbys that somebody has to promote, because nothing in their settings
/// would.
bool is_primary_with_standbys(const Siblings& siblings) {
  const auto is_plain = [](const NamedService* each) {
    const ProgramSettings& settings = settings_of(*each->service);
    const std::string all = settings.image + " " + settings.text + " " + settings.files;
    return !catalogue::database_served(*each->service).empty() &&
           !has_word(settings.image, {"mongo", "mongodb", "cockroach", "cockroachdb"}) && !names_known_cluster(all) &&
           !has_word(all, {"failover", "pg_auto", "pg_autoctl", "group"});
  };
  const auto is_primary = [](const NamedService* each) { return has_word(short_name(*each), {"primary", "master"}); };
  return std::ranges::count_if(siblings, is_primary) == 1 && std::ranges::all_of(siblings, is_plain);
}

class Suspects {
 public:
  Suspects(std::span<const NamedService> services, const stackfile::DataPlaces& data,
           std::vector<model::DataQuorum>& quorums)
      : data_(data), quorums_(quorums) {
    for (const NamedService& named : services) services_.insert(named.service->name);
    for (const model::DataQuorum& quorum : quorums) {
      members_.insert(quorum.services.begin(), quorum.services.end());
      ids_.insert(quorum.id);
    }
    for (const auto& [replica, primary] : find_plain_replicas(services, ServiceNames(services)))
      members_.insert(services[replica].service->name);
  }

  bool is_free(const model::Service& service) const {
    return !service.placeholder && !model::is_run_once(service) && (service.is_global() || service.count() > 0) &&
           !members_.contains(service.name);
  }

  void look_at(const Siblings& siblings) {
    const bool named = siblings_name_each_other(siblings);
    // The label swarmplan.data=node also means that no sibling can stand in for the service.
    const auto shares = [&](const NamedService* each) {
      return keeps_own_data(*each->service, data_) && !is_web_application(*each->service) &&
             !is_lone_database(*each->service) && !is_unjoined(*each) &&
             stackfile::stated_reach(*each->service) != stackfile::DataReach::node;
    };
    if (!named && std::ranges::count_if(siblings, shares) < 2) return;
    std::vector<std::string> names;
    for (const NamedService* each : siblings) names.push_back(each->service->name);
    std::string id = stem_of(names.front());
    if (id.empty()) id = names.front() + "-cluster";
    while (services_.contains(id) || !ids_.insert(id).second) id += "-cluster";
    add(*siblings.front()->service, std::move(id), names,
        fmt::format("{} have the same image and {}", text::enumerate(names), named ? "name each other" : "keep data"));
    quorums_.back().by_data = !named && rests_on_mounts(*siblings.front()->service);
    quorums_.back().by_settings = named || speaks_of_replication(*siblings.front()->service);
  }

  void look_at(const NamedService& named) {
    const model::Service& service = *named.service;
    const bool named_peers = tasks_name_each_other(named);
    if (!keeps_own_data(service, data_)) {
      if (named_peers)
        add(service, service.declared_name(), {service.name}, "the tasks name each other");
      else if (publishes_port_for_peers(service))
        add(service, service.declared_name(), {service.name}, "the tasks listen on a well-known port for peers");
      return;
    }
    add(service, service.declared_name(), {service.name}, "each task keeps data");
    quorums_.back().by_data = !named_peers && rests_on_mounts(service);
    quorums_.back().by_settings = named_peers || speaks_of_replication(service);
    quorums_.back().separate = !named_peers && !has_mount_of_slot(service, data_) && works_alone(named) &&
                               (data_.of(service).reach == stackfile::DataReach::node || is_lone_database(service));
  }

 private:
  /// Returns true if the service would not be suspected with its mounts on shared storage.
  bool rests_on_mounts(const model::Service& service) const {
    return !is_store(service) && !has_mount_of_slot(service, data_);
  }

  void add(const model::Service& first, std::string id, std::vector<std::string> services, std::string evidence) {
    members_.insert(services.begin(), services.end());
    model::DataQuorum& quorum = quorums_.emplace_back();
    quorum.id = std::move(id);
    quorum.services = std::move(services);
    quorum.needs = 1;
    quorum.assumed = quorum.suspected = true;
    quorum.evidence = std::move(evidence);
    quorum.where = first.where;
  }

  const stackfile::DataPlaces& data_;
  std::vector<model::DataQuorum>& quorums_;
  std::set<std::string> members_, ids_, services_;
};

}  // namespace

bool is_web_application(const model::Service& service) {
  const auto is_for_http = [](const model::PortMapping& port) { return port.published == 80 || port.published == 443; };
  const auto is_route = [](const model::Pair& label) {
    return label.name->starts_with("traefik.http.") || label.name->starts_with("traefik.frontend.") ||
           has_word(label.name->substr(0, label.name->find('.')), {"caddy"});
  };
  const ProgramSettings& settings = settings_of(service);
  const bool has_database =
      settings.find({"database_url", "db_host", "database_host", "postgres_host", "mysql_host"}) != nullptr;
  return !is_store(service) && !server_of(service) &&
         (has_database || std::ranges::any_of(service.ports, is_for_http) ||
          std::ranges::any_of(service.labels, is_route) ||
          has_word(settings.files, {"upload", "uploads", "media", "mediafiles", "static", "staticfiles", "public",
                                    "assets", "/www", "wp-content", "/html"}));
}

void suspect_clusters(std::span<const NamedService> services, const stackfile::DataPlaces& data, bool on_each_host,
                      std::vector<model::DataQuorum>& quorums) {
  Suspects suspects(services, data, quorums);
  std::map<std::string, Siblings> numbered;
  for (const NamedService& named : services)
    if (suspects.is_free(*named.service) && !on_each_host && named.service->part_of.empty())
      numbered[fmt::format("{} {} {}", named.stack, program_name(*named.service), stem_of(short_name(named)))]
          .push_back(&named);
  const bool may_fail_over = std::ranges::any_of(services, promotes_standbys);
  for (auto& [key, siblings] : numbered) {
    // The first sibling may give the cluster its id, which must not depend on the order in the file.
    std::ranges::sort(siblings, {}, [](const NamedService* each) { return std::string_view(each->service->name); });
    if (siblings.size() > 1 && (may_fail_over || !is_primary_with_standbys(siblings))) suspects.look_at(siblings);
  }
  for (const NamedService& named : services) {
    const model::Service& service = *named.service;
    const bool several =
        on_each_host || service.is_global() || service.per_zone || !service.part_of.empty() || service.count() > 1;
    if (several && suspects.is_free(service)) suspects.look_at(named);
  }
}

}  // namespace planner::systems
