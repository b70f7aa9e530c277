#pragma once
// Evaluates the intermediate sets of managers while a Swarm migrates from one layout (its nodes and their roles) to
// another. A failure domain, such as a zone, is fatal if its loss alone costs the managers their quorum. A domain is
// exposed if it is fatal in an intermediate state, but neither at the start nor at the end.
#include <cstddef>
#include <span>
#include <vector>

namespace planner::roles {

/// Machine describes a node of the old layout, of the new one, or of both.
struct Machine {
  std::vector<int> domains = {};  // The node lies in these failure domains, numbered from 0. The list is sorted.
  bool before = false;            // The node is a manager at the start.
  bool after = false;             // The node is a manager at the end.
  bool spare = false;             // The node is a manager at neither time, but may be one temporarily.
  bool lost = false;              // The manager is unreachable at the start. `before` must be true too.
  bool leader = false;            // The node is the Raft leader at the start.
};

/// Members lists the members of the Raft group at one moment, as indices into the list of machines.
struct Members {
  std::vector<std::size_t> up = {};
  std::vector<std::size_t> lost = {};  // Unreachable members raise the required majority, but cannot vote.

  int size() const { return static_cast<int>(up.size() + lost.size()); }
  /// Returns how many more members may fail. The result is negative without a quorum.
  int tolerated() const { return static_cast<int>(up.size()) - (size() / 2 + 1); }
};

/// These two functions return the managers at the start and at the end of the migration.
Members members_before(std::span<const Machine> machines);
Members members_after(std::span<const Machine> machines);

/// Returns the sorted domains whose loss alone leaves `members` without a quorum.
std::vector<int> fatal_domains(std::span<const Machine> machines, const Members& members);

/// SafetyBaseline defines the level of safety that every intermediate state should keep.
struct SafetyBaseline {
  /// These domains are fatal at the start or at the end anyway, so they may be fatal in between. The list is sorted.
  std::vector<int> accepted;
  int least = 0;  // A state should have at least this many managers: 3, or fewer if the start or the end has fewer.
};

SafetyBaseline safety_baseline_of(std::span<const Machine> machines);

/// Returns the domains of the sorted list `fatal` that the baseline does not accept.
std::vector<int> exposed_domains(const std::vector<int>& fatal, const SafetyBaseline& baseline);

}  // namespace planner::roles
