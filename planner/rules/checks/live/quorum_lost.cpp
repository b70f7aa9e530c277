// Reports a Swarm that has no leader according to Docker's error message or to `docker info`.
#include <fmt/format.h>

#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::quorum_lost {
namespace {

std::string managers_words(const live::NoLeader& lost) {
  if (lost.managers.size() < 2) return "more than half of its managers must be up";
  std::vector<std::string> names;
  for (const live::KnownManager& manager : lost.managers)
    names.push_back(manager.name.empty() ? manager.endpoint : manager.name);
  return fmt::format("{} of its {} managers must be up ({}, as {})",
                     quorum::majority_of(static_cast<int>(names.size())), names.size(), text::enumerate(names),
                     lost.seen_on.empty() ? "last listed" : lost.seen_on + " remembers them");
}

std::vector<text::Finding> check(const live::Swarm& dump) {
  if (!live::lacks_leader(dump)) return {};
  const live::NoLeader& lost = *dump.no_leader;
  return {{.message = {fmt::format("{}, so nothing is restarted, moved, scaled or deployed",
                                   lost.only_deadline ? "no leader has answered in time: the quorum is probably lost"
                                                      : "the Swarm has no leader: its quorum is lost"),
                       managers_words(lost)},
           .where = lost.where,
           .help =
               "start the managers that are down, or repair the network between them; swarmplan explain quorum-lost "
               "prints all steps, also for managers that never return"}};
}

}  // namespace

extern const RulePage page;  // quorum_lost.md
extern const Rule rule{
    .name = "quorum-lost",
    .severity = text::Severity::error,
    .harm = model::Harm::none,
    .voids_dump = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::quorum_lost
