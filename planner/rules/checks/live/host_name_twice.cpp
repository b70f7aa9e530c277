// Nodes of a running Swarm with the same host name.
#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/wording/return_words.hpp"

namespace planner::rules::host_name_twice {
namespace {

/// An engine that left and joined again is a new node; the old entry stays, down.
std::string cure(const std::vector<const live::Node*>& nodes) {
  std::vector<const live::Node*> dead;
  std::vector<std::string> ids;
  for (const live::Node* node : nodes)
    if (live::is_down(*node)) {
      dead.push_back(node);
      ids.push_back(node->id);
    }
  const auto without_address = [](const live::Node* node) { return node->manager && node->manager->endpoint.empty(); };
  if (dead.empty() && std::ranges::count_if(nodes, without_address) > 1)
    return "restart neither yet: if they are one machine, the older entry has no vote. swarmplan tells that from the "
           "output of docker node inspect $(docker node ls -q)";
  if (dead.empty() || dead.size() == nodes.size())
    return "give each machine its own name (hostnamectl set-hostname), then restart its engine; of managers one at a "
           "time, and only while all others are up";
  const std::string id = id_word(*dead.front());
  return fmt::format("{} {} down, probably from before the machine joined again: {}docker node rm --force {}",
                     text::enumerate(ids), ids.size() == 1 ? "is" : "are",
                     dead.front()->manager ? fmt::format("docker node demote {} && ", id) : "", id);
}

std::vector<text::Finding> check(const live::Swarm& dump) {
  std::map<std::string_view, std::vector<const live::Node*>> by_name;
  for (const live::Node& node : dump.nodes)
    if (!node.hostname.empty() && !live::is_replaced(node)) by_name[node.hostname].push_back(&node);
  std::vector<text::Finding> findings;
  for (const auto& [name, nodes] : by_name) {
    if (nodes.size() < 2) continue;
    std::vector<std::string> ids;
    for (const live::Node* node : nodes) ids.push_back(node->id);
    findings.push_back(
        {.severity = text::Severity::warning,
         .message = {fmt::format("{} nodes have the host name {} ({})", nodes.size(), name, text::enumerate(ids)),
                     "docker refuses it as ambiguous, and a constraint on node.hostname matches all of them"},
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
    .harm = model::Harm::none,
    .fix_has_command = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::host_name_twice
