// Counts the votes in each failure domain.
#include "planner/analysis/roles/exposure.hpp"

#include <algorithm>
#include <iterator>
#include <map>

namespace planner::roles {

Members members_before(std::span<const Machine> machines) {
  Members members;
  for (std::size_t i = 0; i < machines.size(); ++i)
    if (machines[i].before) (machines[i].lost ? members.lost : members.up).push_back(i);
  return members;
}

Members members_after(std::span<const Machine> machines) {
  Members members;
  for (std::size_t i = 0; i < machines.size(); ++i)
    if (machines[i].after) members.up.push_back(i);
  return members;
}

std::vector<int> fatal_domains(std::span<const Machine> machines, const Members& members) {
  std::map<int, int> votes;
  for (const std::size_t machine : members.up)
    for (const int domain : machines[machine].domains) ++votes[domain];
  std::vector<int> fatal;
  for (const auto& [domain, count] : votes)
    if (count > members.tolerated()) fatal.push_back(domain);
  return fatal;
}

SafetyBaseline safety_baseline_of(std::span<const Machine> machines) {
  const Members before = members_before(machines), after = members_after(machines);
  SafetyBaseline baseline{{}, std::min({3, before.size(), after.size()})};
  std::ranges::set_union(fatal_domains(machines, before), fatal_domains(machines, after),
                         std::back_inserter(baseline.accepted));
  return baseline;
}

std::vector<int> exposed_domains(const std::vector<int>& fatal, const SafetyBaseline& baseline) {
  std::vector<int> exposed;
  std::ranges::set_difference(fatal, baseline.accepted, std::back_inserter(exposed));
  return exposed;
}

}  // namespace planner::roles
