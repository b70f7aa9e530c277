#pragma once
// A data quorum: members of which a certain number must be up, such as the servers of etcd.
#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "planner/base/model/topology.hpp"
#include "planner/base/text/source_range.hpp"

namespace planner::model {

/// One vote outside the stack. Exactly one of `place` and `node` is set.
struct OutsideMember {
  std::optional<PlaceIndex> place;  // somewhere in this place, on a machine that the spec does not list
  std::optional<NodeIndex> node;
};

/// Which members have a write when its client is told that it is done. Later values are safer.
enum class Replication {
  unknown,       // a file, a command or the client decides
  no_data,       // the members only vote
  asynchronous,  // the primary alone
  standbys,      // the primary and DataQuorum::synchronous_standbys others
  majority,      // more than half; with DataQuorum::copies, enough for each loss after which it still works
};

/// For how many seconds a store takes no writes after the loss of one member.
struct Pauses {
  double primary_s = 0;  // of the member that has the clients
  double other_s = 0;
};

struct DataQuorum {
  std::string id;
  std::vector<std::string> services;   // names as in Cluster::services; every task of these is a member
  std::vector<OutsideMember> members;  // in addition to those tasks
  std::optional<int> needs;            // members that must be up; nullopt: a majority
  std::optional<int> at_least;         // a setting that raises the majority, such as the quorum of Redis Sentinel
  int unseen = 0;                      // further voters that its settings name, and whose place is not known
  std::string system;                  // "etcd", the name of a known system; empty if it is not recognised
  bool assumed = false;                // recognised, not declared
  std::string evidence;                // of an assumed one: "the image etcd and its setting ETCD_INITIAL_CLUSTER"
  std::string file;                    // of `where`; empty: the spec or the dump
  text::SourceRange where;
  /// The services may be a cluster of an unknown system, so `needs` is 1 only as a lower bound. `evidence` is then a
  /// clause: "its 3 tasks keep data".
  bool suspected = false;
  /// Of a suspected one: only data that stays on the nodes makes it so.
  bool by_data = false;
  /// Its members are not a cluster, and each has data that the others lack. A suspected one then has one service.
  bool separate = false;

  // From the description of its system.
  std::optional<int> tolerates = {};         // at most this many members may be down, because of the copies of its data
  bool may_be_spared = false;                // more may be down if they happen not to hold the copies of the same data
  bool has_primary = false;                  // one member serves, and another takes over
  std::string assumption = {};               // what the settings do not show, a clause: "each index has 2 copies"
  bool rests_on_it = false;                  // with the defaults of its system it would tolerate no loss
  std::string needs_all = {};                // why more members would not help, a clause: "each topic has 1 copy"
  std::string doubt = {};                    // why nothing is promised once a member is lost, a clause
  std::vector<std::string> bystanders = {};  // services of its cluster that count for nothing, such as observers
  std::vector<std::string> uses = {};        // ids of the quorums without which it does not work
  Replication replication = Replication::unknown;
  int synchronous_standbys = 0;
  std::vector<std::string> arbiters = {};  // of `services`: they vote, and have no copy of the data
  int copies = 0;                          // of the piece of its data that has the fewest; 0: each member has all data
  /// These services start as the primary, and may be back before a replica is promoted. The replicas then copy them.
  std::vector<std::string> first_primaries = {};
  bool failover_wait_shown = true;      // false: a file says how soon a replica is promoted, which may be soon enough
  std::optional<Pauses> measured = {};  // the longest, if it is a recipe whose timeouts are unchanged

  /// How many of so many members are enough, whichever they are.
  int needed_of(int count) const {
    return std::max({needs.value_or(count / 2 + 1), at_least.value_or(1), count - tolerates.value_or(count)});
  }
  /// False for ordinary services, of which any one is enough.
  bool counts_members() const { return needs != 1 || has_primary || tolerates; }
};

}  // namespace planner::model
