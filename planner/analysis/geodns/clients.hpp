#pragma once
// Users in groups that DNS sends to the same regions: countries, or the parts of a country that DNS tells apart.
#include <vector>

#include "planner/analysis/geodns/decision_table.hpp"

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

}  // namespace planner::geodns
