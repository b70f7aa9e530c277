// A dump with the nodes of more than one Swarm.
#include <fmt/format.h>

#include "planner/rules/rule.hpp"
#include "planner/text/wording.hpp"

namespace planner::rules::several_swarms {
namespace {

constexpr text::SourceFile bad[] = {{"nodes.json", R"([
  { "ID": "n1", "Description": { "Hostname": "fra-1" }, "ManagerStatus": { "Leader": true } },
  { "ID": "n2", "Description": { "Hostname": "fra-2" }, "ManagerStatus": {} },
  { "ID": "n3", "Description": { "Hostname": "iad-1" }, "ManagerStatus": { "Leader": true } }
]
)"}};

constexpr text::SourceFile good[] = {{"nodes.json", R"([
  { "ID": "n1", "Description": { "Hostname": "fra-1" }, "ManagerStatus": { "Leader": true } },
  { "ID": "n2", "Description": { "Hostname": "fra-2" }, "ManagerStatus": {} },
  { "ID": "n3", "Description": { "Hostname": "fra-3" }, "ManagerStatus": {} }
]
)"}};

std::vector<text::Finding> check(const live::Dump& dump) {
  std::vector<std::string> leaders;
  text::SourceRange where;
  for (const live::DumpedNode& node : dump.nodes) {
    if (!node.manager || !node.manager->leader) continue;
    leaders.push_back(live::name_of(node));
    where = node.where;
  }
  if (leaders.size() < 2) return {};
  return {
      {.message = fmt::format("{} are all leaders: this dump has nodes of several Swarms, or of several moments, so "
                              "its managers cannot be counted",
                              text::enumerate(leaders)),
       .where = where,
       .place = leaders.back(),
       .help = "make one dump for each Swarm: docker node inspect $(docker node ls -q) >nodes.json"}};
}

}  // namespace

extern const Rule rule{
    .name = "several-swarms",
    .severity = text::Severity::error,
    .voids_dump = true,
    .summary = "a dump with the nodes of several Swarms",
    .why =
        "A Raft group has one leader. A dump with two leaders mixes two Swarms, or two moments around an election. "
        "Their managers are not one group, so every command refuses the dump.\n"
        "Source: https://docs.docker.com/engine/swarm/raft/",
    .fix = "Make one dump for each Swarm, in one call.",
    .automatic = by_hand::kElsewhere,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::several_swarms
