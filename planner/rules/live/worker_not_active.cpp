// Workers of a running Swarm that are up and take no tasks.
#include <fmt/format.h>

#include "planner/rules/rule.hpp"
#include "planner/text/wording.hpp"

namespace planner::rules::worker_not_active {
namespace {

constexpr text::SourceFile bad[] = {{"nodes.json", R"([
  { "ID": "n1", "Description": { "Hostname": "fra-1" }, "Spec": { "Availability": "active" } },
  { "ID": "n2", "Description": { "Hostname": "fra-2" }, "Spec": { "Availability": "pause" } }
]
)"}};

constexpr text::SourceFile good[] = {{"nodes.json", R"([
  { "ID": "n1", "Description": { "Hostname": "fra-1" }, "Spec": { "Availability": "active" } },
  { "ID": "n2", "Description": { "Hostname": "fra-2" }, "Spec": { "Availability": "active" } }
]
)"}};

std::vector<text::Finding> check(const live::Dump& dump) {
  std::vector<text::Finding> findings;
  for (const live::DumpedNode& node : dump.nodes) {
    const bool active = node.availability.empty() || node.availability == "active";
    if (node.manager || active || live::is_down(node)) continue;
    const std::string& name = live::name_of(node);
    const bool paused = node.availability == "pause";
    findings.push_back({.severity = text::Severity::info,
                        .message = fmt::format("{} is a worker and {}: it takes no {}tasks", name,
                                               paused ? "paused" : "drained", paused ? "new " : ""),
                        .where = node.where,
                        .place = name,
                        .help = "after its maintenance: docker node update --availability active NODE"});
  }
  return findings;
}

}  // namespace

extern const Rule rule{
    .name = "worker-not-active",
    .severity = text::Severity::info,
    .summary = "a worker of the running Swarm is paused or drained",
    .why =
        "A paused node keeps its tasks and gets no new ones; a drained node runs none. Both stay so until you set "
        "them to active again, even after a restart. If you forget one after its maintenance, its capacity is missing "
        "at the next loss. Managers are often drained on purpose, so the rule ignores them.\n"
        "Source: https://docs.docker.com/engine/swarm/swarm-tutorial/drain-node/",
    .fix = "Set the node to active after its maintenance, or remove it from the Swarm.",
    .automatic = by_hand::kRunning,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::worker_not_active
