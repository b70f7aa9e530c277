// Sorts the promotions and demotions that would bring a running Swarm back to its spec into the safe order that
// roles/role_order.hpp finds.
#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "planner/analysis/drift/differences.hpp"
#include "planner/analysis/roles/role_order.hpp"
#include "planner/base/text/shell_word.hpp"

namespace planner::drift {
namespace {

/// Describes the running nodes with their present roles and failure domains. A node that the spec does not list is in
/// the places that its labels name.
std::vector<roles::Machine> machines_as_they_are(const model::Topology& planned, const live::Dump& dump,
                                                 const MatchedNodes& matched) {
  IndexedVector<model::NodeIndex, std::vector<int>> domains(planned.nodes.size(), std::vector<int>());
  std::map<std::pair<std::string_view, std::string_view>, int> places;
  for (const model::DomainIndex index : planned.domains.indices()) {
    const model::FailureDomain& domain = planned.domains[index];
    for (const model::NodeIndex node : model::nodes_of(planned, domain)) domains[node].push_back(index.value());
    if (domain.place) places[{domain.level, domain.id}] = index.value();
  }
  std::vector<roles::Machine> machines;
  for (const RunningNode& running : matched.running) {
    const live::DumpedNode& node = dump.nodes[running.number];
    roles::Machine& machine = machines.emplace_back();
    machine.before = machine.after = node.manager.has_value();
    machine.leader = node.manager && node.manager->leader;
    machine.spare = running.node && !live::is_down(node);
    if (running.node) machine.domains = domains[*running.node];
    for (const live::DumpedLabel& label : node.labels)
      if (const auto place = places.find({label.key, label.value}); !running.node && place != places.end())
        machine.domains.push_back(place->second);
    std::ranges::sort(machine.domains);
  }
  return machines;
}

}  // namespace

bool changes_role(const Difference& difference) {
  return difference.mend.act == Mend::Act::promote || difference.mend.act == Mend::Act::demote;
}

std::string order_role_changes(std::vector<Difference>& differences, const model::Topology& planned,
                               const live::Dump& dump, const MatchedNodes& matched, const std::string& spec) {
  const auto first = std::ranges::find_if(differences, changes_role);
  if (first == differences.end()) return {};
  std::map<std::string, std::size_t> numbers;
  for (std::size_t i = 0; i < matched.running.size(); ++i) numbers.emplace(matched.running[i].name, i);
  std::vector<roles::Machine> machines = machines_as_they_are(planned, dump, matched);
  for (const Difference& difference : differences) {
    const bool lost = difference.mend.act == Mend::Act::demote_lost || difference.mend.act == Mend::Act::remove_lost;
    if (!lost && !changes_role(difference)) continue;
    roles::Machine& machine = machines[numbers.at(difference.node)];
    machine.after = difference.mend.act == Mend::Act::promote;
    machine.lost = lost;
    machine.spare = false;
  }
  if (roles::members_before(machines).tolerated() < 0 || roles::members_after(machines).up.empty()) return {};
  const std::vector<roles::RoleChange> changes = roles::order_roles(machines, roles::Detours::none).changes;
  std::vector<std::size_t> turn(machines.size(), 0);
  for (std::size_t i = 0; i < changes.size(); ++i) turn[changes[i].machine] = i + 1;
  std::ranges::stable_sort(first, std::find_if_not(first, differences.end(), changes_role), {},
                           [&](const Difference& difference) { return turn[numbers.at(difference.node)]; });
  const int exposed = roles::count_exposed(machines, changes);
  if (exposed == 0 ||
      exposed == roles::count_exposed(machines, roles::order_roles(machines, roles::Detours::allowed).changes))
    return {};
  return fmt::format(
      "Between these changes of roles the Swarm survives less than before and after. There is a safer order, which "
      "changes the role of another node for a while: swarmplan migrate --live {}",
      text::shell_word(spec));
}

}  // namespace planner::drift
