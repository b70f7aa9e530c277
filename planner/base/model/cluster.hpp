#pragma once
// The content of a spec, checked and resolved: references are indices, defaults are filled in.
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "planner/base/model/compose.hpp"
#include "planner/base/model/data_plane.hpp"
#include "planner/base/model/data_quorum.hpp"
#include "planner/base/model/engine_group.hpp"
#include "planner/base/model/hazard.hpp"
#include "planner/base/model/service.hpp"
#include "planner/base/model/service_role.hpp"
#include "planner/base/model/stack_source.hpp"
#include "planner/base/model/topology.hpp"
#include "planner/base/text/allowances.hpp"

namespace planner::model {

enum class Control { centralized, decentralized };

std::string_view name_of(Control control);

/// "Any `count` domains of `level`"; several together when the goal is joint.
struct SurvivalGoal {
  std::vector<std::pair<std::string, int>> losses;  // level, count ≥ 1; of a joint goal the domains are disjoint
  bool together = false;
  text::SourceRange where;
};

/// "Every task still has a place after the loss of any `count` domains of `level`."
struct CapacityGoal {
  std::string level;
  int count = 1;
  text::SourceRange where;
};

/// "Every edge is served after the loss of any `count` domains of `level`."
struct EdgeGoal {
  std::string level;
  int count = 1;
  text::SourceRange where;
};

struct MaxManagers {
  int count = 0;
  text::SourceRange where;
};

/// A duration that the spec states.
struct StatedTime {
  double seconds = 0;
  text::SourceRange where;
};

/// "The application is up for at least this share of the time."
struct AvailabilityGoal {
  double percent = 0;
  text::SourceRange where;
};

/// A failure rate as the spec states it.
struct StatedRate {
  std::string of;                // the level, place or domain, or kSharedStorage; empty for a link
  double p = 0;                  // the share of the time that it is down
  std::optional<double> mtbf_s;  // nullopt: the spec gives p
  text::SourceRange where;
};

/// The key of [availability] for each file server or storage cluster that is not a node.
inline constexpr std::string_view kSharedStorage = "shared_storage";

struct Goals {
  std::vector<SurvivalGoal> survive;
  bool levels_stated = false;             // `survive` is written
  std::vector<SurvivalGoal> application;  // every part works or recovers after such a loss; one level each
  std::vector<CapacityGoal> capacity;
  std::optional<MaxManagers> max_managers;
  std::optional<StatedTime> commit_latency;  // of one change, with the worst leader
  std::optional<StatedTime> downtime;        // expected minutes a year without a quorum
  std::optional<AvailabilityGoal> availability;
  std::vector<EdgeGoal> edges;
  std::optional<StatedTime> edge_rtt;  // round trip from each edge to the home that serves it
};

/// How the nodes reach each other. What `docker swarm init` sets is fixed from then on.
struct Network {
  std::vector<std::string> address_pools;  // CIDR; empty only if no network is free
  bool address_pool_written = false;
  bool address_pool_is_swarms_default = true;  // the flag is then unnecessary
  std::optional<int> mask;
  std::optional<int> data_path_port;
  std::optional<int> mtu;                          // bytes, of the underlay
  std::optional<int> wireguard_port;               // UDP; nullopt: no tunnels are planned
  std::vector<std::string> ssh_from;               // CIDR; empty: every address
  std::optional<StatedTime> dispatcher_heartbeat;  // nullopt: Swarm's default
  double heartbeat_rtts = 10;              // how many of the worst round trips must fit into a heartbeat; our threshold
  std::string ssh_user = {};               // as whom the scripts log in; empty: as ssh is configured
  std::vector<std::string> ssh_keys = {};  // public; with them there is a user
  std::map<int, text::SourceRange> proxy_protocol = {};  // published ports on which HAProxy sends the client's address
  bool own_balancer = false;  // the owner's proxy runs on the load balancers, outside the Swarm
};

/// Where one service may keep data, instead of where all others may.
struct ServiceResidency {
  std::string service;
  std::vector<PlaceIndex> places;
  std::string because;  // may be empty
  text::SourceRange where;
};

/// The places where data may be, with all that is inside them.
struct Residency {
  std::vector<PlaceIndex> places;
  std::vector<std::string> users;  // countries whose users' requests stay in `places`; sorted
  std::vector<PlaceIndex> logs;    // where logs may be; empty: in `places`, and those on the nodes are not judged
  std::vector<ServiceResidency> services;
  text::SourceRange where;
  std::vector<ServiceResidency> volumes = {};  // `service` is the name of the volume
  bool only_named = false;                     // all other data may be anywhere; `places` has all
};

/// Which sections the spec has. Reports list those that had no effect.
struct WrittenSections {
  bool availability = false;  // for any place, or for all
  bool dns = false;
  bool storage = false;
  bool database = false;
  bool lint = false;
};

/// A task of a running Swarm that should run and has a node.
struct RunningTask {
  std::size_t service = 0;  // index in Cluster::services
  NodeIndex node{};
  int restarts = 0;  // that its slot has used of max_attempts, at least
};

/// What is known only of a running Swarm.
struct Live {
  std::vector<std::pair<std::string, std::string>> placed_by;  // level and the label that gives it, outermost first
  std::vector<NodeIndex> unplaced;                             // nodes without such a label
  std::vector<RunningTask> tasks;
  bool shows_tasks = false;  // a service without an entry in `tasks` does not run; else it is not known where tasks are
  std::vector<std::size_t> not_shown = {};  // services of stack files whose tasks it does not show even so; sorted
};

/// Node labels that constraints ask for, in an input that does not show which nodes have them.
struct AskedLabels {
  std::vector<std::string> labels;    // "db=true", "engine.labels.disk=ssd"; a node must have all of them
  std::vector<std::string> services;  // that ask for them
  int nodes = 1;                      // that are taken to have them
  bool pins = true;                   // false: the tasks may move among these nodes, which are at least two
};

/// The services that stay in a running Swarm beside the stack files. They have only their names, images and ports.
struct RunningBeside {
  std::vector<Service> of_other_stacks = {};
  std::vector<Service> maybe_replaced = {};  // The files may be an update of their stack.
};

/// These fields hold whichever services run. derived_cluster.hpp copies them together.
struct Infrastructure {
  std::vector<EngineGroup> engines;     // of the members of the Swarm, by version
  bool autolock = false;                // managers ask for the unlock key after a restart
  std::string swarm_id;                 // of the only Swarm that the scripts may change; empty: any
  std::set<std::string> listed_labels;  // The spec itself has these keys under [cluster.labels]: "disk=ssd".
  Topology topology;
  Network network;
  std::vector<Link> links;                      // in the order of the spec; empty: every place reaches every other
  std::vector<MeasuredRtt> measured_rtts;       // [latency], in the order of the spec
  std::optional<double> node_p;                 // unavailability of each node alone; nullopt: not stated
  double node_failures_per_year = 0;            // 0: the spec gives no mtbf
  std::optional<double> shared_storage_p = {};  // nullopt: not stated
  std::optional<RunningBeside> running_beside = {};
  std::vector<StatedRate> rates = {};  // for messages; the analysis reads those of nodes, domains and links
};

struct Cluster : Infrastructure {
  std::string name;
  Control control = Control::centralized;
  text::SourceRange where;  // [cluster], else line 1
  Goals goals;
  std::vector<Service> services;     // as declared; placeholders if the spec has none
  std::vector<ComposeFile> compose;  // the services come from these files, in this order
  std::vector<StackSource> stacks;   // empty for a running Swarm alone
  std::string only_stack;            // the verdict is limited to this stack; empty: to none
  std::vector<std::string> bases;    // the specs that it extends, the nearest first, as messages show them
  ComposeObjects objects;            // defined in them
  ComposeSource compose_source;      // their content
  DotEnv dot_env;
  std::vector<ComposeChange> changes;  // differences between the files and the services, by file and line
  std::optional<Storage> storage;      // where files are stored; nullopt: not stated
  std::optional<Database> database;    // where records are stored; nullopt: not stated
  std::optional<Dns> dns;              // nullopt: not stated
  std::optional<Residency> residency;  // nullopt: data may be anywhere
  WrittenSections written;
  std::vector<text::Allowance> allowances;  // comments that silence a rule, as written
  std::string today = {};                   // as in InputFiles; empty: no comment is over
  std::optional<Live> live = {};            // nullopt: the layout is planned
  std::vector<DataQuorum> quorums = {};     // the declared ones; once the services are known, the assumed ones too
  bool services_unread = false;             // the compose files have errors, so there are no services
  std::vector<std::string> shared = {};     // paths under which all nodes see the same files
  std::size_t shared_of_base = 0;           // so many of them come from a base of the spec
  std::vector<ServiceRole> roles = {};      // by service; empty: all are required, and none uses another
  std::vector<std::string> undefined_stores = {};  // Services use these hosts as stores, and no service has the name.
  bool nodes_made_up = false;                      // the input has no layout, so the managers are not checked
  std::vector<std::string> named_hosts = {};  // of the nodes that are made up, those whose names the constraints give
  std::vector<AskedLabels> asked_labels = {};
  std::vector<std::string> assumed = {};   // sentences on what stack files cannot show
  std::vector<Condition> conditions = {};  // those of it that may well be otherwise
  std::vector<Hazard> hazards = {};        // only for the commands that judge the application

  bool has_layout() const { return !nodes_made_up; }

  // These say where the user makes a change, for the words and the commands of advice.
  /// Whether the services come from stack files of the command line.
  bool has_given_stacks() const { return !stacks.empty() && stacks.front().given; }
  /// Whether the services come from [stacks.NAME] of a spec.
  bool lists_stacks() const { return !stacks.empty() && stacks.front().is_listed(); }
  /// Whether the services come from a spec, so that a plan deploys them.
  bool is_planned() const { return !live && !has_given_stacks(); }
  /// Whether the services come from a running Swarm, so that there is no file to edit.
  bool only_runs() const { return live && stacks.empty(); }
  /// Whether advice tells the user to declare something with a label of the service, and not with a key of the spec.
  bool prefers_labels() const { return !is_planned() || lists_stacks(); }
  /// Whether a plan writes the service, so that the spec can have a table for it.
  bool plans(const Service& service) const { return !live && !service.as_written; }
};

}  // namespace planner::model
