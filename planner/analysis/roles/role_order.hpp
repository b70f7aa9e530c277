#pragma once
// Finds the safest order of promotions and demotions that takes a Swarm from one set of managers to another. A state is
// the set of managers after one change. A state is exposed if the loss of one failure domain, such as a zone, would
// stop its quorum although both the start and the end survive that loss. It is also exposed if it has fewer than three
// managers, and fewer than both the start and the end. A Machine gives a node's failure domains as numbers, and says
// whether it is a manager at the start and at the end. `machines` lists the nodes of both times.
#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "planner/analysis/roles/exposure.hpp"

namespace planner::roles {

struct RoleChange {
  std::size_t machine = 0;  // The index refers to the `machines` argument of the functions below.
  bool promote = false;     // If false, the machine is demoted.
};

/// Proved says what the search proved within its step limit: nothing, that no order has fewer exposed states, or in
/// addition that no equally safe order has fewer changes.
enum class Proved { nothing, fewest_exposed, fewest_changes };

struct RoleOrder {
  std::vector<RoleChange> changes;
  Proved proved = Proved::fewest_changes;
};

/// Detours says whether temporary role changes are allowed. With `none`, each machine changes its role at most once,
/// and no machine is promoted only to be demoted later.
enum class Detours { none, allowed };

/// `kRoleOrderSteps` limits the work of the search. One step looks at one manager of one state.
constexpr std::int64_t kRoleOrderSteps = 2'000'000;

/// Returns the order with the fewest exposed states, then the fewest changes, then the fewest managers that are demoted
/// after the Raft leader, since each of those could be elected and force another election. Unreachable managers are
/// demoted first; those that are managers at the end are promoted later, so they must be back by then. At least one
/// manager must be up at the start, and one at the end.
RoleOrder order_roles(std::span<const Machine> machines, Detours detours, std::int64_t steps = kRoleOrderSteps);

/// Applies `change` to `members`, which lists the current managers as indices into `machines`.
void change_role(Members& members, const RoleChange& change);

/// Applies `changes` one by one to the initial managers, and returns how many of the resulting states are exposed.
int count_exposed(std::span<const Machine> machines, std::span<const RoleChange> changes);

}  // namespace planner::roles
