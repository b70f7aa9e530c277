// A machine that leaves with --force, or is installed again, and then joins as a manager has two entries. The old one
// stays Reachable, because the new engine answers at its address, but that engine drops all messages for it: swarmkit
// manager/state/raft/raft.go, ProcessRaftMessage. tests/engines/swarm/trouble_on_engines shows that it has no vote.
#include "planner/input/live/manager_trouble.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <tuple>
#include <vector>

#include "planner/base/text/shell_word.hpp"

namespace planner::live {
namespace {

/// Returns false for the placeholder addresses that some engines report for a manager.
bool has_own_endpoint(const Node& node) {
  const std::string host = host_of_endpoint(node.manager->endpoint);
  return !host.empty() && host != "0.0.0.0" && host != "::" && host != "127.0.0.1";
}

/// Of the managers at one endpoint only one is alive. For some seconds the old one is still Ready.
void mark_by_endpoint(Swarm& dump) {
  std::map<std::string, std::vector<Node*>> at_endpoint;
  for (Node& node : dump.nodes)
    if (node.manager && has_own_endpoint(node)) at_endpoint[node.manager->endpoint].push_back(&node);
  for (const auto& [endpoint, nodes] : at_endpoint) {
    const Node* alive = *std::ranges::max_element(nodes, {}, [](const Node* node) {
      return std::tuple(node->manager->leader, node->state != "down", node->created, node->state == "ready");
    });
    for (Node* node : nodes)
      if (node != alive && !node->manager->leader) node->manager->successor = alive->id;
  }
}

/// The machine may have joined again as a worker, and a table shows no endpoints. Two machines may have one name, so
/// more must fit: the address, or a manager that is Down although something answers for it.
void mark_by_name(Swarm& dump) {
  std::map<std::string_view, const Node*> alive;
  for (const Node& node : dump.nodes)
    if (node.state != "down" && !node.hostname.empty() && (node.manager || !alive.contains(node.hostname)))
      alive[node.hostname] = &node;
  for (Node& node : dump.nodes) {
    const auto found = alive.find(node.hostname);
    if (!node.manager || node.manager->leader || node.state != "down" || is_replaced(node) || found == alive.end())
      continue;
    const Node& next = *found->second;
    const bool as_worker =
        !next.manager && has_own_endpoint(node) && next.address == host_of_endpoint(node.manager->endpoint);
    const bool answers_for_it = next.manager && node.manager->reachability == "reachable" &&
                                !(has_own_endpoint(node) && has_own_endpoint(next));
    if ((as_worker && node.manager->reachability == "unreachable") || answers_for_it) node.manager->successor = next.id;
  }
}

}  // namespace

std::string host_of_endpoint(std::string_view endpoint) {
  std::string_view host = endpoint.substr(0, endpoint.rfind(':'));
  if (host.starts_with('[') && host.ends_with(']')) host = host.substr(1, host.size() - 2);
  return std::string(host);
}

void mark_replaced_managers(Swarm& dump) {
  mark_by_endpoint(dump);
  mark_by_name(dump);
}

bool leader_has_changed(const Swarm& dump) {
  // One node alone may be one that is joining. A new leader makes all of them unknown that are not down.
  const auto unknown = std::ranges::count_if(
      dump.nodes, [](const Node& node) { return node.state == "unknown" && !node.hostname.empty(); });
  return unknown > 1 || dump.no_leader || !dump.earlier_leaders.empty() ||
         std::ranges::any_of(dump.nodes, &Node::awaits_new_leader);
}

std::string why_repair_first(const Swarm& dump) {
  const auto replaced = std::ranges::find_if(dump.nodes, is_replaced);
  const auto promoted = std::ranges::find_if(dump.nodes, awaits_promotion);
  const std::string what =
      replaced != dump.nodes.end()   ? fmt::format("The stale node of the manager {} has no vote", name_of(*replaced))
      : promoted != dump.nodes.end() ? fmt::format("The promotion of {} is not complete", name_of(*promoted))
      : leader_has_changed(dump)     ? "The leader has just changed"
                                     : "";
  if (what.empty()) return {};
  return fmt::format("{}, so stop, promote or demote no other manager yet: swarmplan lint {} says what to do first.",
                     what, text::shell_word(dump.file == "<stdin>" ? "-" : dump.file));
}

}  // namespace planner::live
