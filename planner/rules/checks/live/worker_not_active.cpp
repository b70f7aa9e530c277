// Workers of a running Swarm that are up and take no tasks.
#include <fmt/format.h>

#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::worker_not_active {
namespace {

std::vector<text::Finding> check(const live::Swarm& dump) {
  std::vector<text::Finding> findings;
  for (const live::Node& node : dump.nodes) {
    const bool active = node.availability.empty() || node.availability == "active";
    if (node.manager || active || live::is_down(node)) continue;
    const std::string& name = live::name_of(node);
    const bool paused = node.availability == "pause";
    findings.push_back({.severity = text::Severity::info,
                        .message = {fmt::format("{} is a worker and {}", name, paused ? "paused" : "drained"),
                                    fmt::format("it takes no {}tasks", paused ? "new " : "")},
                        .where = node.where,
                        .place = name,
                        .help = "after its maintenance: docker node update --availability active NODE"});
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // worker_not_active.md

extern const Rule rule{
    .name = "worker-not-active",
    .severity = text::Severity::info,
    .harm = model::Harm::none,
    .fix_has_command = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::worker_not_active
