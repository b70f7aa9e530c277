// One or two managers: none may fail.
#include <fmt/format.h>

#include "planner/rules/rule.hpp"
#include "planner/text/wording.hpp"

namespace planner::rules::manager_count_low {
namespace {

constexpr text::SourceFile bad[] = {{"cluster.toml", R"([fra]
a = { managers = 1 }
)"}};

constexpr text::SourceFile good[] = {{"cluster.toml", R"([fra]
a = { managers = 3 }
)"}};

constexpr int kFewestThatTolerateALoss = 3;

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.quorum || facts.quorum->managers >= kFewestThatTolerateALoss) return {};
  const quorum::Quorum& quorum = *facts.quorum;
  return {{.severity = text::Severity::warning,
           .message = fmt::format(
               "{}, and {} needed: while one is down, even for a restart, nothing can be deployed, scaled or restarted",
               text::counted(quorum.managers, "manager"), quorum.majority),
           .where = facts.cluster.where,
           .help = fmt::format("add {}: three managers need a majority of 2, so any one may be down",
                               kFewestThatTolerateALoss - quorum.managers)}};
}

}  // namespace

extern const Rule rule{
    .name = "manager-count-low",
    .severity = text::Severity::warning,
    .in_story = true,
    .summary = "fewer than three managers tolerate no failure",
    .why =
        "1 manager needs 1 and 2 managers need 2: (N - 1)/2 rounded down is 0 for both. Every reboot or upgrade of a "
        "manager stops deployments, scaling and restarts. After its loss only a forced new cluster revives the Swarm. "
        "Two managers are worse than one, since the loss of either stops the Swarm.\n"
        "Source: https://docs.docker.com/engine/swarm/admin_guide/#maintain-the-quorum-of-managers",
    .fix =
        "Run three managers. They need not be large machines; workers can be managers too (defaults.managers = { "
        "availability = \"active\" }).",
    .automatic = by_hand::kMachines,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::manager_count_low
