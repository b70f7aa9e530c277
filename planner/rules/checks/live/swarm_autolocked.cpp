// A running Swarm whose managers need a person when they restart.
#include <fmt/format.h>

#include <algorithm>

#include "planner/rules/rule.hpp"

namespace planner::rules::swarm_autolocked {
namespace {

std::vector<text::Finding> check(const live::Swarm& dump) {
  if (!dump.autolock) return {};
  const auto managers =
      std::ranges::count_if(dump.nodes, [](const live::Node& node) { return node.manager.has_value(); });
  return {{.severity = text::Severity::info,
           .message = {"this Swarm is autolocked",
                       fmt::format(
                           "a manager that restarts has no vote until somebody unlocks it, and after a power cut {}",
                           managers > 1 ? fmt::format("all {} wait for the key", managers) : "it waits for the key")},
           .help = "keep what docker swarm unlock-key prints where it survives the managers; without it the Swarm is "
                   "lost with them"}};
}

}  // namespace

extern const RulePage page;  // swarm_autolocked.md

extern const Rule rule{
    .name = "swarm-autolocked",
    .severity = text::Severity::info,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::swarm_autolocked
