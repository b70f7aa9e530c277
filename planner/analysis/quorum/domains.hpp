#pragma once
// Failure domains as sets of managers, and whether these sets are disjoint or nested.
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/model/topology.hpp"

namespace planner::quorum {

struct Domain {
  std::string_view id;        // refers to the topology's string
  std::vector<int> managers;  // numbered from 0 in node order; sorted

  int weight() const { return static_cast<int>(managers.size()); }
};

/// One level other than `node`.
struct LevelDomains {
  std::string_view level;
  int total = 0;                // with or without managers
  std::vector<Domain> domains;  // only those with managers, by id
  bool disjoint = true;         // no manager is in two of them
};

/// Returns every failure domain with its managers, even if it has none, in the order of Topology::domains.
std::vector<Domain> domains_of(const model::Topology& topology, std::span<const model::NodeIndex> managers);

/// Returns the levels except `node`, in the order of Topology::levels. `domains` must be the result of domains_of.
std::vector<LevelDomains> by_level(const model::Topology& topology, std::span<const Domain> domains, int managers);

/// A domain of a nested family: any two are disjoint or one contains the other, and no two have the same managers.
struct NestedDomain {
  std::string_view id;
  int weight = 0;
  std::optional<int> parent;  // the smallest domain around it
  std::vector<int> children;
  bool covered = false;  // the children contain all its managers
};

/// Returns the nested family by id. Domains with the same managers are represented by the first by name. Returns
/// nullopt if two domains overlap without nesting.
std::optional<std::vector<NestedDomain>> nest(std::span<const Domain> domains, int managers);

/// The same for domains that are known to be disjoint.
std::vector<NestedDomain> side_by_side(std::span<const Domain> domains);

}  // namespace planner::quorum
