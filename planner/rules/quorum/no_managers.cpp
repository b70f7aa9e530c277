// A centralized spec in which no node is a manager.
#include <fmt/format.h>

#include "planner/rules/rule.hpp"
#include "planner/text/wording.hpp"

namespace planner::rules::no_managers {
namespace {

constexpr text::SourceFile bad[] = {{"cluster.toml", R"([fra]
a = { workers = 3 }
)"}};

constexpr text::SourceFile good[] = {{"cluster.toml", R"([fra]
a = { managers = 3, workers = 3 }
)"}};

std::vector<text::Finding> check(const Facts& facts) {
  // A dump without managers is one of some nodes only: without a manager nobody could have made it.
  if (facts.cluster.control != model::Control::centralized || facts.dump) return {};
  const model::RoleCounts counts = model::count_roles(facts.cluster.topology);
  if (counts.manager > 0) return {};
  return {{.message =
               fmt::format("none of {} is a manager: there is no Swarm to join", text::counted(counts.total(), "node")),
           .where = facts.cluster.where,
           .help = "make three nodes managers, in three zones if the layout has three: managers = 1 in each"}};
}

}  // namespace

extern const Rule rule{
    .name = "no-managers",
    .severity = text::Severity::error,
    .in_story = true,
    .summary = "a centralized layout without a manager",
    .why =
        "`docker swarm init` on a manager creates the Swarm. Workers and load balancers join it with a token that only "
        "a manager issues, and only managers schedule tasks. Without a manager there is nothing to join.\n"
        "Source: https://docs.docker.com/engine/swarm/how-swarm-mode-works/nodes/",
    .fix =
        "Declare managers: three of them tolerate the loss of one. If every host is to run the whole stack by itself, "
        "the plan needs no managers: write `services = N` instead of `workers`, or topology = \"decentralized\".",
    .automatic = by_hand::kMachines,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::no_managers
