// A replica names its primary in a setting, and both run the same product. Members of a known system do not count,
// because they elect their primary.
#include "planner/input/systems/plain_replicas.hpp"

#include <algorithm>

#include "planner/base/catalogue/plain_image.hpp"
#include "planner/base/catalogue/served_product.hpp"
#include "planner/base/catalogue/service_product.hpp"

namespace planner::systems {
namespace {

/// Returns the host that the service replicates from, or an empty string if its settings show none.
std::string followed_host(const model::Service& service) {
  const std::optional<Server>& server = server_of(service);
  if (server && server->system->promoted_by_uses) return server->config.peers.empty() ? "" : server->config.peers[0];
  if ((server && !server->config.sign.empty()) || catalogue::database_served(service).empty()) return "";
  const ProgramSettings& settings = settings_of(service);
  if (const std::string mode = settings.value({"replication_mode"}); mode == "master" || mode == "primary") return "";
  // The official images read no such variable, but a script in them may.
  const bool may_read = !catalogue::image_owner(service).empty() || !catalogue::is_public_image(service) ||
                        !service.configs.empty() ||
                        has_word(settings.files + " " + settings.command, {".sh", "initdb", "sh", "bash"});
  const std::string host = may_read ? settings.value({"master_host", "primary_host", "replicate_from"}) : "";
  return host.empty() && settings.runs({"pg_basebackup"}) ? settings.value({"h", "host"}) : host;
}

bool is_redis_sentinel(const NamedService& named) {
  const std::optional<Server>& server = server_of(*named.service);
  return server && server->system->replication == model::Replication::no_data;
}

}  // namespace

bool promotes_standbys(const NamedService& named) {
  return has_word(program_name(*named.service), {"pgpool", "maxscale", "orchestrator", "replication-manager"});
}

std::map<std::size_t, std::size_t> find_plain_replicas(std::span<const NamedService> services,
                                                       const ServiceNames& names) {
  std::map<std::size_t, std::size_t> primaries;
  for (std::size_t i = 0; i < services.size(); ++i) {
    const model::Service& replica = *services[i].service;
    const std::string host = is_store(replica) ? followed_host(replica) : "";
    const std::span<const std::size_t> named = names.resolve(host, services[i].stack);
    if (host.empty() || named.size() != 1 || named.front() == i) continue;
    const model::Service& primary = *services[named.front()].service;
    if (is_store(primary) && catalogue::database_served(primary) == catalogue::database_served(replica))
      primaries.emplace(i, named.front());
  }
  // Servers that copy each other, and replicas of replicas, do not count as plain replicas.
  const std::map<std::size_t, std::size_t> all = primaries;
  std::erase_if(primaries, [&](const auto& each) { return all.contains(each.second); });
  if (primaries.empty()) return primaries;
  const bool has_sentinel = std::ranges::any_of(services, is_redis_sentinel);
  const bool has_promoter = std::ranges::any_of(services, promotes_standbys);
  std::erase_if(primaries, [&](const auto& each) {
    return catalogue::database_served(*services[each.first].service).empty() ? has_sentinel : has_promoter;
  });
  return primaries;
}

}  // namespace planner::systems
