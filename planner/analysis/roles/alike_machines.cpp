// Finds the domains that decide whether a state is exposed, and groups the machines by them.
#include "planner/analysis/roles/alike_machines.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

namespace planner::roles {
namespace {

bool votes_now(const Machine& machine) { return machine.before && !machine.lost; }
bool may_vote(const Machine& machine) { return votes_now(machine) || machine.after || machine.spare; }

/// Returns the domains that are not accepted and lie in no other such domain. Of several domains with the same
/// machines, only the first is returned.
std::set<int> outermost_domains(std::span<const Machine> machines, const SafetyBaseline& baseline) {
  std::set<std::vector<int>> kinds;
  for (const Machine& machine : machines)
    if (may_vote(machine)) kinds.insert(exposed_domains(machine.domains, baseline));
  std::map<int, std::vector<int>> around;  // `around` maps each domain to the domains that contain all its machines.
  for (const std::vector<int>& domains : kinds)
    for (const int domain : domains)
      std::erase_if(around.try_emplace(domain, domains).first->second,
                    [&](int other) { return !std::ranges::binary_search(domains, other); });
  std::set<int> outermost;
  for (const auto& [domain, others] : around) {
    const int own = domain;
    const auto covers = [&](int other) { return other < own || !std::ranges::binary_search(around.at(other), own); };
    if (std::ranges::none_of(others, covers)) outermost.insert(domain);
  }
  return outermost;
}

}  // namespace

std::vector<MachineGroup> group_alike(std::span<const Machine> machines, const SafetyBaseline& baseline) {
  const std::set<int> deciding = outermost_domains(machines, baseline);
  std::map<std::tuple<std::vector<int>, WantedRole, bool>, std::size_t> known;
  std::vector<MachineGroup> groups;
  for (const bool managers : {true, false}) {
    for (std::size_t i = 0; i < machines.size(); ++i) {
      const Machine& machine = machines[i];
      if (!may_vote(machine) || votes_now(machine) != managers) continue;
      std::vector<int> domains = machine.domains;
      std::erase_if(domains, [&](int domain) { return !deciding.contains(domain); });
      const WantedRole wanted_role = machine.after ? WantedRole::wanted
                                     : managers    ? WantedRole::leaving
                                                   : WantedRole::spare;
      const bool leader = managers && machine.leader;
      const auto [found, fresh] = known.try_emplace({domains, wanted_role, leader}, groups.size());
      if (fresh) groups.push_back({std::move(domains), wanted_role, leader, {}, 0});
      groups[found->second].machines.push_back(i);
      groups[found->second].managers += managers ? 1 : 0;
    }
  }
  std::ranges::stable_sort(groups, {}, &MachineGroup::wanted_role);
  return groups;
}

}  // namespace planner::roles
