// Reports a running Swarm whose leader is new, or was missing a moment ago.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "planner/base/text/wording.hpp"
#include "planner/input/live/manager_trouble.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::leader_changed {
namespace {

std::vector<text::Finding> check(const live::Swarm& dump) {
  if (!live::leader_has_changed(dump)) return {};
  std::vector<std::string> unknown, signs;
  text::SourceRange where = dump.no_leader ? dump.no_leader->where : text::SourceRange();
  for (const live::Node& node : dump.nodes) {
    if (node.state != "unknown") continue;
    if (unknown.empty()) where = node.where;
    unknown.push_back(live::name_of(node));
  }
  if (!unknown.empty())
    signs.push_back(
        fmt::format("{} of {} nodes {} Unknown ({}): a new leader marks every node so until it reports, and "
                    "gives it no new task meanwhile",
                    unknown.size(), dump.nodes.size(), unknown.size() == 1 ? "is" : "are", text::enumerate(unknown)));
  if (dump.no_leader)
    signs.emplace_back(
        "Docker says that the Swarm has no leader, and later in the input it has one. If the error is the "
        "newer of the two, see swarmplan explain quorum-lost");
  if (!dump.earlier_leaders.empty())
    signs.push_back(fmt::format("an earlier list shows {} as the leader", text::enumerate(dump.earlier_leaders)));
  return {
      {.severity = text::Severity::warning,
       .message = fmt::format("{}", fmt::join(signs, "; ")),
       .where = where,
       .place = unknown.empty() ? "" : unknown.front(),
       .help =
           "list the nodes again in a minute. If nodes are still Unknown, or another manager leads, the "
           "leadership is unstable: stop no manager, and check the load, the disks and the network of the managers"}};
}

}  // namespace

extern const RulePage page;  // leader_changed.md
extern const Rule rule{
    .name = "leader-changed",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .in_story = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::leader_changed
