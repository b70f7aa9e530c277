#pragma once
// Describes the clustered products that swarmplan knows, such as etcd, Kafka and Galera, which it calls systems. Each
// description says how to recognise a server by its image, flags and environment, how many members of a cluster must be
// up (its quorum), and which settings keep the cluster from forming on Swarm. ProgramSettings holds the flags,
// variables and command of one service. A server is a service that runs such a product, and a member is a server in a
// cluster. Evidence is anything in a service's definition that shows it to be in a cluster, such as the flag --join.
//
// A key is the end of the name of a variable or a flag, in lower case and with underscores: "seed_hosts" matches
// discovery.seed_hosts, --seed-hosts and ES_SEED_HOSTS. A string_view that lists keys, words or programs separates them
// with spaces, unless its comment says otherwise.
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/model/data_quorum.hpp"
#include "planner/base/model/service_role.hpp"
#include "planner/input/systems/program_settings.hpp"

namespace planner::systems {

/// Says which members must be up for a cluster to work.
enum class Voting {
  /// The members that are up must have more than half of all votes.
  majority,
  /// The members that are up must have at least half of all votes.
  half,
  /// One member serves, and any other can take over.
  primary,
  /// One member serves, and another takes over only if more than half of the standbys agree.
  standbys,
  /// Each member serves by itself.
  any_one,
  /// There is no vote, as in Cassandra. Enough copies of each piece of data must be up.
  none,
};

/// Describes a system's internal data that has its own replication factor, such as Kafka's consumer offsets.
struct OwnData {
  /// The internal data has this many copies.
  int copies = 0;
  /// A write needs this many copies. With 0, it needs as many as for other data.
  int needed = 0;
};

/// Holds the facts about a cluster that the settings of one of its servers show.
struct MemberConfig {
  /// Names the setting or other evidence that the server is in a cluster, such as "--join". Without evidence, the
  /// server can still be a member if another server names it.
  std::string sign = {};
  /// The cluster has this name. Servers with different cluster names are never grouped together.
  std::string cluster = {};
  /// The server joins or watches these addresses, such as "etcd2:2380".
  std::vector<std::string> peers = {};
  /// A setting that names all voters, such as etcd's --initial-cluster, names this many. Without one, it is 0.
  int listed = 0;
  /// The server waits for this many voters, as with Consul's -bootstrap-expect, or 0 if no setting says so. Unlike
  /// `listed`, this is only a minimum: the cluster may have more.
  int expected = 0;
  /// The server has this many votes, which may be 0.
  int weight = 1;
  /// A setting requires this many members to be up, such as the quorum of Redis Sentinel. This applies on top of the
  /// Voting rule. Without such a setting, it is 0.
  int at_least = 0;
  /// The server is told that it is in this failure domain, as with CockroachDB's --locality.
  std::string locality = {};
  /// `weight` is a guess, because the input does not show whether the server votes.
  bool guessed = false;
  /// If true, the evidence in `sign` is only the name of the image, such as mariadb-galera, and not a setting.
  bool by_image = false;
  /// If true, the server needs no evidence: even if `sign` is empty, it may form a cluster with servers of similar
  /// names. For example, the services etcd1, etcd2 and etcd3 of one stack count as a cluster without any settings.
  bool plain = false;
  /// If true, the evidence in `sign` is only a configuration file, which swarmplan does not read.
  bool by_file = false;
  /// The server keeps copies of the data, so it is not an arbiter or a pure controller.
  bool holds_data = true;
  /// Each piece of data has this many copies. With 0, the settings do not show it, and Copies::assumed applies.
  int copies = 0;
  /// Each entry describes data that has its own number of copies instead of `copies`.
  std::vector<OwnData> own_data = {};
  /// The server holds only the data of these tiers, such as "hot". With an empty list it holds any data.
  std::vector<std::string> tiers = {};
  /// The server may become the primary. Otherwise it can only vote.
  bool may_lead = true;
  /// The server may become a synchronous standby, which confirms each write before the primary acknowledges it.
  bool may_confirm = true;
  /// The task of this Redis Sentinel also runs one of the data servers among which it elects a primary.
  bool beside_server = false;
  /// A write needs this many copies, if a setting such as min.insync.replicas raises that number.
  int copies_needed = 0;
  /// The cluster identifies the server by its host name, unless a setting in System::identity overrides that.
  bool named_by_host = false;
  /// The server answers no request until it has found its peers.
  bool silent_alone = false;
  /// The server needs to resolve the names of its peers in order to find them.
  bool needs_names = true;
  /// In Patroni's synchronous mode, only this many standbys may take over, which limits how many members may be lost.
  std::optional<int> synchronous = {};
  /// `synchronous` is assumed to be 1, because Patroni's configuration is in a variable whose value is not known.
  bool configuration_hidden = false;
  /// If set, at most this many members may be down, as with MinIO's parity. This applies on top of the Voting rule and
  /// of `at_least`.
  std::optional<int> tolerates = {};
  /// If set, the server's settings replace the default in System::voting, as Galera's pc.ignore_sb does.
  std::optional<Voting> voting = {};
  /// If set, the server's settings replace the default in System::replication, where the values are explained.
  std::optional<model::Replication> replication = {};
  /// With Replication::standbys, this many standbys have each write before it is acknowledged. This number decides
  /// whether writes can be lost, while `synchronous` decides whether the cluster stays up.
  int synchronous_standbys = 0;
  /// This clause for reports states an assumption about the settings: "its replication is asynchronous".
  std::string assumption = {};
  /// If nothing can be guaranteed once a member is lost, this clause for reports says why.
  std::string uncertainty = {};
  /// Names the setting, if any, with which the server bootstraps a new cluster at each start.
  std::string founds = {};
};

/// Describes the replication factor of a system that keeps each piece of its data on only some of its members.
struct Copies {
  /// The system calls a piece of data by this word, such as "topic". The word is empty if every member has all data.
  std::string_view of = {};
  /// This many copies are assumed unless a setting shows the number.
  int assumed = 0;
  /// Reports add this remark to the assumed number, such as "the default".
  std::string_view basis = {};
  /// The first key sets the number of copies. Any further keys set it for the system's internal data.
  std::string_view keys = {};
  /// A piece needs more than half of its copies to be available. Otherwise one copy is enough.
  bool majority = false;
  /// If true, `assumed` is the system's own default. If false, it is swarmplan's guess at what the user has chosen.
  bool by_default = false;
  /// If `settings` belong to a service that creates the cluster, as a setup job for Redis Cluster does, returns the
  /// number of copies that it asks for. Otherwise returns 0.
  int (*created)(const ProgramSettings& settings) = nullptr;
};

/// Says which settings affect replication or voting, so that swarmplan can report those that it does not understand.
/// `read` and `harmless` list keys. "KEY=VALUE" matches the key only with that value, as in "force_new_cluster=off",
/// where on and off also match spellings such as true and false. With a star, as in "weight*", the words match anywhere
/// in a key.
struct SettingWords {
  /// The system's variables begin with one of these words, such as "zoo" for ZOO_SERVERS, or with a word of
  /// System::images.
  std::string_view prefixes = {};
  /// A key that contains one of these words, such as "semi_sync", affects replication or voting. Words that do so in
  /// every system, such as "quorum", need not be listed.
  std::string_view marks = {};
  /// swarmplan calculates with the values of these keys, so the input must show them.
  std::string_view read = {};
  /// These keys do not change how many members must be up.
  std::string_view harmless = {};
  /// These keys, such as Cassandra's "datacenter", are harmless only if all members have the same value.
  std::string_view alike = {};
};

/// Describes one system. Each description is defined in a file in known/, such as known/etcd.cpp.
struct System {
  /// Reports show this name, such as "ZooKeeper".
  std::string_view name;
  /// The image name of a server contains one of these words.
  std::string_view images;
  /// These programs start a server.
  std::string_view servers = {};
  /// These programs, such as "etcdctl", come in the same image, and do not start a server.
  std::string_view clients = {};
  /// A service that runs one of these programs of `servers`, such as "mongod", is a server whatever its image is
  /// called.
  std::string_view own_programs = {};
  /// These words, such as "galera wsrep", hint at a cluster of this system wherever they occur in a database's
  /// settings. Only names_known_cluster reads them; unlike `signs`, they do not make a server a member.
  std::string_view cluster_words = {};
  /// This text tells users which members vote, and how many are needed.
  std::string_view rule;
  /// This phrase says what the cluster does without a quorum: "takes no writes".
  std::string_view without;
  /// This URL documents `rule`.
  std::string_view source;

  /// These keys hold the addresses of other members. Each is evidence that the server is in a cluster.
  std::string_view peers = {};
  /// These keys, such as "group_replication_group_name", are evidence of a cluster too, but are not read as addresses.
  std::string_view signs = {};
  /// These keys hold the name of the cluster.
  std::string_view cluster = {};
  /// A service that sets one of these keys, such as "patroni_raft_self_addr", is a server whatever its image is called,
  /// even without a command. All the keys must begin with the same word.
  std::string_view own_keys = {};
  /// These keys, such as etcd's "initial_cluster", work like `own_keys`, but only if the service also runs a program of
  /// `servers`.
  std::string_view server_keys = {};
  /// Reads the settings that the lists of keys cannot describe, and returns nullopt if the service is not a server.
  /// `image` is the last component of the image name if that names the product, and otherwise empty. `name` is the
  /// service's name. The lists of keys then fill in the fields that this function leaves empty.
  std::optional<MemberConfig> (*read)(const ProgramSettings& settings, std::string_view image,
                                      std::string_view name) = nullptr;

  Voting voting = Voting::majority;
  /// At most this many servers vote. With 0 there is no limit.
  int most_voters = 0;
  /// A write waits for a majority of the voters, and arbiters do not confirm writes.
  bool majority_confirms = false;
  /// A write waits for all members, until an unresponsive member has been excluded.
  bool all_confirm = false;
  /// Only a system that keeps each piece of data on some of its members, as Kafka does, sets this field.
  Copies copies = {};
  /// Says which members have a write by the time it is acknowledged: only the primary (`asynchronous`), the primary and
  /// some standbys (`standbys`), or more than half (`majority`). With `no_data`, the members only vote.
  model::Replication replication = model::Replication::unknown;
  /// If true, a client that is given one member learns the others from it. If false, a client that names only one
  /// member depends on that member.
  bool clients_learn = false;
  /// The system elects its primary through one of these other systems, as Patroni does through etcd. Commas separate
  /// the names.
  std::string_view uses = {};
  /// The system in `uses` watches the servers and promotes one, as Sentinel does. Without it they are not a cluster.
  bool promoted_by_uses = false;
  /// The dependency that is described at `clients_learn` is normally ignored if the client is itself a member of
  /// another cluster. If true, it counts there too. For example, a Kafka broker that names only one of three ZooKeeper
  /// servers stops with that server.
  bool binds_other_stores = false;
  SettingWords settings = {};

  // The remaining fields are used to find the settings that keep a cluster from forming on Swarm.
  /// A health check that contains one of these texts passes only once the server has peers. Commas separate the texts.
  std::string_view peer_checks = {};
  /// This health check command can replace those of `peer_checks`, because it passes before the server has peers. The
  /// text is empty if none is known.
  std::string_view own_check = {};
  /// These keys set the address that a server advertises to its peers. Without one, it picks any of its addresses.
  std::string_view announce = {};
  /// These keys set the name under which the cluster knows a member and its data.
  std::string_view identity = {};
};

/// Returns the descriptions of all systems.
std::span<const System> known_systems();

/// Returns the system with this System::name, or null if there is none.
const System* find_system(std::string_view name);

/// Returns true if writes to the cluster pause whenever it loses a member (System::all_confirm). `quorum` describes one
/// cluster that was found among the services, and names its system.
bool waits_for_all_members(const model::DataQuorum& quorum);

/// Returns true if the text contains one of the System::cluster_words of any system.
bool names_known_cluster(std::string_view text);

/// Says which system a service runs, and what its settings show about its cluster.
struct Server {
  const System* system = nullptr;
  MemberConfig config = {};
};

/// Recognises the system that a service runs, and reads its settings. Returns nullopt if the service is not a server of
/// a known system, but for example a client, an exporter or a job. The result is valid until the service is edited
/// or destroyed.
const std::optional<Server>& server_of(const model::Service& service);

/// Returns true for the server of a database, a cache or a queue, even if it is not one of known_systems().
bool is_store(const model::Service& service);

/// Returns true for a program that is known to damage its files if another task writes to them too.
bool must_write_alone(const model::Service& service);

/// Returns Sealed::yes for a Vault or OpenBao server that somebody must unseal after each restart, Sealed::maybe if
/// that depends on configuration that the input does not show, and Sealed::no for any other service.
model::Sealed sealed_of(const model::Service& service);

}  // namespace planner::systems
