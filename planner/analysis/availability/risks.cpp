#include "planner/analysis/availability/risks.hpp"

#include <algorithm>
#include <set>

#include "planner/analysis/application/member_hosts.hpp"

namespace planner::availability {

using application::HostIndex;

Risks::Risks(const model::Cluster& cluster, const application::Application& application) : application_(application) {
  of_domain_.resize(cluster.topology.domains.size());
  for (const model::DomainIndex index : cluster.topology.domains.indices()) {
    const model::FailureDomain& domain = cluster.topology.domains[index];
    const bool is_edge = domain.place && cluster.topology.places[*domain.place].edge;
    if (domain.p.value_or(0) > 0 && !is_edge)
      of_domain_[index] = risks_.push_back({{index}, level_named(domain.level), *domain.p, domain.failures_per_year});
  }
  measure_depths();

  of_machine_.resize(application.hosts.size());
  if (cluster.node_p.value_or(0) == 0) return;
  const std::size_t level = level_named(std::string(model::name_of(model::Level::node)));
  for (const HostIndex host : application.hosts.indices())
    if (application.hosts[host].machine)
      of_machine_[host] =
          risks_.push_back({{std::nullopt, host}, level, *cluster.node_p, cluster.node_failures_per_year});
}

std::size_t Risks::level_named(const std::string& name) {
  const auto found = std::ranges::find(levels_, name, &RiskLevel::name);
  if (found != levels_.end()) return at(found - levels_.begin());
  levels_.push_back({name});
  return levels_.size() - 1;
}

/// Declared domains of one kind may overlap.
void Risks::measure_depths() {
  std::vector<int> counts;
  for (const std::vector<model::DomainIndex>& domains : application_.domains_of) {
    counts.assign(levels_.size(), 0);
    for (const model::DomainIndex domain : domains) {
      if (!of_domain_[domain]) continue;
      const std::size_t level = risks_[*of_domain_[domain]].level;
      levels_[level].depth = std::max(levels_[level].depth, ++counts[level]);
    }
  }
}

/// With links, any domain may lie on the route between two others.
std::vector<RiskIndex> Risks::of(const application::Part& part) const {
  const std::vector<const std::vector<HostIndex>*> listed = application::hosts_of(application_, part);
  std::set<const std::vector<HostIndex>*> lists(listed.begin(), listed.end());
  if (application_.links) lists.insert(&application_.links->relays);

  std::vector<RiskIndex> found;
  std::vector<bool> known(risks_.size(), false);
  const auto add = [&](const std::optional<RiskIndex>& risk) {
    if (!risk || known[at(risk->value())]) return;
    known[at(risk->value())] = true;
    found.push_back(*risk);
  };
  for (const std::vector<HostIndex>* hosts : lists)
    for (const HostIndex host : *hosts) {
      add(of_machine_[host]);
      for (const model::DomainIndex domain : application_.domains_of[host]) add(of_domain_[domain]);
    }
  if (application_.links) std::ranges::for_each(of_domain_, add);
  std::ranges::sort(found);
  return found;
}

}  // namespace planner::availability
