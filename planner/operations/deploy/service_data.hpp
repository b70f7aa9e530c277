// Says where a service has its data in a running Swarm, in the terms in which planner/analysis/left_data compares it.
#pragma once

#include <set>
#include <string>

#include "planner/analysis/left_data/data_changes.hpp"
#include "planner/operations/deploy/refusals.hpp"

namespace planner::deploy {

class ServiceData {
 public:
  /// What `requested` declares about its data also holds for `spec`, which may be the service that runs.
  ServiceData(const ServiceSpec& spec, const model::Service& requested, const Request& request);

  left_data::StoredData stored;
  stackfile::KeptData kept;

  bool is_local() const { return left_data::has_local_data(stored); }
  /// Returns names that are equal for all nodes that reach the same copy of the data.
  std::set<std::string> places_of(const Nodes& nodes) const;
  /// Returns those of the nodes that cannot reach the data that is on `homes`.
  Nodes without_data(Nodes nodes, const Nodes& homes) const;
  /// Returns `stored` with these as the nodes that may run the service.
  left_data::StoredData on(const Nodes& nodes) const;

 private:
  std::string place_of(const Node& node) const;

  std::string level_;  // "node", "zone" or "region": the narrowest that a mount is confined to
  bool has_one_place_ = false;
};

/// Returns the data of a running service. It has none in a folder for whose lack it has never started.
ServiceData data_of_running(const RunningService& running, const model::Service& requested, const Request& request);

/// Returns the nodes on which the service runs, or else the one on which it ran last.
Nodes homes_of(const RunningService& running, const Swarm& swarm);

/// Returns the lines that say how to pin the service to the node.
std::string pin_lines(const RequestedStack& stack, const RequestedService& service, const Node& node);

/// Refuses if `change` would start without the data of `running`, which is its present version or its predecessor.
void check_kept_mounts(const Check& check, const RunningService& running, const ServiceChange& change);
void check_kept_nodes(const Check& check, const RequestedStack& stack, const RunningService& running,
                      const ServiceChange& change);

/// Refuses a single task that may start on any of these nodes, while Swarm does not show which has its data.
void refuse_unpinned_start(const Check& check, const RequestedStack& stack, const ServiceChange& change,
                           const Nodes& usable);

/// Returns true if the other members of a data quorum keep the data of this service when its task is replaced.
bool is_quorum_member(const Check& check, const RequestedStack& stack, const RequestedService& service);

/// After a deploy, returns a problem for each service that has moved away from its data without permission, and adds a
/// note for the others.
std::vector<Problem> data_lost_in(const Check& check, const Swarm& after);

}  // namespace planner::deploy
