#pragma once
// Recommends where to put the members of a quorum: the Swarm's managers, or the servers of a replicated system such as
// etcd (a data quorum). The advice compares the current placement with the best one on the existing sites, and with the
// best one if a site is added. A site is a zone; a new one is assumed to fail independently of all others. A failure
// domain is a set of nodes that can fail together, and its level is its kind, such as "zone" or "region". A domain is
// fatal if its loss alone stops the quorum.
#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "planner/analysis/distribution/buckets.hpp"

namespace planner::distribution {

/// Arrangement describes one placement of the members, and the losses that this placement survives.
struct Arrangement {
  ByZone zones;  // Each pair gives a zone and its number of members.
  /// `counts` gives the number of members in each bucket (the nodes of one zone that share all failure domains). The
  /// current placement counts only members that are up.
  Counts counts;
  Size size;                              // The size says how many members there are, and how many must be up.
  std::vector<model::DomainIndex> fatal;  // The loss of any one of these domains stops the quorum.
  /// `changes` counts the members that must be added to or removed from a zone to reach this placement. Moving one
  /// member to another zone counts as 2.
  int changes = 0;
  /// `bucket_changes` counts like `changes`, but includes moves inside a zone and members that are replaced. Moving one
  /// member to another bucket of its zone counts as 2 here, and as 0 in `changes`.
  int bucket_changes = 0;
  /// `missed_goals` names the missed goals by their keys in the user's [goals] table. With a new site, only the
  /// survival goals are checked.
  std::vector<std::string> missed_goals = {};
  std::vector<Tolerance> tolerances = {};  // Each entry says how many domains of one level may fail at once.
  /// `worse` names the levels at which this placement survives fewer simultaneous losses than the current one.
  std::vector<std::string> worse = {};
};

/// Obstacle explains why a domain stays fatal even with the best placement on the existing sites.
struct Obstacle {
  enum class Kind {
    everything,  // The domain contains every node that could be a member.
    two_sites,   // The level has just two domains, so one of them has at least half of the members.
    partition,   // The loss of the domain cuts the network links between the other domains.
    few_nodes,   // Too few nodes could be members.
    conflict,    // The quorum could survive this loss, but only at the price of another domain or of a goal.
  };
  Kind kind = Kind::conflict;
  std::string level;
  std::vector<std::string> ids;  // The list names the fatal domain, or both domains for two_sites.
};

struct Advice {
  Arrangement now, best;  // `now` is the current placement, and `best` the best one on the existing sites.
  /// This is the best placement with one more site. The value is nullopt unless it improves on `best` in missed goals
  /// or, with those equal, in fatal domains.
  std::optional<Arrangement> with_new_site;
  std::optional<Obstacle> obstacle;  // The value is nullopt if `best` has no fatal domain.
  bool proved = true;                // If false, a search ended at its step limit, and a better placement may exist.
};

/// AllAdvice collects the advice for the quorums of a cluster. Unless a command asks for all quorums, only `managers`
/// is set, and only if the managers miss a goal, are too few, too many or even in number, or have a fatal domain that
/// does not contain the whole Swarm.
struct AllAdvice {
  std::optional<Advice> managers;
  std::map<std::size_t, Advice> quorums;  // The keys are the data quorums' indices in Application::parts.
};

/// Searches for the best placements. `cluster` is the parsed input, with the nodes and the user's goals. `bucketed` is
/// built from it, and gives the buckets that can take members, the current members and the quorum sizes to try; `now`
/// is the current size. If none of the sizes fits on the nodes, Advice::best equals Advice::now.
Advice advise(BucketedLayout bucketed, const model::Cluster& cluster, Size now);

}  // namespace planner::distribution
