#include "planner/analysis/geodns/providers.hpp"

namespace planner::geodns {

std::vector<std::string> clients_against_distance(const DecisionTable& table) {
  std::vector<std::string> clients;
  for (const Row& row : table.rows)
    if (!is_by_distance(table, row.order)) clients.emplace_back(row.country);
  for (const NetworkRow& network : table.networks) clients.push_back(network.name);
  return clients;
}

}  // namespace planner::geodns
