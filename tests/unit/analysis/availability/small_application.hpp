#pragma once
// Small random applications with failure rates, and their downtime by brute force over all states and all placements.
// It knows the machines and the rules of placement by itself, and uses nothing of the analysis.
#include <cstdint>
#include <string>
#include <vector>

namespace planner::test {

using Hosts = unsigned;  // a bit for each host

/// A host, a zone or a power feed.
struct Fallible {
  Hosts hosts = 0;
  double p = 0, failures_per_year = 0;
};

enum class Runs : std::uint8_t { database, web, members };

struct SmallPart {
  Runs runs = Runs::web;
  Hosts allowed = 0;                         // where it may restart
  std::vector<std::vector<int>> placements;  // each has the host of every task
};

struct SmallApplication {
  std::string spec;
  int hosts = 0;
  Hosts managers = 0;
  std::vector<Fallible> fallible;
  std::vector<SmallPart> parts;
  bool pinned = false;  // Swarm has no choice
};

SmallApplication draw_small_application(std::uint64_t seed);

/// From the loss of a node until its tasks start elsewhere, without their restart delay.
struct RestartSeconds {
  double same_leader = 0, new_leader = 0;
};

/// With the placement that is worst.
double minutes_by_force(const SmallApplication& drawn, const RestartSeconds& restart);

}  // namespace planner::test
