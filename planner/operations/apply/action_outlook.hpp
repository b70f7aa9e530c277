// Says what --apply must do about an action: which harms of the StopCheck need the user's consent, which forced updates
// avoid one, and which members of a replicated store must have caught up first.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "planner/operations/apply/caught_up.hpp"
#include "planner/operations/apply/evaluation.hpp"
#include "planner/operations/apply/writes.hpp"

namespace planner::apply {

struct Action {
  std::set<std::string> nodes;  // IDs
  /// If this is set, the one node changes for good, on the way to Terms::spec. Otherwise, the nodes are drained and go
  /// down for a while.
  std::optional<NodeChange> change = {};
  /// The updates of Outlook::moves_first will run before the drain.
  bool moves_first = false;

  bool drains() const { return !change || change->availability == "drain"; }
};

/// A member of a replicated store that must have caught up.
struct Member {
  std::string store, node;  // `node` is an ID
  /// These are empty for a member that runs directly on its node.
  std::string service = {}, task = {}, container = {};
  /// If this is null, the commands of --ready are its test.
  const MemberTest* test = nullptr;

  bool operator==(const Member&) const = default;
};

/// Returns true if the task of the member still runs.
bool is_up(const Present& present, const Member& member);

struct Outlook {
  /// The list includes the risks that the user has allowed.
  std::vector<Problem> risks = {};
  /// These services lose a task.
  std::set<std::string> stopped = {};
  std::vector<ForcedUpdate> moves_first = {};
  /// These members stay up, and must have caught up before the action.
  std::vector<Member> others = {};
  /// The action takes more than one member of a store.
  bool takes_several_members = false;
};

/// `evaluation` must be valid, and be that of `present` with the nodes of the action if it drains them.
Outlook find_outlook(const Present& present, const Evaluation& evaluation, const Terms& terms, const Action& action);

/// Returns the members on these nodes that have a test.
std::vector<Member> members_on(const Present& present, const Evaluation& evaluation, const Terms& terms,
                               const std::set<std::string>& node_ids);

}  // namespace planner::apply
