#pragma once
// Describes how clients get to the load balancers of the entry: through the answers of DNS, and through edges, which
// forward requests to their home regions. The entry stops if some clients get no answer, even while load balancers are
// left. The module `geodns` provides the function, because it knows the routes and the health checks.
#include <functional>
#include <string>
#include <vector>

#include "planner/analysis/application/part_outcome.hpp"

namespace planner::application {

struct ClientPaths {
  /// Returns State::works if all clients get an answer after the loss, and State::recovers if they do once DNS has
  /// dropped the edges without a home. The counts of members are not set.
  std::function<Outcome(const HostLoss&)> after;
  /// The loss of one of these machines may take the answer from clients. Each sorted list has those with one task, such
  /// as the relays of tunnels.
  std::vector<std::vector<HostIndex>> hosts;
  /// Clients get these edges while nothing is lost.
  std::vector<model::PlaceIndex> edges;
  /// If true, the health check takes an edge without a home out of DNS.
  bool drops_edges = false;
  /// Some clients get only these regions from DNS, so one of them must answer. The list is empty if any load balancer
  /// of the entry will do.
  std::vector<model::PlaceIndex> needed;
  /// If false, nothing answers the health check. DNS then keeps every region of `needed`, so all of them must answer.
  bool fails_over = true;
  /// These nodes are the only DNS servers of the zone. The list is empty if a server is outside the layout.
  std::vector<HostIndex> name_servers;
  std::string fix_for_edges;  // This advice makes clients leave an edge without a home.
};

}  // namespace planner::application
