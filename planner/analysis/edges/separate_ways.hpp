#pragma once
// How many ways an edge has to its homes that no single loss breaks together.
#include <cstdint>
#include <vector>

#include "planner/analysis/edges/way_home.hpp"

namespace planner::edges {

/// One step follows one link.
constexpr std::int64_t kSeparateWaysSteps = 20'000;

struct SeparateWays {
  int count = 0;
  int at_most = 0;          // equal to `count` unless the steps ran out
  std::vector<int> shared;  // losses that break every way; only where `count` is 1. Without places inside another one
};

class WayCounter {
 public:
  /// Keeps references.
  WayCounter(const Network& network, const model::Topology& topology);

  SeparateWays count(const Edge& edge, std::int64_t steps = kSeparateWaysSteps);

 private:
  struct Search;

  template <class Spared>
  std::vector<int> losses_of(std::vector<int> near, const Edge& edge, Spared spared);
  std::vector<int> losses_breaking(const Edge& edge, const Way& way);
  int most_by_ends(const Edge& edge);
  std::vector<Way> one_after_another(const Edge& edge);
  std::vector<int> shared_by_all(const Edge& edge, const Way& way);

  const Network& network_;
  const model::Topology& topology_;
  Outage outage_;
  Wayfinder finder_;
};

}  // namespace planner::edges
