// A running Swarm whose managers need a person when they restart.
#include <fmt/format.h>

#include <algorithm>

#include "planner/rules/rule.hpp"

namespace planner::rules::swarm_autolocked {
namespace {

constexpr text::SourceFile bad[] = {{"swarm.json", R"([
  { "ID": "n1", "Description": { "Hostname": "fra-1" } },
  { "ID": "c1", "Spec": { "Orchestration": {}, "EncryptionConfig": { "AutoLockManagers": true } } }
]
)"}};

constexpr text::SourceFile good[] = {{"swarm.json", R"([
  { "ID": "n1", "Description": { "Hostname": "fra-1" } },
  { "ID": "c1", "Spec": { "Orchestration": {}, "EncryptionConfig": { "AutoLockManagers": false } } }
]
)"}};

std::vector<text::Finding> check(const live::Dump& dump) {
  if (!dump.autolock) return {};
  const auto managers =
      std::ranges::count_if(dump.nodes, [](const live::DumpedNode& node) { return node.manager.has_value(); });
  return {
      {.severity = text::Severity::info,
       .message = fmt::format("this Swarm is autolocked: a manager that restarts has no vote until somebody unlocks "
                              "it, and after a power cut {}",
                              managers > 1 ? fmt::format("all {} wait for the key", managers) : "it waits for the key"),
       .help = "keep what docker swarm unlock-key prints where it survives the managers; without it the Swarm is "
               "lost with them"}};
}

}  // namespace

extern const Rule rule{
    .name = "swarm-autolocked",
    .severity = text::Severity::info,
    .summary = "managers of the running Swarm need the unlock key after each restart",
    .why =
        "Autolock encrypts the keys of the managers on their disks. Engines that restart by themselves, after an "
        "upgrade "
        "or a power cut, then do not vote, and only a manager that is up prints the key. None can take over a Swarm "
        "that lost its quorum either: `--force-new-cluster` is refused while it is locked.\n"
        "Source: https://docs.docker.com/engine/swarm/swarm_manager_locking/",
    .fix =
        "Keep the key in a safe place and print it again after each rotation, or turn autolock off: `docker swarm "
        "update --autolock=false`.",
    .automatic = by_hand::kRunning,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::swarm_autolocked
