#pragma once
// Describes a loss (hosts that fail at the same moment) and the network partition that it causes when traffic was
// routed through the lost hosts or places. A place is a region, a zone or a rack. The failure analysis uses the
// partition to find the hosts that the leader of the managers no longer reaches, and whose tasks Swarm replaces.
// `application` is the model of the Swarm that numbers the hosts and holds the Links.
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "planner/analysis/application/application.hpp"
#include "planner/analysis/links/reachability.hpp"

namespace planner::application {

/// Says which places still reach each other, and what the leader makes of that.
struct Partition {
  links::Reachability reached;
  /// Lists, for each manager that may become the leader, the hosts that it does not reach. Managers that reach the same
  /// classes share a list. There are no lists if the managers have no quorum. HostRuns are sorted ranges of host
  /// indices.
  std::vector<HostRuns> unreached = {};
  /// Lists the hosts that reach neither a possible leader nor any manager that such a leader reaches. They are in every
  /// list of `unreached`, and are cut off whichever manager leads, whereas a host that is only in `unreached` may stay
  /// connected through another manager. The value is set only if links fail themselves, rather than with a host or a
  /// place.
  std::optional<HostRuns> apart = {};
};

/// Describes everything that is lost at the same moment.
struct HostLoss {
  HostRuns down;                                    // These hosts have failed.
  HostRuns without_tasks;                           // The set has `down` and the drained hosts.
  std::vector<model::PlaceIndex> places = {};       // These places are down as a whole.
  std::shared_ptr<const Partition> partition = {};  // The pointer is null if all remaining hosts reach each other.
  /// All traffic between the two places of each pair has stopped. `partition` has the effect on the Swarm.
  std::vector<std::pair<model::PlaceIndex, model::PlaceIndex>> cuts = {};
};

/// Describes a family of losses by level and count. For example, {{"zone", 2}, {"node", 1}} means any two zones
/// together with any one node.
using AnyLoss = std::vector<std::pair<std::string, int>>;

/// Says whether some loss of an AnyLoss partitions the network. With `too_many_to_try` the answer is unknown,
/// because the family has too many losses to check.
enum class Partitioning { never, sometimes, too_many_to_try };

/// Represents the network links between the places, and caches the partitions that losses cause.
struct Links {
  /// Computes the partition after a loss, or nullopt if there is none. The `failure` module provides the function.
  std::function<std::optional<Partition>(const Application&, const HostLoss&)> find;
  /// These nodes forward the packets of tunnels between other regions. The list is sorted.
  std::vector<HostIndex> relays;
  bool already_partitioned = false;  // Some places do not reach each other even before a loss.
  std::size_t cost = 1;              // Estimates the work of one call of `find`, as the number of hosts and links.
  /// Caches the partitions by the hosts and places that are down.
  std::map<std::pair<HostRuns, std::vector<model::PlaceIndex>>, std::shared_ptr<const Partition>> known = {};
  /// Caches, for each family of losses, whether one of them partitions the network.
  std::map<AnyLoss, Partitioning> partitioning = {};
};

/// Returns `partition` with Partition::unreached filled in. If `cut` says that links were cut, it also fills in
/// Partition::apart.
std::shared_ptr<const Partition> seen_by_leaders(const Application& application, const HostLoss& loss,
                                                 Partition partition, bool cut = false);

/// Returns `loss` with the partition that it causes, if any.
HostLoss with_links(const Application& application, HostLoss loss);

}  // namespace planner::application
