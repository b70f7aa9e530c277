// Lists the systems in known/. A service belongs to the first system that matches it. CONTRIBUTING.md says how to add a
// system.
#include "planner/input/systems/known_systems.hpp"

#include <algorithm>
#include <array>

namespace planner::systems {
namespace known {

extern const System kEtcd, kZooKeeper, kConsul, kVault, kGalera, kGroupReplication, kRepmgr, kStolon, kPatroni,
    kRedisSentinel, kRedisCluster, kRedis, kMongoDb, kRabbitMq, kKafka, kRedpanda, kJetStream, kCockroachDb,
    kElasticsearch, kMinIo, kCassandra;

}  // namespace known

std::span<const System> known_systems() {
  static const std::array kSystems{known::kEtcd,      known::kZooKeeper,        known::kConsul,        known::kVault,
                                   known::kGalera,    known::kGroupReplication, known::kRepmgr,        known::kStolon,
                                   known::kPatroni,   known::kRedisSentinel,    known::kRedisCluster,  known::kRedis,
                                   known::kMongoDb,   known::kRabbitMq,         known::kKafka,         known::kRedpanda,
                                   known::kJetStream, known::kCockroachDb,      known::kElasticsearch, known::kMinIo,
                                   known::kCassandra};
  return kSystems;
}

bool waits_for_all_members(const model::DataQuorum& quorum) {
  const System* system = find_system(quorum.system);
  return system != nullptr && system->all_confirm;
}

bool names_known_cluster(std::string_view text) {
  return std::ranges::any_of(known_systems(),
                             [&](const System& system) { return has_listed_word(text, system.cluster_words); });
}

const System* find_system(std::string_view name) {
  const std::span<const System> systems = known_systems();
  const auto found = std::ranges::find(systems, name, &System::name);
  return found == systems.end() ? nullptr : &*found;
}

}  // namespace planner::systems
