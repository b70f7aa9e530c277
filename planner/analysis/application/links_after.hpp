#pragma once
// Which places still reach each other after a loss, and which hosts the leader of the managers no longer reaches.
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "planner/analysis/application/application.hpp"

namespace planner::application {

struct Partition {
  IndexedVector<model::PlaceIndex, int> class_of_place;  // -1: it reaches nothing
  std::vector<std::vector<bool>> reaches;                // class by class
  /// For each manager that may lead, the hosts that it does not reach; each list once. Empty without a quorum.
  std::vector<HostRuns> unreached = {};
  /// After a cut: the hosts that no manager of the quorum reaches. The others may find a manager that the leader
  /// reaches.
  std::optional<HostRuns> apart = {};
};

/// Everything that is lost at the same moment.
struct HostLoss {
  HostRuns down;
  HostRuns without_tasks;                           // down or drained
  std::vector<model::PlaceIndex> places = {};       // that are down as a whole
  std::shared_ptr<const Partition> partition = {};  // null: what is left reaches each other
};

/// Any so many domains of each level together, as in model::SurvivalGoal: {{"zone", 2}}, {{"node", 1}}.
using AnyLoss = std::vector<std::pair<std::string, int>>;

enum class Parting { never, sometimes, too_many_to_try };

/// The links of a layout. The room that knows the routing provides `find`; the rest remembers its answers.
struct Links {
  std::function<std::optional<Partition>(const Application&, const HostLoss&)> find;
  std::vector<HostIndex> relays;  // nodes that pass on the packets of tunnels between other regions; sorted
  bool parted = false;            // some places do not reach each other even before a loss
  std::size_t cost = 1;           // of one answer: hosts and links
  std::map<std::pair<HostRuns, std::vector<model::PlaceIndex>>, std::shared_ptr<const Partition>> known = {};
  std::map<AnyLoss, Parting> parting = {};
};

/// Fills in Partition::unreached, and after a `cut` Partition::apart.
std::shared_ptr<const Partition> seen_by_leaders(const Application& application, const HostLoss& loss,
                                                 Partition partition, bool cut = false);

/// The same loss with the partition that it causes.
HostLoss with_links(const Application& application, HostLoss loss);

}  // namespace planner::application
