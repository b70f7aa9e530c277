#pragma once
// Which losses the quorum survives: majority, single failure domains, minimal cut sets, goals.
#include <optional>
#include <string>
#include <vector>

#include "planner/base/model/cluster.hpp"

namespace planner::quorum {

/// A decimal number of any size. If `exact` is false, the steps ran out and it is a lower bound.
struct Count {
  std::string decimal = "0";
  bool exact = true;
};

/// Any `count` of these domains, which have equally many managers.
struct CutPick {
  int count = 0;
  std::vector<std::string> of;  // ids, sorted
};

/// All picks together form a minimal cut set, whichever domains are picked.
struct CutPattern {
  std::vector<CutPick> picks;  // heaviest domains first
};

/// Minimal cut sets: every member is necessary. Sorted by size and then by ids; ids inside a set are sorted. `smallest`
/// and the order of `sets` are correct even if the count is not exact. Exception: if domains overlap and the steps run
/// out early, `smallest` is the smallest known size.
struct CutSets {
  std::optional<int> smallest;                 // nullopt if no loss of these domains loses the quorum
  Count count;                                 // number of all minimal cut sets, listed or not
  std::vector<std::vector<std::string>> sets;  // the first 100; fewer if they have over 10,000 ids together
  bool truncated = false;                      // more sets exist or may exist
  std::optional<int> within;                   // largest size of the sets considered; nullopt if unlimited
  std::vector<CutPattern> patterns = {};       // all sets, grouped; only for disjoint domains
};

/// The loss of any `lost` domains of one level: the most and the fewest managers left. Includes domains without
/// managers.
struct LossOfSome {
  int lost = 0;
  int least_left = 0;
  int most_left = 0;
  bool exact = true;  // false (overlapping domains only): a limit stopped the search, and
                      // less than least_left or more than most_left may be left
  Count fatal;        // number of these losses that lose the quorum
  Count total;
};

struct LevelQuorum {
  std::string level;            // as in Topology::levels
  int domains = 0;              // of that level, with or without managers
  int survives = 0;             // reported as survives.LEVEL; only what is proved
  bool survives_proved = true;  // false if the steps ran out (only with links): the real number may be larger
  /// With links: the fewest domains whose loss leaves enough managers but partitions them. Nullopt if no tried loss
  /// does.
  std::optional<int> parted_from;
  std::optional<int> spare;  // reported as spare.LEVEL
  CutSets cut_sets;
  std::vector<LossOfSome> losses;  // lost = 1 … the first that can be fatal (at most `domains`); of over
                                   // 64 rows the first 62 and the last two
};

struct DomainQuorum {
  model::DomainIndex domain{};
  int managers = 0;  // inside
  int left = 0;      // managers left after its loss
  int side = 0;      // managers left on the largest side; fewer than `left` if the loss partitions them
  bool kept = true;  // left ≥ majority

  bool parts(int majority) const { return kept && side < majority; }
};

/// One survival goal of the spec, in the order of Goals::survive. All its losses happen together. If it names more
/// domains than exist, it means all of them. A domain inside another lost one adds nothing, so the worst loss has
/// places outside each other. Declared domains may overlap and fail together.
struct GoalQuorum {
  bool met = true;
  std::vector<std::string> witness;  // ids of the worst loss that the goal names: the domains that add to
                                     // it, by level as in the goal, then by id
  int left = 0;                      // managers left then, on the largest side
  bool proved = true;                // false if the steps ran out before a loss was found that breaks it
  bool parted = false;               // there are further managers on other sides
};

struct Quorum {
  int managers = 0;   // members of the Raft group
  int up = 0;         // all of them, unless this is a running Swarm; everything below is about further losses
  int majority = 0;   // of all members
  int tolerated = 0;  // how many more may fail: up − majority, at least 0
  std::vector<LevelQuorum> levels;                          // in the order of Topology::levels
  IndexedVector<model::DomainIndex, DomainQuorum> domains;  // in the order of Topology::domains
  CutSets mixed;
  std::vector<GoalQuorum> goals;
  bool parting_proved = true;  // false if the steps ran out: more losses may partition the managers
};

/// N/2 + 1. https://docs.docker.com/engine/swarm/raft/
constexpr int majority_of(int managers) { return managers / 2 + 1; }

/// The managers that can vote, and how many must stay. A dead member has no vote, but counts in the majority.
struct Voters {
  int up = 0;
  int majority = 0;

  constexpr Voters(int managers) : up(managers), majority(majority_of(managers)) {}
  constexpr Voters(int voting, int members) : up(voting), majority(majority_of(members)) {}

  /// The fewest further managers whose loss is fatal.
  constexpr int fatal() const { return up - majority + 1; }
};

/// Returns nullopt for a decentralized plan and for a layout without managers. `within` limits the size of the cut
/// sets. Counts every manager that is up and ignores links: links::analyse_quorum judges these. If a running Swarm has
/// already lost its quorum, nothing survives: the empty loss is the only cut set.
std::optional<Quorum> count_quorum(const model::Cluster& cluster, std::optional<int> within = std::nullopt);

const LevelQuorum* find_level(const Quorum& quorum, std::string_view level);

/// As count_quorum, without levels, cut sets and goals, which take most of the time. Counts managers only.
std::optional<Quorum> count_single_losses(const model::Cluster& cluster);

}  // namespace planner::quorum
