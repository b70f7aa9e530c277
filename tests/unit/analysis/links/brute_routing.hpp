#pragma once
// The oracle for routing: spreads labels along joins, and tries every subset of links and sites. Shares no code with
// planner/.
#include <array>
#include <random>
#include <string>
#include <vector>

#include "planner/analysis/links/partition_cuts.hpp"
#include "planner/analysis/links/routing.hpp"

namespace planner::test {

struct NamedRouting {
  links::Routing routing;
  std::vector<std::string> sites;
  std::vector<std::array<std::string, 2>> links;

  links::RoutingNames names() const { return {sites, links}; }
};

/// A random routing: several parts in each site, links that end at parts, with no join or several, parallel links,
/// unevenly distributed managers. Ids are not in the order of sites.
NamedRouting random_routing(std::mt19937& random, int sites, int links, int managers);

/// By site: the lowest site of its side, −1 if it is down.
std::vector<int> brute_sides(const links::Routing& routing, const std::vector<bool>& parts,
                             const std::vector<bool>& links);

/// The most managers on one side, without those in parts that are down.
int brute_heaviest(const links::Routing& routing, const std::vector<bool>& parts, const std::vector<bool>& links);

/// All minimal sets of up to `within` elements, in the documented order. At most 20 elements.
std::vector<std::vector<links::RoutingElement>> brute_cuts(const NamedRouting& named, bool sites_fail, int within);

}  // namespace planner::test
