// Swarm starts a new task at the earliest 14 s after the loss of a node. Sentinels that wait at most 5 s have promoted
// a replica by then. By default they wait 30 s, and those of Bitnami's image 60 s. Source:
// https://redis.io/docs/latest/operate/oss_and_stack/management/replication/
#include "planner/input/systems/first_primaries.hpp"

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <map>

#include "planner/base/catalogue/service_product.hpp"

namespace planner::systems {
namespace {

constexpr int kLongestSafeWaitMs = 5000;

/// The values are in order from the best to the worst.
enum class SentinelWait : std::uint8_t { short_enough, not_shown, too_long };

SentinelWait wait_of(const model::Service& sentinel) {
  const ProgramSettings& settings = settings_of(sentinel);
  const std::vector<std::string> line = split_at(after(settings.text, "down-after-milliseconds"), " \t\r\n\\\"';>");
  const Setting* variable = settings.find({"down_after_milliseconds", "down_after"});
  const std::string value = variable != nullptr ? variable->value : line.size() > 1 ? line[1] : "";
  int wait_ms = 0;
  std::from_chars(value.data(), value.data() + value.size(), wait_ms);
  if (wait_ms > 0) return wait_ms <= kLongestSafeWaitMs ? SentinelWait::short_enough : SentinelWait::too_long;
  const bool elsewhere = variable != nullptr || !line.empty() || !catalogue::is_public_image(sentinel) ||
                         has_word(settings.files, {"conf", "config", ".sh", "/etc"});
  return elsewhere ? SentinelWait::not_shown : SentinelWait::too_long;
}

/// A server with a configuration file may be a replica, and only its name can show that.
bool may_start_as_primary(const NamedService& named, const MemberConfig& config) {
  return config.peers.empty() && !(config.by_file && has_word(short_name(named), {"replica", "slave", "secondary"}));
}

}  // namespace

void mark_first_primaries(std::span<const NamedService> services, std::vector<model::DataQuorum>& quorums) {
  const auto is_watched = [](const model::DataQuorum& quorum) {
    const System* system = find_system(quorum.system);
    return system != nullptr && system->promoted_by_uses && !quorum.separate;
  };
  if (std::ranges::none_of(quorums, is_watched)) return;
  std::map<std::string, SentinelWait> waits;  // The key is the name of a stack.
  // The map has the stack of each server that may start as the primary.
  std::map<std::string_view, const std::string*> stack_of;
  for (const NamedService& named : services) {
    const std::optional<Server>& server = server_of(*named.service);
    if (server && server->system->replication == model::Replication::no_data)
      waits[named.stack] = std::max(waits[named.stack], wait_of(*named.service));
    if (server && server->system->promoted_by_uses && may_start_as_primary(named, server->config))
      stack_of.emplace(named.service->declared_name(), &named.stack);
  }
  for (model::DataQuorum& quorum : quorums)
    for (const std::string& name : is_watched(quorum) ? quorum.services : std::vector<std::string>()) {
      const auto primary = stack_of.find(name);
      if (primary == stack_of.end()) continue;
      const SentinelWait wait = waits.try_emplace(*primary->second, SentinelWait::not_shown).first->second;
      if (wait != SentinelWait::short_enough) quorum.first_primaries.push_back(name);
      quorum.failover_wait_shown = wait != SentinelWait::not_shown;
    }
}

}  // namespace planner::systems
