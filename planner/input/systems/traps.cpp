// Settings that may be in a file or a script are not evaluated.
#include "planner/input/systems/traps.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "planner/base/catalogue/served_product.hpp"
#include "planner/input/stackfile/update_policy.hpp"

namespace planner::systems {
namespace {

/// Without -f curl passes on any answer.
bool passes_on_any_answer(const std::string& check) {
  const auto fails_on_errors = [](const std::string& word) {
    const bool short_options = word.starts_with('-') && !word.starts_with("--");
    return short_options ? word.find('f') != std::string::npos : has_word(word, {"--fail"});
  };
  return has_word(check, {"curl"}) && !has_word(check, {"grep"}) &&
         std::ranges::none_of(split_at(check, " "), fails_on_errors);
}

bool has_settings_elsewhere(const ProgramSettings& settings) {
  return has_word(settings.files, {".yml", ".yaml", ".conf", ".config", ".json", ".hcl", ".properties"}) ||
         has_word(settings.command, {".sh"});
}

bool is_new_with_each_task(std::string_view name) { return has_word(name, {".task.id", ".task.name"}); }

}  // namespace

std::string check_that_needs_peers(const System& system, const Member& member, const ServiceNames& names) {
  const model::Service& service = *member.named->service;
  if (!service.healthcheck || member.named->on_host_network || !member.config.needs_names) return "";
  if (stackfile::disables_health_check(service)) return "";
  const auto is_service = [&](const std::string& peer) { return !names.resolve(peer, member.named->stack).empty(); };
  if (!member.config.peers.empty() && std::ranges::none_of(member.config.peers, is_service)) return "";
  std::string check;
  for (const model::Text& word : service.healthcheck->test) check += plain_text(word) + " ";
  if (has_word(check, {"|| true", "|| exit 0", "catch"})) return "";
  const bool asks_only_itself =
      passes_on_any_answer(check) || has_word(check, {"serializable=true", "local=true", "-only=true", "-only=1"});
  const bool silent = member.config.silent_alone && !has_word(check, {":2380"});  // The peer port of etcd does answer.
  if (asks_only_itself && !silent) return "";
  for (const std::string& part : split_at(system.peer_checks, ","))
    if (has_word(check, {part})) return part;
  for (const char* client : {"curl", "wget"})
    if (silent && has_word(check, {client})) return client;
  return "";
}

const model::PortMapping* port_that_may_be_announced(const System& system, const model::Service& service) {
  const auto port = std::ranges::find_if(service.ports, [](const model::PortMapping& each) { return !each.is_host(); });
  if (system.announce.empty() || port == service.ports.end()) return nullptr;
  const ProgramSettings& settings = settings_of(service);
  if (has_settings_elsewhere(settings) || has_word(settings.text, {"advertise_addr", "bind_addr", "$("}))
    return nullptr;
  for (const std::string& key : split_at(system.announce, " "))
    if (const Setting* setting = settings.find({key}); setting != nullptr && setting->value != "0.0.0.0" &&
                                                       setting->value != "auto" &&
                                                       !has_word(setting->value, {"_site_"}))
      return nullptr;
  return &*port;
}

std::string changing_identity(const System& system, const Member& member) {
  const ProgramSettings& settings = settings_of(*member.named->service);
  const std::string& hostname = member.named->hostname;
  const bool host_changes = hostname.empty() || is_new_with_each_task(hostname);
  if (const Setting* own = settings.find_listed(system.identity); own != nullptr && !own->has_key("cluster_name")) {
    const bool of_host = own->value == "$hostname" || own->value == "${hostname}" || own->value == "$(hostname)";
    return is_new_with_each_task(own->value) || (of_host && host_changes) ? "its setting " + own->written : "";
  }
  return member.config.named_by_host && host_changes && !has_settings_elsewhere(settings) ? "its host name" : "";
}

const model::Service* primary_behind_virtual_ip(const NamedService& replica, std::span<const NamedService> services,
                                                const ServiceNames& names) {
  const ProgramSettings& settings = settings_of(*replica.service);
  // Bitnami's images announce the address of the container by themselves.
  if (has_word(settings.text, {"announce-ip"}) || has_word(settings.files, {".conf"}) ||
      settings.find({"replication_mode"}) != nullptr)
    return nullptr;
  const std::vector<std::string> words = split_at(settings.text, " \t\r\n\\\"'");
  for (std::size_t i = 0; i + 1 < words.size(); ++i) {
    if (!has_word(words[i], {"replicaof", "slaveof"}) || words[i + 1].starts_with("tasks.")) continue;
    for (const std::size_t index : names.resolve(words[i + 1], replica.stack)) {
      const model::Service& primary = *services[index].service;
      const bool by_hostname = words[i + 1] == services[index].hostname && words[i + 1] != short_name(services[index]);
      if (!(primary.endpoint_mode == "dnsrr") && primary.endpoint_mode.how() != model::Given::at_deploy &&
          !services[index].on_host_network && !by_hostname)
        return &primary;
    }
  }
  return nullptr;
}

std::string why_it_may_not_form(const System& system, const std::vector<Member>& group,
                                std::span<const NamedService> services, const ServiceNames& names) {
  for (const Member& member : group) {
    const std::string& name = member.named->service->name;
    if (!check_that_needs_peers(system, member, names).empty())
      return fmt::format("the health check of {} needs its peers, whose names resolve only once they are healthy",
                         name);
    if (system.promoted_by_uses && primary_behind_virtual_ip(*member.named, services, names) != nullptr)
      return fmt::format("{} reaches its primary through a virtual IP, so Sentinel cannot promote it", name);
  }
  return "";
}

bool is_database_without_replication(const model::Service& service) {
  const std::string_view database = catalogue::database_served(service);
  if (database.empty() || database.starts_with("CockroachDB")) return false;
  const ProgramSettings& settings = settings_of(service);
  std::string all = settings.text + " " + program_name(service);
  for (const Setting& setting : settings.settings) all += " " + setting.key;
  return !has_word(all, {"replica", "replicas", "replicate", "replication", "replicaset", "replset", "cluster",
                         "ndbcluster"}) &&
         !names_known_cluster(all);
}

}  // namespace planner::systems
