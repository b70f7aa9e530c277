#pragma once
// The systems whose servers replicate each other: how a service shows that it is a member, how many members
// must be up, and what keeps such a cluster from forming on Swarm.
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/model/data_quorum.hpp"
#include "planner/base/model/service_role.hpp"
#include "planner/input/systems/program_settings.hpp"

namespace planner::systems {

enum class Voting {
  majority,  // more than half of the members, by their weights
  half,      // the same, but exactly half is enough
  primary,   // one member serves, and any other can take over
  standbys,  // the same, but more than half of the standbys must agree
  any_one,   // each member serves by itself
  none,      // only the copies of the data count
};

/// Data with its own number of copies, such as the offsets of Kafka's consumers.
struct OwnData {
  int copies = 0;
  int needed = 0;  // for a write; 0: as for other data
};

/// What the settings of one server say about its cluster.
struct MemberConfig {
  std::string sign = {};                // the setting that makes it part of a cluster; empty: another may name it
  std::string cluster = {};             // the name of the cluster; servers with different names are never together
  std::vector<std::string> peers = {};  // addresses that it joins or watches: "etcd2:2380"
  int listed = 0;                       // voters, if it lists them all
  int expected = 0;                     // voters that it waits for; there may be more
  int weight = 1;                       // 0: it does not vote
  int at_least = 0;                     // a setting that raises the majority
  std::string locality = {};            // the failure domain that the server is told it is in
  bool guessed = false;                 // the value that says whether it votes is not known
  bool by_image = false;                // the name of its image is the only sign
  bool plain = false;      // several such servers are a cluster even without a sign: nobody runs them separately
  bool by_file = false;    // a file that swarmplan does not read is the only sign
  bool holds_data = true;  // it keeps copies: it is not an arbiter or a controller
  int copies = 0;          // of each piece of data; 0: not shown
  std::vector<OwnData> own_data = {};
  std::vector<std::string> tiers = {};  // it holds only the data of these: "hot"; empty: any data
  bool may_lead = true;                 // false: it votes, but never becomes the primary
  bool may_confirm = true;              // false: it never becomes a synchronous standby
  bool beside_server = false;           // its task also runs one of the servers among which it elects a primary
  int copies_needed = 0;                // for a write, if a setting raises that number
  bool named_by_host = false;           // its identity is its host name, unless a setting of System::identity says more
  bool silent_alone = false;            // it answers no request until it has found its peers
  bool needs_names = true;              // false: it finds its peers without their names
  std::optional<int> synchronous = {};  // so many standbys confirm each write, and only these may take over
  bool configuration_hidden = false;    // the input lacks the value that would show the settings for that
  std::optional<int> tolerates = {};    // members that may be down, if its settings say it
  std::optional<Voting> voting = {};    // in place of System::voting
  std::optional<model::Replication> replication = {};  // in place of System::replication
  int synchronous_standbys = 0;                        // as in model::DataQuorum
  std::string assumption = {};                         // as in model::DataQuorum
  std::string doubt = {};                              // the same
  std::string founds = {};                             // the setting with which it founds a new cluster at each start
};

/// For a system that keeps each piece of its data on only some of its members.
struct Copies {
  std::string_view of = {};     // "topic"; empty: every member has all data
  int assumed = 0;              // unless a setting shows the number
  std::string_view basis = {};  // a remark on that number: "the default"
  std::string_view keys = {};   // the setting with the number, then those for the data of the system itself
  bool majority = false;        // a piece needs more than half of its copies; otherwise one
  bool by_default = false;      // the system keeps `assumed` copies unless it is told otherwise
  /// The number that the command of any service gives when it creates the cluster; 0 if that is not such a command.
  int (*created)(const ProgramSettings& settings) = nullptr;
};

/// Which settings touch replication or votes: see unread_settings.hpp. `read` and `harmless` list keys. "KEY=VALUE" is
/// that key with only this value, where on and off stand for all their spellings, and "WORDS*" is any key with them.
struct SettingWords {
  std::string_view prefixes = {};  // first words of its variables, beside those in System::images
  std::string_view marks = {};     // words in the key of such a setting, beside those that mark one in every system
  std::string_view read = {};      // the system counts with their values, so these must be shown
  std::string_view harmless = {};  // the rule of the system holds with them
  std::string_view alike = {};     // keys that are harmless only if all members have the same value
};

/// One system, as its file in known/ describes it. Lists have spaces between their words. A key is the end of the name
/// of a variable or a flag, in lower case and with underscores: "seed_hosts" is discovery.seed_hosts, --seed-hosts and
/// ES_SEED_HOSTS.
struct System {
  std::string_view name;                // "ZooKeeper"
  std::string_view images;              // words, one of which is in the name of its image
  std::string_view servers = {};        // programs that start a server
  std::string_view clients = {};        // programs in the same image that do not
  std::string_view store_images = {};   // whole last names of images that hold data, also as a single server
  std::string_view own_programs = {};   // of `servers`: these start a server in an image of any name
  std::string_view cluster_words = {};  // anywhere in the settings of a database: it may be such a cluster
  std::string_view rule;                // who votes, and how many are needed
  std::string_view without;             // what happens without a quorum: "takes no writes"
  std::string_view source;              // of the rule

  std::string_view peers = {};        // keys with the addresses of other members; each shows that it is in a cluster
  std::string_view signs = {};        // further keys that show this
  std::string_view cluster = {};      // keys with the name of its cluster
  std::string_view own_keys = {};     // that only a server has, whatever its image; all have the same first word
  std::string_view server_keys = {};  // with one of these, each of `servers` counts as one of `own_programs`
  /// For settings that these fields cannot describe: see known/readers.hpp. The fields fill in what it leaves empty.
  std::optional<MemberConfig> (*read)(const ProgramSettings& settings, std::string_view image,
                                      std::string_view name) = nullptr;

  Voting voting = Voting::majority;
  int most_voters = 0;             // of any number of servers, only this many vote; 0: all
  bool majority_confirms = false;  // a write waits for a majority of the voters, and arbiters confirm none
  bool all_confirm = false;        // a write waits for all members, until a silent one has been excluded
  Copies copies = {};
  model::Replication replication = model::Replication::unknown;
  bool clients_learn = false;     // a client that is given one member learns the others from it
  std::string_view uses = {};     // the systems in which it elects its primary, with commas between them
  bool promoted_by_uses = false;  // those watch its servers and promote one; without them it is not a cluster
  bool binds_other_stores =
      false;  // a member of another cluster that names only one of its servers stops with that one
  SettingWords settings = {};

  // What keeps the cluster from forming on Swarm: see traps.hpp.
  std::string_view peer_checks = {};  // parts of health checks that pass only with peers, with commas between them
  std::string_view own_check = {};    // one that passes on a lone member of real servers; empty: none is known
  std::string_view announce = {};     // keys with the address that it tells its peers; without one it picks any
  std::string_view identity = {};     // keys with the name under which the cluster knows a member and its data
};

std::span<const System> known_systems();

/// Returns null for an unknown name.
const System* find_system(std::string_view name);

/// True if its writes pause whenever it loses a member.
bool waits_for_all_members(const model::DataQuorum& quorum);

/// True if the text has one of the System::cluster_words of any system.
bool names_known_cluster(std::string_view text);

struct Server {
  const System* system = nullptr;
  MemberConfig config = {};
};

/// Nullopt for a service that is no server of a known system: a client, an exporter, a job, anything else.
std::optional<Server> server_of(const model::Service& service);

/// True for the server of a database, a cache or a queue, also if its system is not known.
bool is_store(const model::Service& service);

/// True for a program that is known to damage files that another task writes too.
bool must_write_alone(const model::Service& service);

/// Of a server of Vault or OpenBao.
model::Sealed sealed_of(const model::Service& service);

}  // namespace planner::systems
