// Nodes of a running Swarm with the same host name.
#include <fmt/format.h>

#include <map>

#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::host_name_twice {
namespace {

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

extern const RulePage page;  // host_name_twice.md

extern const Rule rule{
    .name = "host-name-twice",
    .severity = text::Severity::warning,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::host_name_twice
