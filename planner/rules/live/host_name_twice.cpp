// Nodes of a running Swarm with the same host name.
#include <fmt/format.h>

#include <map>

#include "planner/rules/rule.hpp"
#include "planner/text/shell_word.hpp"
#include "planner/text/wording.hpp"

namespace planner::rules::host_name_twice {
namespace {

constexpr text::SourceFile bad[] = {{"nodes.json", R"([
  { "ID": "n1", "Description": { "Hostname": "fra-1" } },
  { "ID": "n2", "Description": { "Hostname": "fra-1" } }
]
)"}};

constexpr text::SourceFile good[] = {{"nodes.json", R"([
  { "ID": "n1", "Description": { "Hostname": "fra-1" } },
  { "ID": "n2", "Description": { "Hostname": "fra-2" } }
]
)"}};

/// An engine that left and joined again is a new node; the old entry stays, down.
std::string cure(const std::vector<const live::DumpedNode*>& nodes) {
  std::vector<std::string> dead;
  for (const live::DumpedNode* node : nodes)
    if (live::is_down(*node)) dead.push_back(node->id);
  if (dead.empty() || dead.size() == nodes.size())
    return "give each machine its own name (hostnamectl set-hostname), then restart its engine";
  return fmt::format("{} {} down, probably from before the machine joined again: docker node rm --force {}",
                     text::enumerate(dead), dead.size() == 1 ? "is" : "are", text::shell_word(dead.front()));
}

std::vector<text::Finding> check(const live::Dump& dump) {
  std::map<std::string_view, std::vector<const live::DumpedNode*>> by_name;
  for (const live::DumpedNode& node : dump.nodes)
    if (!node.hostname.empty()) by_name[node.hostname].push_back(&node);
  std::vector<text::Finding> findings;
  for (const auto& [name, nodes] : by_name) {
    if (nodes.size() < 2) continue;
    std::vector<std::string> ids;
    for (const live::DumpedNode* node : nodes) ids.push_back(node->id);
    findings.push_back(
        {.severity = text::Severity::warning,
         .message = fmt::format("{} nodes have the host name {} ({}): docker refuses it as ambiguous, and a "
                                "constraint on node.hostname matches all of them",
                                nodes.size(), name, text::enumerate(ids)),
         .where = nodes[1]->where,
         .place = std::string(name),
         .help = cure(nodes)});
  }
  return findings;
}

}  // namespace

extern const Rule rule{
    .name = "host-name-twice",
    .severity = text::Severity::warning,
    .summary = "two nodes of the running Swarm have the same host name",
    .why =
        "All `docker node` commands refuse a name that two nodes have, so scripts that label nodes by name fail. Only "
        "ids work. Often one of the two nodes is dead: an engine that leaves the Swarm and joins again is a new node, "
        "and the old one stays in the list until you remove it.\n"
        "Source: https://docs.docker.com/reference/cli/docker/node/rm/",
    .fix = "Remove the dead node, or rename one of the machines.",
    .automatic = by_hand::kRunning,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::host_name_twice
