// Finds the managers of each domain, and whether domains are disjoint, nested, or overlap.
#include "planner/analysis/quorum/domains.hpp"

#include <algorithm>
#include <numeric>
#include <utility>

#include "planner/base/text/index.hpp"

namespace planner::quorum {
namespace {

// Managers are numbered in node order, and the nodes of a place are consecutive, so its managers are, too.
std::vector<int> managers_inside(const model::Topology& topology, const model::FailureDomain& domain,
                                 std::span<const model::NodeIndex> managers) {
  const auto number_from = [&](model::NodeIndex node) {
    return static_cast<int>(std::lower_bound(managers.begin(), managers.end(), node) - managers.begin());
  };
  std::vector<int> inside;
  if (domain.place) {
    const model::Place& place = topology.places[*domain.place];
    const int first = number_from(place.first_node);
    inside.resize(at(number_from(place.first_node + place.node_count) - first));
    std::iota(inside.begin(), inside.end(), first);
    return inside;
  }
  for (const model::NodeIndex node : domain.nodes) {
    const int number = number_from(node);
    if (number < static_cast<int>(managers.size()) && managers[at(number)] == node) inside.push_back(number);
  }
  return inside;
}

bool are_disjoint(std::span<const Domain> domains, int managers) {
  std::vector<bool> taken(at(managers), false);
  for (const Domain& domain : domains)
    for (const int manager : domain.managers) {
      if (taken[at(manager)]) return false;
      taken[at(manager)] = true;
    }
  return true;
}

// Marks `domain` as the innermost one around its managers. Returns the previous one, −1 if there was none, or nullopt
// if there were several.
std::optional<int> enter(std::vector<int>& innermost, const Domain& domain, int mark) {
  const int around = innermost[at(domain.managers.front())];
  for (const int manager : domain.managers)
    if (innermost[at(manager)] != around) return std::nullopt;
  for (const int manager : domain.managers) innermost[at(manager)] = mark;
  return around;
}

// Sorts domains by id. Updates the parents' positions, and fills in children and `covered`.
std::vector<NestedDomain> sorted_by_id(const std::vector<NestedDomain>& domains) {
  std::vector<std::size_t> order(domains.size());
  std::iota(order.begin(), order.end(), 0U);
  std::ranges::sort(order, {}, [&](std::size_t i) { return domains[i].id; });
  std::vector<int> position(domains.size());
  for (std::size_t i = 0; i < order.size(); ++i) position[order[i]] = static_cast<int>(i);
  std::vector<NestedDomain> result;
  for (const std::size_t i : order) result.push_back(domains[i]);
  std::vector<int> inside(result.size(), 0);
  for (std::size_t i = 0; i < result.size(); ++i) {
    if (!result[i].parent) continue;
    result[i].parent = position[at(*result[i].parent)];
    const auto parent = at(*result[i].parent);
    result[parent].children.push_back(static_cast<int>(i));
    inside[parent] += result[i].weight;
    result[parent].covered = inside[parent] == result[parent].weight;
  }
  return result;
}

}  // namespace

std::vector<Domain> domains_of(const model::Topology& topology, std::span<const model::NodeIndex> managers) {
  std::vector<Domain> result;
  result.reserve(topology.domains.size());
  for (const model::FailureDomain& domain : topology.domains)
    result.push_back({domain.id, managers_inside(topology, domain, managers)});
  return result;
}

std::vector<LevelDomains> by_level(const model::Topology& topology, std::span<const Domain> domains, int managers) {
  std::vector<LevelDomains> levels;
  for (const std::string& level : topology.levels) {
    if (level == model::name_of(model::Level::node)) continue;
    LevelDomains found{level, 0, {}, true};
    for (std::size_t i = 0; i < domains.size(); ++i) {
      if (topology.domains[model::DomainIndex(i)].level != level) continue;
      ++found.total;
      if (!domains[i].managers.empty()) found.domains.push_back(domains[i]);
    }
    std::ranges::sort(found.domains, {}, &Domain::id);
    found.disjoint = are_disjoint(found.domains, managers);
    levels.push_back(std::move(found));
  }
  return levels;
}

// Adds domains from the heaviest down. Each must lie entirely inside one innermost domain or outside all, because a
// lighter domain cannot contain a heavier one. If it is as heavy as the domain around it, both have the same managers.
std::optional<std::vector<NestedDomain>> nest(std::span<const Domain> domains, int managers) {
  std::vector<const Domain*> downwards;
  for (const Domain& domain : domains)
    if (!domain.managers.empty()) downwards.push_back(&domain);
  std::ranges::sort(downwards, {}, [](const Domain* domain) { return std::pair(-domain->weight(), domain->id); });
  std::vector<NestedDomain> kept;
  std::vector<int> innermost(at(managers), -1);
  for (const Domain* domain : downwards) {
    const std::optional<int> around = enter(innermost, *domain, static_cast<int>(kept.size()));
    if (!around) return std::nullopt;
    if (*around >= 0 && kept[at(*around)].weight == domain->weight()) {
      for (const int manager : domain->managers) innermost[at(manager)] = *around;
      continue;
    }
    kept.push_back({domain->id, domain->weight(), *around < 0 ? std::nullopt : around, {}, false});
  }
  return sorted_by_id(kept);
}

std::vector<NestedDomain> side_by_side(std::span<const Domain> domains) {
  std::vector<NestedDomain> result;
  for (const Domain& domain : domains) result.push_back({domain.id, domain.weight(), std::nullopt, {}, false});
  std::ranges::sort(result, {}, &NestedDomain::id);
  return result;
}

}  // namespace planner::quorum
