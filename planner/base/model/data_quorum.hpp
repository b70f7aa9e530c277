#pragma once
// Describes a data quorum: a replicated system, such as etcd, that works only while enough of its members are up. The
// user declares it, or swarmplan recognises it from the images and settings of services. The analysis uses it to decide
// whether a failure stops the system or loses data. Fields called clauses are inserted into messages.
#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "planner/base/model/topology.hpp"
#include "planner/base/text/source_range.hpp"

namespace planner::model {

/// Describes a voting member that runs outside the stack. Exactly one of `place` and `node` is set. They are indices
/// into the Swarm's lists of places (regions, zones, racks) and of nodes.
struct OutsideMember {
  std::optional<PlaceIndex> place;  // The member is on an unlisted machine in this place, such as a zone.
  std::optional<NodeIndex> node;    // The member is on this node.
};

/// Says which members have stored a write by the time that it is acknowledged. Later values are safer.
enum class Replication {
  /// A configuration file, a command or the client decides.
  unknown,
  /// The members only vote, and store no data.
  no_data,
  /// Only the primary has the write.
  asynchronous,
  /// The primary and DataQuorum::synchronous_standbys other members have the write.
  standbys,
  /// More than half of the members have the write. If only some members hold each piece of data (DataQuorum::copies is
  /// above 0), it means that no write is lost as long as the system keeps working.
  majority,
};

/// Says for how many seconds a store accepts no writes after the loss of one member.
struct Pauses {
  double primary_s = 0;  // This pause follows the loss of the member that serves the clients.
  double other_s = 0;    // This pause follows the loss of any other member.
};

struct DataQuorum {
  std::string id;
  /// Every task of these services is a member. The names are those in the Swarm's model (Cluster::services).
  std::vector<std::string> services;
  /// These members run outside the stack, and count in addition to the tasks of `services`.
  std::vector<OutsideMember> members;
  /// This many members must be up; nullopt means a majority. `at_least` and `tolerates` can raise the number, and
  /// needed_of combines all three.
  std::optional<int> needs;
  /// A setting, such as the quorum of Redis Sentinel, raises the number needed to at least this.
  std::optional<int> at_least;
  /// The settings name this many voters that the input does not contain, so their place is not known. They count in
  /// addition to `services` and `members`. For example, it is 2 if ETCD_INITIAL_CLUSTER lists five servers and the
  /// stack has three.
  int unseen = 0;
  /// The name is that of a known system, such as "etcd", or empty if the system is not recognised.
  std::string system;
  /// The quorum was recognised by swarmplan, not declared by the user.
  bool assumed = false;
  /// Tells the user how an assumed quorum was recognised: "the image etcd and its setting ETCD_INITIAL_CLUSTER".
  std::string evidence;
  /// The quorum is defined in the file `file`, at the position `where`. An empty name means the main input: the TOML
  /// spec or the dump of a Swarm.
  std::string file;
  text::SourceRange where;
  /// If true, swarmplan only suspects a cluster and does not know its system, as with three services that have the same
  /// unknown image and name each other. `assumed` is then true as well. `needs` is 1, although more may be needed, and
  /// `evidence` is a clause: "each task keeps data".
  bool suspected = false;
  /// The only reason for `suspected` is that the tasks keep data on their nodes.
  bool by_data = false;
  /// The settings of a `suspected` service name its peers or speak of replication.
  bool by_settings = false;
  /// The members do not form a cluster, and each has data that the others lack, as with three replicas of the plain
  /// postgres image. If the quorum is also `suspected`, it has only one service.
  bool separate = false;

  // The remaining fields come from swarmplan's built-in description of the system.
  /// At most this many members may be down, because the data has a limited number of copies. For example, it is 1 for
  /// five Elasticsearch servers that keep two copies of each index.
  std::optional<int> tolerates = {};
  /// If true, the system may with luck survive the loss of more than `tolerates` members, namely if they do not hold
  /// copies of the same data.
  bool may_be_spared = false;
  /// One member serves the clients, and another takes over when it fails.
  bool has_primary = false;
  /// This clause states what is assumed because the settings do not show it: "each index has 2 copies". It is unrelated
  /// to the flag `assumed`.
  std::string assumption = {};
  /// If true, the system survives a loss only if `assumption` holds, and its defaults do not ensure that. For example,
  /// Kafka topics are assumed to have 3 copies, although Kafka's default is 1.
  bool relies_on_assumption = false;
  /// If every member is needed, this clause says why more members would not help: "each topic has 1 copy".
  std::string needs_all = {};
  /// If not empty, this clause says why nothing can be guaranteed once a member is lost.
  std::string uncertainty = {};
  /// These services belong to the system but do not count as members, such as observers.
  std::vector<std::string> bystanders = {};
  /// The system does not work without the quorums that have these ids, as Patroni does not without etcd.
  std::vector<std::string> uses = {};
  Replication replication = Replication::unknown;
  /// With Replication::standbys, this many members besides the primary must store a write.
  int synchronous_standbys = 0;
  /// These entries of `services` vote, but have no copy of the data.
  std::vector<std::string> arbiters = {};
  /// The least replicated piece of data has this many copies; 0 means that each member has all data.
  int copies = 0;
  /// These Redis services always start as the primary. They may restart before a replica is promoted, and the replicas
  /// then copy whatever data they came back with.
  std::vector<std::string> first_primaries = {};
  /// If true, the input shows how long Redis Sentinel waits before it promotes a replica (down-after-milliseconds). If
  /// false, a file outside the input sets that delay, which may be so short that `first_primaries` are not at risk.
  bool failover_wait_shown = true;
  /// The longest measured pauses are known if the system is one of swarmplan's tested stacks, with unchanged timeouts.
  std::optional<Pauses> measured = {};

  /// Returns how many of `count` members must be up for the system to work, no matter which ones they are.
  int needed_of(int count) const {
    return std::max({needs.value_or(count / 2 + 1), at_least.value_or(1), count - tolerates.value_or(count)});
  }
  /// Returns true if the members act as a cluster: they vote, have a primary, or hold limited copies of the data.
  /// Returns false if any one member is enough, as with the replicas of a web server.
  bool counts_members() const { return needs != 1 || has_primary || tolerates; }
};

}  // namespace planner::model
