#pragma once
// Which places still reach each other after a loss, and which spots the leader of the managers no longer reaches.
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
  /// For each manager that may lead, the spots that it does not reach; each list once. Empty without a quorum.
  std::vector<SpotRuns> unreached = {};
  /// After a cut: the spots that no manager of the quorum reaches. The others may find a manager that the leader
  /// reaches.
  std::optional<SpotRuns> apart = {};
};

/// Everything that is lost at the same moment.
struct Loss {
  SpotRuns down;
  SpotRuns without_tasks;                           // down or drained
  std::vector<model::PlaceIndex> places = {};       // that are down as a whole
  std::shared_ptr<const Partition> partition = {};  // null: what is left reaches each other
};

/// Any so many domains of each level together, as in model::SurvivalGoal: {{"zone", 2}}, {{"node", 1}}.
using AnyLoss = std::vector<std::pair<std::string, int>>;

enum class Parting { never, sometimes, too_many_to_try };

/// The links of a layout. The room that knows the routing provides `find`; the rest remembers its answers.
struct Links {
  std::function<std::optional<Partition>(const Application&, const Loss&)> find;
  std::vector<SpotIndex> relays;  // nodes that pass on the packets of tunnels between other regions; sorted
  bool parted = false;            // some places do not reach each other even before a loss
  std::size_t cost = 1;           // of one answer: spots and links
  std::map<std::pair<SpotRuns, std::vector<model::PlaceIndex>>, std::shared_ptr<const Partition>> known = {};
  std::map<AnyLoss, Parting> parting = {};
};

/// Fills in Partition::unreached, and after a `cut` Partition::apart.
std::shared_ptr<const Partition> seen_by_leaders(const Application& application, const Loss& loss, Partition partition,
                                                 bool cut = false);

/// The same loss with the partition that it causes.
Loss with_links(const Application& application, Loss loss);

}  // namespace planner::application
