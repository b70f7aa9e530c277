#pragma once
// Problems that DNS cannot hide: load balancers that clients cannot reach, and losses that leave no load balancer, only
// one far away, or only one outside the places of [residency].
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "planner/analysis/geodns/decision_table.hpp"
#include "planner/base/model/cluster.hpp"

namespace planner::geodns {

struct BorderCrossing {
  model::DomainIndex lost{};
  std::vector<std::string> countries;      // served inside until then
  std::vector<model::PlaceIndex> regions;  // outside, which serve them then; sorted
};

/// Tries every country after the loss of each failure domain: regions first, groups last. A country is listed once,
/// with the first loss that sends it out. An edge counts as its first home, to which it passes what clients write.
std::vector<BorderCrossing> border_crossings(const model::Cluster& cluster, const DecisionTable& table);

/// Load balancers of several regions that have the same address.
struct SharedAddress {
  std::string address;
  std::vector<model::PlaceIndex> regions;
};

/// While `region` is down, most of the countries that it serves get `next`.
struct SecondChoice {
  model::PlaceIndex region{}, next{};
  std::vector<std::string_view> countries;  // those
  int km = 0;                               // from the second choice of any country that it serves: the least
};

/// Countries that [residency].users keeps in one region, or in none that has a load balancer.
struct OnlyAnswer {
  std::optional<model::PlaceIndex> region;
  std::vector<std::string> countries;
};

struct Weaknesses {
  /// The smallest zone, rack or declared domain that holds every load balancer, but not every node.
  std::optional<model::DomainIndex> takes_all;
  std::vector<model::NodeIndex> without_public;  // load balancers with a private address, or none while others have one
  std::vector<SharedAddress> shared;             // by address
  std::vector<model::PlaceIndex> without_ipv4;   // regions whose load balancers have IPv6 addresses only
  std::vector<model::PlaceIndex> by_name;        // regions with a load balancer that has a name, no address
  std::vector<SecondChoice> second;              // by region
  std::vector<OnlyAnswer> only;                  // by region, first none
  std::optional<model::DomainIndex> name_servers;  // the smallest place that holds all of [dns].servers, two or more
  std::vector<BorderCrossing> crossings;
};

/// Requires [dns].
Weaknesses find_weaknesses(const model::Cluster& cluster, const DecisionTable& table);

}  // namespace planner::geodns
