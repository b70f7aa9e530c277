#pragma once
// Plans the steps of `swarmplan migrate`, which take a Swarm from one layout (the start) to another (the target) in an
// order that keeps the managers' quorum and the services up. A layout is the set of nodes with their roles, labels and
// locations. A Side holds one layout and its services, read from a TOML file or a running Swarm: `from` is the start,
// and `to` the target. A host is a machine that is a node in either layout, or in both.
//
// Unreachable managers are demoted first, because they count towards the majority. New nodes join as drained workers
// and get their labels. Then nodes are promoted and demoted, in an order that avoids fragile sets of managers
// (Stage::is_exposed) where possible. Then come the label changes that stop no task, and last the nodes that lose
// tasks, one at a time, when all other nodes can take them. If a role change would stop something that the application
// needs, only unreachable managers are demoted: making half of the changes would leave a set of managers whose safety
// was never evaluated.
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "planner/analysis/migration/hosts.hpp"
#include "planner/analysis/roles/role_order.hpp"
#include "planner/analysis/stops/stop_check.hpp"

namespace planner::migration {

/// Says what a step does to its node.
enum class Action { join, label, promote, demote, drain, leave };

std::string_view name_of(Action action);

/// Describes the managers between two role changes. Failure domains (sets of nodes that can fail together, such as
/// zones) are given as indices into `Migration::all.domains`.
struct Stage {
  /// `members` lists the reachable and the unreachable managers, as indices into `Migration::all.hosts`.
  roles::Members members;
  std::vector<int> fatal;    // The loss of any one of these domains loses the quorum.
  std::vector<int> exposed;  // This subset of `fatal` is fatal neither in the start nor in the target.
  bool too_few = false;      // There are fewer than 3 managers, and fewer than in both the start and the target.

  /// Returns whether the Swarm is more fragile at this stage than before and after the migration.
  bool is_exposed() const { return too_few || !exposed.empty(); }
};

struct MigrationStep {
  Action action = Action::join;
  /// The index refers to `Migration::all.hosts`.
  std::size_t host = 0;
  /// The step leads to this element of Migration::stages.
  std::size_t stage = 0;
  /// A later step undoes this role change.
  bool temporary = false;
  /// A label step sets these labels.
  model::Labels add = {};
  /// A label step removes the labels with these keys.
  std::vector<std::string> remove = {};
  /// A label step may also set the node's availability.
  std::optional<model::Availability> availability = {};
  stops::Outlook outlook = {};

  bool changes_role() const { return action == Action::promote || action == Action::demote; }
};

/// Records a step that is left out of the plan, because it would stop a service or a replicated data store, or let a
/// pinned service move away from its data. The fields mean the same as in MigrationStep.
struct HeldBack {
  std::size_t host = 0;
  Action action = Action::drain;
  stops::Outlook outlook = {};
};

struct Migration {
  /// The hosts and failure domains of both layouts are merged here.
  Hosts all;
  /// This stage equals stages[0], except that `fatal` uses the locations that the nodes have in the start. `stages`
  /// uses those of the target, which differ if a node gets another zone label.
  Stage now = {};
  /// The first stage is the start, and each role change adds one.
  std::vector<Stage> stages = {};
  std::vector<MigrationStep> steps = {};
  std::vector<HeldBack> held_back = {};
  /// Says what the limited search for the order of role changes has proved: `nothing`, that no order has fewer exposed
  /// stages (`fewest_exposed`), or also that no equally safe order is shorter (`fewest_changes`).
  roles::Proved proved = roles::Proved::fewest_changes;
  /// The list says how the tasks of the start's services can move.
  std::vector<failure::ServiceMoves> moves = {};
  /// The CPUs or memory of these hosts must change, which no step does.
  std::vector<std::string> resized = {};
  /// This text is why_managers_drain's, and the first of the notes unless it is empty.
  std::string why_drained = {};
  /// The notes are whole sentences for the user.
  std::vector<std::string> notes = {};

  /// Counts the stages for which is_exposed() is true.
  int exposed_states() const;
  /// Returns whether the steps reach the target. They do not if a step is held back, or if the target takes a machine
  /// out of a user-declared failure domain, such as a power feed (`all.disputed`), which no step can do.
  bool is_complete() const { return held_back.empty() && all.disputed.empty(); }
};

/// Plans the migration. Both layouts must have a manager, and the start must have a quorum.
Migration plan_migration(const Side& from, const Side& to);

/// Returns what the user must know besides the steps; plan_migration() stores it in Migration::notes. `services` says
/// whether either layout lists any services.
std::vector<std::string> notes_on(const Migration& migration, const Side& from, const Side& to, bool services);

/// Returns whether `to` states a dispatcher heartbeat that differs from that of `from`. No step sets the heartbeat.
bool changes_heartbeat(const Side& from, const Side& to);

}  // namespace planner::migration
