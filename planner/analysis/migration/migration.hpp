#pragma once
// The steps from one layout to another, in an order that keeps the quorum and the services.
//
// Lost managers are demoted first, because they count in the majority. New nodes join as drained workers and get their
// labels. Then the roles change, in the order of roles/role_order.hpp. Then come the labels that stop no task, and last
// the nodes that lose tasks, one at a time, when all other nodes can take them. If a change of a role would stop a part
// of the application, only lost managers are demoted: half of the changes would leave managers that nobody has judged.
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "planner/analysis/migration/hosts.hpp"
#include "planner/analysis/migration/workload.hpp"
#include "planner/analysis/roles/role_order.hpp"

namespace planner::migration {

enum class Action { join, label, promote, demote, drain, leave };

std::string_view name_of(Action action);

/// The managers between two changes of roles.
struct Stage {
  roles::Members members;
  std::vector<int> fatal;    // numbers of domains
  std::vector<int> exposed;  // those that are fatal in neither layout
  bool too_few = false;

  bool is_exposed() const { return too_few || !exposed.empty(); }
};

struct MigrationStep {
  Action action = Action::join;
  std::size_t host = 0;
  std::size_t stage = 0;                                 // after the step
  bool temporary = false;                                // a later step undoes this change of role
  model::Labels add = {};                                // of a label step, as the next two
  std::vector<std::string> remove = {};                  // keys
  std::optional<model::Availability> availability = {};  // set with the labels
  Effect effect = {};

  bool changes_role() const { return action == Action::promote || action == Action::demote; }
};

/// A node that is left as it is, because the change would stop a service or a data quorum, or let pinned data move.
struct HeldBack {
  std::size_t host = 0;
  Action action = Action::drain;
  Effect effect = {};
};

struct Migration {
  Hosts all;
  Stage now = {};                  // the start, by its own domains
  std::vector<Stage> stages = {};  // the first is the start
  std::vector<MigrationStep> steps = {};
  std::vector<HeldBack> held_back = {};
  roles::Proved proved = roles::Proved::fewest_changes;
  failure::ApprovedState approved = {};   // of the start
  std::vector<std::string> resized = {};  // hosts whose size changes, which no step does
  std::vector<std::string> notes = {};    // whole sentences

  int exposed_states() const;
  /// The steps reach the target.
  bool is_complete() const { return held_back.empty() && all.disputed.empty(); }
};

/// Both sides need a manager, and the start a quorum.
Migration plan_migration(const Side& from, const Side& to);

/// What the user must know beside the steps. `services`: whether any are known.
std::vector<std::string> notes_on(const Migration& migration, const Side& from, const Side& to, bool services);

/// True if `to` states a heartbeat that `from` does not have. No step sets it.
bool changes_heartbeat(const Side& from, const Side& to);

}  // namespace planner::migration
