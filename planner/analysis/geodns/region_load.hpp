#pragma once
// Which share of the users each region gets from DNS and from edges, and what its machines carry.
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "planner/analysis/edges/edges_after.hpp"
#include "planner/analysis/geodns/decision_table.hpp"
#include "planner/analysis/geodns/entrances.hpp"

namespace planner::geodns {

struct Clients {
  double users = 0;  // 0 … 1 of all
  Order order;
};

/// Whether all DNS servers and providers that the spec names know where in a country a client is.
bool divides_countries(const model::Dns& dns);

/// `table`: of the same cluster.
std::vector<Clients> clients_of(const model::Cluster& cluster, const DecisionTable& table);

/// 0 … 1 for each country, in the order of catalogue::all_countries(): where the users are. The sum is 1.
std::vector<double> users_by_country(const model::Cluster& cluster);

struct RegionLoad {
  model::PlaceIndex region{};
  double users = 0;  // 0 … 1 of all: those whom DNS sends here, and those of the edges that this region serves
  std::optional<std::int64_t> balancers;  // requests per second that its load balancers carry; nullopt: not stated
  std::optional<std::int64_t> hosts;      // that its service hosts carry; only where they serve their own region
};

/// The load at one moment.
struct Load {
  std::vector<RegionLoad> regions;      // those that get users, in place order
  double served = 1;                    // 0 … 1 of all users: those whom some region answers
  std::optional<std::int64_t> workers;  // requests per second that all workers of the Swarm carry together, because its
                                        // routing mesh takes any of them; nullopt: not stated
};

/// Null if the region gets no users.
const RegionLoad* load_in(const Load& load, model::PlaceIndex region);

/// Something that gets more requests than it carries.
struct Overload {
  std::string lost;                         // "eu.fra"; empty: nothing
  std::optional<model::PlaceIndex> region;  // nullopt: the workers of the whole Swarm
  bool hosts = false;                       // its service hosts, not its load balancers
  double users = 0;                         // share of all
  std::int64_t requests = 0;                // per second, at the busiest time
  std::int64_t carried = 0;
};

/// The most users that a region gets after any single loss.
struct MostUsers {
  model::PlaceIndex region{};
  double now = 0, most = 0;
  std::string lost;  // the loss after which it gets the most; empty: it never gets more than now
};

struct LoadJudged {
  std::vector<MostUsers> regions;   // by region
  std::vector<Overload> overloads;  // for each region, and the workers, the loss after which most is missing
  bool known = false;               // the spec says how many requests there are, and what something carries
};

/// `edges`: who serves them after the failure. The load before it, if `before`.
Load load_after(const model::Cluster& cluster, const failure::Failure& failure,
                const std::vector<edges::EdgeAfter>& edges, bool before = false);

/// The load now and after each single loss: of a group, region, zone, rack or declared domain.
/// `edges`: of the same cluster.
LoadJudged judge_load(const model::Cluster& cluster, const DecisionTable& table, const edges::Edges& edges);

/// Requests per second of this share of the users; nullopt if the spec does not say how many there are.
std::optional<std::int64_t> requests_of(const model::Cluster& cluster, double users);

struct UnstatedLoad {
  std::vector<model::PlaceIndex> regions;  // some load balancer there does not say it; in place order
  bool hosts = false;                      // some worker or service host does not

  bool any() const { return hosts || !regions.empty(); }
};

/// `judged`: of the same cluster. Returns nothing if the spec does not say how many requests there are.
UnstatedLoad find_unstated_load(const model::Cluster& cluster, const LoadJudged& judged);

}  // namespace planner::geodns
