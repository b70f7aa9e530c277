#pragma once
// The oracle: tries every subset of the domains. Shares no code with planner/analysis/quorum.
#include <cstdint>
#include <map>
#include <optional>
#include <random>
#include <string>
#include <vector>

#include "planner/base/model/cluster.hpp"

namespace planner::test {

using IdSets = std::vector<std::vector<std::string>>;

struct BruteLevel {
  int domains = 0;
  int survives = 0;
  std::optional<int> spare;
  std::optional<int> smallest;
  IdSets cuts;                              // all minimal ones, in the documented order
  std::vector<int> least_left, most_left;   // by number of lost domains − 1
  std::vector<std::uint64_t> fatal, total;  // the same
};

int brute_majority(int managers);

/// Every domain of the level, including `node`, as ids and bits of managers.
std::vector<std::pair<std::string, std::uint64_t>> brute_domains(const model::Cluster& cluster,
                                                                 const std::string& level);

BruteLevel brute_level(const model::Cluster& cluster, const std::string& level);

/// Minimal cut sets of all domains except nodes, one for each set of managers.
IdSets brute_mixed(const model::Cluster& cluster);

/// Managers left after the worst loss of a goal. `disjoint`: only domains that share no node.
int brute_goal(const model::Cluster& cluster, const std::map<std::string, int>& losses, bool disjoint);

/// At most 14 managers and `domains` domains of places; some have groups, some racks.
model::Cluster random_layout(std::mt19937& random, std::size_t domains);

/// Up to four further domains of up to two kinds, over places and single nodes; they may overlap or be equal.
void declare_at_random(model::Cluster& cluster, std::mt19937& random);

/// Returns 0 … below − 1.
int any(std::mt19937& random, int below);

}  // namespace planner::test
