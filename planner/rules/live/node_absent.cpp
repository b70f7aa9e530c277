// Nodes of a spec that the running Swarm lacks.
#include <fmt/format.h>

#include "planner/rules/rule.hpp"
#include "planner/text/wording.hpp"

namespace planner::rules::node_absent {
namespace {

constexpr std::string_view spec = R"([fra]
a = { managers = { count = 3, hostname = "m{index}" }, workers = { count = 1, hostname = "w{index}" } }
)";

constexpr text::SourceFile bad[] = {{"cluster.toml", spec}, {"nodes.json", R"([
  { "ID": "n1", "Description": { "Hostname": "m1" }, "ManagerStatus": {} },
  { "ID": "n2", "Description": { "Hostname": "m2" }, "ManagerStatus": {} },
  { "ID": "n3", "Description": { "Hostname": "m3" }, "ManagerStatus": {} }
]
)"}};

constexpr text::SourceFile good[] = {{"cluster.toml", spec}, {"nodes.json", R"([
  { "ID": "n1", "Description": { "Hostname": "m1" }, "ManagerStatus": {} },
  { "ID": "n2", "Description": { "Hostname": "m2" }, "ManagerStatus": {} },
  { "ID": "n3", "Description": { "Hostname": "m3" }, "ManagerStatus": {} },
  { "ID": "n4", "Description": { "Hostname": "w1" } }
]
)"}};

std::vector<text::Finding> check(const AbsentNodes& absent) {
  constexpr std::size_t named_at_most = 6;
  if (absent.nodes.empty()) return {};
  const model::Topology& topology = absent.topology;
  std::vector<std::string> names;
  for (const model::NodeIndex node : absent.nodes) names.push_back(topology.nodes[node].id);
  return {
      {.severity = text::Severity::warning,
       .message = fmt::format(
           "{} of {} planned nodes {} absent from the running Swarm, so it survives less than the spec: {}",
           names.size(), topology.nodes.size(), names.size() == 1 ? "is" : "are", text::folded(names, named_at_most)),
       .where = topology.pools[topology.nodes[absent.nodes.front()].pool].where,
       .place = names.front(),
       .help = "join them with bootstrap.sh, or take them out of the spec; swarmplan drift lists all differences"}};
}

}  // namespace

extern const Rule rule{
    .name = "node-absent",
    .severity = text::Severity::warning,
    .on_layout = true,
    .summary = "nodes of the spec that the running Swarm lacks",
    .why =
        "Every verdict on a spec counts all its nodes. If 1 of 3 planned workers never joined, the loss of another "
        "leaves 1, "
        "not 2. `lint` compares host names when it gets one spec and one dump.\n"
        "Source: https://docs.docker.com/engine/swarm/join-nodes/",
    .fix = "Join the nodes, or take them out of the spec.",
    .automatic = by_hand::kRunning,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::node_absent
