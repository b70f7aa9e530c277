// Settings that may be in a file or a script are not judged.
#include "planner/input/systems/traps.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "planner/input/stackfile/database_server.hpp"

namespace planner::systems {
namespace {

bool is_on_host_network(const model::Service& service) {
  return std::ranges::any_of(service.networks,
                             [](const model::Attachment& each) { return each.name->starts_with("host"); });
}

bool has_settings_elsewhere(const ProgramSettings& settings) {
  return contains_any(settings.files, {".yml", ".yaml", ".conf", ".json", ".hcl", ".properties"}) ||
         contains_any(settings.command, {".sh"});
}

bool is_new_with_each_task(std::string_view name) { return contains_any(name, {".task.id", ".task.name"}); }

}  // namespace

std::string check_that_needs_peers(const System& system, const Member& member, const ServiceNames& names) {
  const model::Service& service = *member.named->service;
  if (!service.healthcheck || is_on_host_network(service)) return "";
  if (const yaml::YamlValue* health = service.other_keys.get("healthcheck");
      health != nullptr && health->get("disable"))
    return "";
  const auto is_service = [&](const std::string& peer) { return !names.resolve(peer, member.named->stack).empty(); };
  if (!member.seat.peers.empty() && std::ranges::none_of(member.seat.peers, is_service)) return "";
  if (system.name == "Kafka" && member.seat.weight == 0) return "";  // a broker needs the controllers, not its peers
  std::string check;
  for (const model::Text& word : service.healthcheck->test) check += plain_text(word) + " ";
  // Without -f curl passes on any answer, and so does a check that ends in "|| true".
  const bool ignores_answer = contains_any(check, {"curl"}) && !contains_any(check, {" -f", " -sf", "--fail", "grep"});
  if (ignores_answer || contains_any(check, {"|| true", "|| exit 0", "catch", "serializable=true", "local=true",
                                             "-only=true", "-only=1"}))
    return "";
  for (const std::string& part : split_at(system.peer_checks, ","))
    if (contains_any(check, {part})) return part;
  return "";
}

const model::PortMapping* port_that_may_be_announced(const System& system, const model::Service& service) {
  const auto port = std::ranges::find_if(service.ports, [](const model::PortMapping& each) { return !each.is_host(); });
  if (system.announce.empty() || port == service.ports.end()) return nullptr;
  const ProgramSettings settings = settings_of(service);
  if (has_settings_elsewhere(settings) || contains_any(settings.text, {"advertise_addr", "bind_addr", "$("}))
    return nullptr;
  for (const std::string& key : split_at(system.announce, " "))
    if (const Setting* setting = settings.find({key}); setting != nullptr && setting->value != "0.0.0.0" &&
                                                       setting->value != "auto" &&
                                                       !contains_any(setting->value, {"_site_"}))
      return nullptr;
  return &*port;
}

std::string changing_identity(const System& system, const Member& member) {
  const ProgramSettings settings = settings_of(*member.named->service);
  const std::string& hostname = member.named->hostname;
  const bool host_changes = hostname.empty() || is_new_with_each_task(hostname);
  if (const Setting* own = settings.find_listed(system.identity);
      own != nullptr && !own->key.ends_with("cluster_name")) {
    const bool of_host = own->value == "$hostname" || own->value == "${hostname}" || own->value == "$(hostname)";
    return is_new_with_each_task(own->value) || (of_host && host_changes) ? "its setting " + own->written : "";
  }
  return member.seat.named_by_host && host_changes && !has_settings_elsewhere(settings) ? "its host name" : "";
}

const model::Service* primary_behind_virtual_ip(const NamedService& replica, std::span<const NamedService> services,
                                                const ServiceNames& names) {
  const ProgramSettings settings = settings_of(*replica.service);
  // Bitnami's images announce the address of the container by themselves.
  if (contains_any(settings.text, {"announce-ip"}) || contains_any(settings.files, {".conf"}) ||
      settings.find({"replication_mode"}) != nullptr)
    return nullptr;
  const std::vector<std::string> words = split_at(settings.text, " \t\r\n\\\"'");
  for (std::size_t i = 0; i + 1 < words.size(); ++i) {
    if ((!words[i].ends_with("replicaof") && !words[i].ends_with("slaveof")) || words[i + 1].starts_with("tasks."))
      continue;
    for (const std::size_t index : names.resolve(words[i + 1], replica.stack)) {
      const model::Service& primary = *services[index].service;
      const bool by_hostname = words[i + 1] == services[index].hostname && words[i + 1] != short_name(services[index]);
      if (!(primary.endpoint_mode == "dnsrr") && primary.endpoint_mode.how() != model::Given::at_deploy &&
          !is_on_host_network(primary) && !by_hostname)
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
    if (system.name == "Redis" && primary_behind_virtual_ip(*member.named, services, names) != nullptr)
      return fmt::format("{} reaches its primary through a virtual IP, so Sentinel cannot promote it", name);
  }
  return "";
}

bool is_database_without_replication(const model::Service& service) {
  const std::string_view database = stackfile::database_served(service);
  if (database.empty() || database.starts_with("CockroachDB")) return false;
  const ProgramSettings settings = settings_of(service);
  std::string all = settings.text + " " + image_word(service);
  for (const Setting& setting : settings.settings) all += " " + setting.key;
  return !contains_any(all, {"galera", "replica", "replset", "repmgr", "wsrep", "cluster", "patroni", "spilo"});
}

}  // namespace planner::systems
