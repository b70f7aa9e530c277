// Reports a running Swarm in which no node, or no worker, is Ready.
#include "planner/rules/rule.hpp"
#include "planner/rules/wording/down_together.hpp"

namespace planner::rules::all_nodes_down {
namespace {

std::vector<text::Finding> check(const live::Swarm& dump) {
  const std::optional<DownTogether> down = down_together(dump);
  if (!down) return {};
  return {{.severity = text::Severity::warning,
           .message = (down->with_managers ? "all nodes are down: " : "all workers are down: ") + down->cause,
           .where = {.line = 1, .column = 1},  // This position sorts before the findings on single nodes.
           .help = down->fix}};
}

}  // namespace

extern const RulePage page;  // all_nodes_down.md

extern const Rule rule{
    .name = "all-nodes-down",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .in_story = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::all_nodes_down
