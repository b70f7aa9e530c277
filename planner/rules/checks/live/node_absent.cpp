// Nodes of a spec that the running Swarm lacks.
#include <fmt/format.h>

#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::node_absent {
namespace {

std::vector<text::Finding> check(const AbsentNodes& absent) {
  constexpr std::size_t named_at_most = 6;
  if (absent.nodes.empty()) return {};
  const model::Topology& topology = absent.topology;
  std::vector<std::string> names;
  for (const model::NodeIndex node : absent.nodes) names.push_back(topology.nodes[node].id);
  return {{.severity = text::Severity::warning,
           .message = {fmt::format(
                           "{} of {} planned nodes {} absent from the running Swarm, so it survives less than the spec",
                           names.size(), topology.nodes.size(), names.size() == 1 ? "is" : "are"),
                       text::folded(names, named_at_most)},
           .where = topology.pools[topology.nodes[absent.nodes.front()].pool].where,
           .place = names.front(),
           .help = "join them with bootstrap.sh, or take them out of the spec; swarmplan drift lists all differences"}};
}

}  // namespace

extern const RulePage page;  // node_absent.md

extern const Rule rule{
    .name = "node-absent",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .on_layout = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::node_absent
