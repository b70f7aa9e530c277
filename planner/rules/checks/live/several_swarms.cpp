// A dump with the nodes of more than one Swarm.
#include <fmt/format.h>

#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::several_swarms {
namespace {

std::vector<text::Finding> check(const live::Swarm& dump) {
  std::vector<std::string> leaders;
  text::SourceRange where;
  for (const live::Node& node : dump.nodes) {
    if (!node.manager || !node.manager->leader) continue;
    leaders.push_back(live::name_of(node));
    where = node.where;
  }
  if (leaders.size() < 2) return {};
  return {
      {.message = {fmt::format("{} are all leaders", text::enumerate(leaders)),
                   "this snapshot mixes several Swarms or several moments, so its managers cannot be counted"},
       .where = where,
       .place = leaders.back(),
       .help = "take one snapshot of each Swarm: docker node inspect $(docker node ls -q) >nodes.json"}};
}

}  // namespace

extern const RulePage page;  // several_swarms.md

extern const Rule rule{
    .name = "several-swarms",
    .severity = text::Severity::error,
    .harm = model::Harm::none,
    .voids_dump = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::several_swarms
