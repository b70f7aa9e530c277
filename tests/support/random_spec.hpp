#pragma once
// Small random specs as TOML, for tests that need links, coordinates, edges, racks or declared domains.
#include <random>
#include <string>

#include "planner/base/model/cluster.hpp"

namespace planner::test {

struct SpecWish {
  bool hub = false;     // the first region has no manager, and most links lead there
  bool links = false;   // every core region is connected, and some links end at zones, racks and groups
  bool groups = false;  // some regions are in groups
  bool racks = false;
  bool edges = false;
  bool domains = false;        // up to three, of up to two kinds, over places, hosts and roles; they may overlap
  bool whole_domains = false;  // declared domains name only regions and zones
  bool scaling = false;        // autoscaled pools
  bool workers = true;
  bool goals = false;  // survive for some levels, and sometimes a joint goal
  bool locations = false;
  bool rtts = false;      // on most links
  bool measured = false;  // some cells of [latency], between places of any level
  int most_managers = 9;
  int most_regions = 4;
};

struct RandomSpec {
  std::string text;
  model::Cluster cluster;
};

/// A valid spec with at least one manager.
RandomSpec random_spec(std::mt19937& random, const SpecWish& wish);

/// Returns 0 … below − 1.
int draw(std::mt19937& random, int below);

}  // namespace planner::test
