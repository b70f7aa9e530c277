#pragma once
// Decides whether a change makes a part worse. The search for advice, `suggest`, `report --fix`, `report --against` and
// the second `plan` all ask here. A part is one thing that the application needs, such as a service or a quorum.
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "planner/analysis/application/lost_data.hpp"

namespace planner::application {

/// Says where a part keeps its data. The values go from the safest to the least safe.
enum class DataPlace : std::uint8_t {
  volume,       // A new task has the data, or waits for it.
  left_behind,  // The volume is on one node, and Swarm may start the task on another.
  task,         // The part has no volume, so the data ends with the task.
};

/// Sums up the verdict on one part. It comes from an Application, or from a stored report.
struct PartStanding {
  /// If true, the part has a node while nothing is lost.
  bool runs = true;
  /// If true, the input says enough to evaluate the part.
  bool checked = true;
  /// This many of its tasks or servers are down or have no node.
  int missing = 0;
  bool has_data = false;
  DataPlace data_place = DataPlace::volume;
  /// Maps each kind of loss, such as the level "zone", to the state of the part after the worst such loss.
  std::map<std::string, State> states = {};
  /// Maps each level to the data that is gone if a domain never returns. A level that is absent loses none.
  std::map<std::string, DataLost> data_lost = {};

  DataLost lost_with(const std::string& level) const;
};

struct StandingChange {
  /// Names the field of PartStanding that differs. `missing` also stands for a part that can no longer be checked.
  enum class Field : std::uint8_t { runs, missing, state, data_lost, data_place };

  Field field = Field::state;
  bool worse = false;
  std::string loss = {};  // for `state` and `data_lost`
};

/// Returns true if the part now copes better with some loss, or no longer restarts without its data.
bool is_repaired(const PartStanding& before, const PartStanding& after);

/// Compares the losses that both standings have. If the part has begun or ceased to run, that is the only change.
/// `repaired` says that is_repaired holds for the part, or for its quorum.
std::vector<StandingChange> changes_of(const PartStanding& before, const PartStanding& after, bool repaired);

}  // namespace planner::application
