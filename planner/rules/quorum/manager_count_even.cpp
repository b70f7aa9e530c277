// An even number of managers: the last one adds no tolerance.
#include <fmt/format.h>

#include "planner/rules/rule.hpp"
#include "planner/text/wording.hpp"

namespace planner::rules::manager_count_even {
namespace {

constexpr text::SourceFile bad[] = {{"cluster.toml", R"([fra]
a = { managers = 4 }
)"}};

constexpr text::SourceFile good[] = {{"cluster.toml", R"([fra]
a = { managers = 3 }
)"}};

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.quorum || facts.quorum->managers % 2 != 0) return {};
  const quorum::Quorum& quorum = *facts.quorum;
  const int fewer = quorum.managers - 1;
  const std::string fewer_words =
      fewer == 1 ? "one manager alone tolerates the same"
                 : fmt::format("{} managers need {} and tolerate the same", fewer, quorum::majority_of(fewer));
  return {
      {.severity = text::Severity::warning,
       .message = fmt::format("{} managers need a majority of {} and tolerate {} down; {}: the last manager only adds "
                              "one more that can fail",
                              quorum.managers, quorum.majority, quorum.tolerated, fewer_words),
       .where = facts.cluster.where,
       .help = fmt::format("add one: {} tolerate {} down{}", quorum.managers + 1, quorum.tolerated + 1,
                           fewer < 3 ? "" : fmt::format("; or remove one: {} tolerate {}", fewer, quorum.tolerated))}};
}

}  // namespace

extern const Rule rule{
    .name = "manager-count-even",
    .severity = text::Severity::warning,
    .in_story = true,
    .summary = "an even number of managers tolerates no more than one fewer",
    .why =
        "The majority of N managers is N/2 + 1, rounded down: 3 of 4 and 2 of 3, so 4 managers and 3 managers both "
        "tolerate one that is down. The fourth adds one write to every change and can fail too, and a partition into "
        "two halves leaves no side with a majority.\n"
        "Sources: https://docs.docker.com/engine/swarm/admin_guide/#maintain-the-quorum-of-managers, "
        "https://docs.docker.com/engine/swarm/raft/",
    .fix = "Add or remove one manager, so that no domain holds more than (N - 1)/2 of them.",
    .automatic = by_hand::kMachines,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::manager_count_even
