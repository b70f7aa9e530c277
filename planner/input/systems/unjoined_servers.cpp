// Only certain evidence counts. If a service may have a setting that swarmplan cannot read, the user's declaration
// stays in force.
#include "planner/input/systems/unjoined_servers.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "planner/base/catalogue/served_product.hpp"
#include "planner/base/catalogue/service_product.hpp"
#include "planner/input/stackfile/kept_data.hpp"
#include "planner/input/systems/traps.hpp"

namespace planner::systems {
namespace {

bool may_hide_settings(const model::Service& service) {
  const ProgramSettings& settings = settings_of(service);
  const auto may_join = [](const Setting& setting) {
    return has_listed_word(
        setting.key,
        "cluster autocluster join peer peers seed seeds discovery members nodes servers replica "
        "replication master primary raft config conf args flags opts options gtid log_bin server_id");
  };
  return service.listed || !catalogue::is_public_image(service) || !service.configs.empty() ||
         contains_any(settings.command, {"$", "sh -"}) || std::ranges::any_of(settings.settings, may_join) ||
         has_word(settings.files + settings.command, {".sh", "conf", "config", ".cnf", ".cfg", ".yml", ".yaml", ".json",
                                                      ".hcl", ".toml", ".properties", "/etc", "initdb"});
}

/// With `needs = 1` the user says that any one is enough. That can hold for caches and queues, but the clients of a
/// database would each see other data.
bool claims_a_cluster(const model::DataQuorum& quorum, const model::Service& member) {
  if (stackfile::stated_reach(member) == stackfile::DataReach::none && quorum.needs == 1) return false;
  return quorum.needs != 1 || !catalogue::database_served(member).empty();
}

std::string server_name_of(const model::Service& service) {
  if (const std::string_view database = catalogue::database_served(service); !database.empty())
    return std::string(database);
  const std::optional<Server>& server = server_of(service);
  return server ? std::string(server->system->name) : "";
}

}  // namespace

bool is_unjoined(const NamedService& named) {
  const model::Service& service = *named.service;
  const std::optional<Server>& server = server_of(service);
  const bool alone =
      server ? server->config.sign.empty() && server->config.peers.empty() : is_database_without_replication(service);
  return alone && !named.has_unread_variables && !names_known_cluster(program_name(service)) &&
         !may_hide_settings(service);
}

void mark_unjoined(std::span<const NamedService> services, std::vector<model::DataQuorum>& quorums) {
  std::map<std::string_view, const NamedService*> by_name;
  for (const NamedService& named : quorums.empty() ? std::span<const NamedService>() : services)
    by_name.emplace(named.service->declared_name(), &named);
  for (model::DataQuorum& quorum : quorums) {
    const auto is_separate = [&](const std::string& name) {
      const auto member = by_name.find(name);
      return member != by_name.end() && claims_a_cluster(quorum, *member->second->service) &&
             is_unjoined(*member->second);
    };
    if (quorum.suspected || quorum.services.empty() || !quorum.members.empty() ||
        !std::ranges::all_of(quorum.services, is_separate))
      continue;
    const model::Service& first = *by_name.at(quorum.services.front())->service;
    if (quorum.services.size() == 1 && first.count() < 2 && !first.is_global() && !first.per_zone) continue;
    quorum.separate = true;
    quorum.tolerates = 0;
    quorum.copies = 1;
    quorum.needs_all = fmt::format("it is not a cluster: no setting joins its members, so they are separate {} servers",
                                   server_name_of(first));
  }
}

}  // namespace planner::systems
