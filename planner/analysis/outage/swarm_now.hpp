#pragma once
// Summarises the current state of a running Swarm: which nodes and services are down, why, and which services may have
// data on a node that is down. The input is a dump, the captured output of Docker commands, which may be incomplete.
// The summary owns all its values, so it stays valid when the services of stack files replace those of the dump.
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/model/cluster.hpp"
#include "planner/input/live/swarm.hpp"
#include "planner/input/stackfile/kept_data.hpp"

namespace planner::outage {

/// LocalData says whether a service keeps data on the nodes of its tasks.
enum class LocalData { none, unknown, some };

/// RestartAdvice tells the user how to start a service that Swarm no longer restarts. The texts have no final full
/// stop.
struct RestartAdvice {
  std::string why;      // `why` gives the reason: "Swarm has used up its 4 restart attempts and has given up".
  std::string command;  // This shell command starts the service again.
  std::string advice;   // `advice` says what the command may break, and how to keep Swarm from giving up again.
};

/// LeftBehind describes the nodes that are down and on which a service may have left its data.
struct LeftBehind {
  std::vector<std::string> nodes = {};  // An empty list stands for any of the nodes that are down.
  /// If true, a task in the dump proves that the service ran on `nodes`. If false, the service only could have run
  /// there, and the two fields below are not set.
  bool seen = false;
  std::string restarted_on = {};  // `restarted_on` names the node on which Swarm has replaced that task, if any.
  /// That task may have ended before its node went down, so the service may have moved away earlier.
  bool may_be_old = false;
};

/// EarlierNode identifies the node on which a replica last ran, when that node is up and other nodes now reject the
/// replica.
struct EarlierNode {
  std::string name;
  bool drained = false;  // The availability of the node is drain or pause.
};

/// ServiceNow describes the current state of one service.
struct ServiceNow {
  std::string name;                          // The Swarm knows the service by this name.
  std::vector<std::string> written_as = {};  // The stack files know the service by these names.
  std::string image = {};
  std::string earlier_image = {};  // If a replica fails with a new image, an earlier task ran with this one.
  std::string label = {};          // `label` gives the first node label that a constraint requires, such as "db=true".
  int running = 0, wanted = 0;     // Both count tasks. `wanted` is 0 for a job, and if the input does not show it.
  bool only_counted = false;       // `running` comes from `docker service ls`, not from a list of tasks.
  bool global = false;
  bool completed = false;     // The tasks have exited with code 0, and nothing shows that they should keep running.
  bool update_waits = false;  // A new task is pending while the task that it replaces runs.
  bool starting = false;      // Each missing task is being started, and none has failed before it.
  bool rejected = false;      // No task runs, and the nodes have rejected the last task of each replica.
  bool unallocated = false;   // A task stays in the state New.
  bool forgotten = false;     // A task stays Pending since before the last update, although a node could take it.
  std::string error = {};     // `error` quotes Docker's error for a replica that does not run.
  /// A pending task could run on these nodes, but those in `waits_for` are down, and those in `drained` are not active.
  std::vector<std::string> waits_for = {}, drained = {};
  std::optional<RestartAdvice> given_up = {};  // The advice is set if Swarm no longer restarts some replica.
  /// If nodes now reject a replica, it last ran on this node, which is not down.
  std::optional<EarlierNode> ran_on = {};
  LocalData data = LocalData::unknown;
  bool database = false;  // The service runs the image of a database.
  /// The value is set if the service ran, or may have run, on a node that is down, whether or not it keeps data there.
  std::optional<LeftBehind> left = {};

  bool is_down() const { return wanted > 0 && running == 0 && !completed; }
  /// Returns true if some tasks run, but too few, and the others are not just starting.
  bool is_short() const { return running > 0 && running < wanted && !starting && !completed; }
  /// Returns true if the service may have data on a node that is down, so that it must not be moved.
  bool is_stranded() const { return left && data != LocalData::none; }
  /// Returns true if the service has local data. A database is assumed to have some if the input does not tell.
  bool keeps_data() const { return data == LocalData::some || (database && data == LocalData::unknown); }
};

struct SwarmNow {
  /// The input lists these nodes as down, and their machines have not joined again as new nodes.
  std::vector<std::string> lost_nodes = {};
  /// If the input has no list of node states, these nodes are presumed down: each has a task that stays Running
  /// although its desired state is Shutdown, and none that runs as desired.
  std::vector<std::string> silent_nodes = {};
  std::vector<ServiceNow> services = {};  // Databases come first.
  bool has_all_services = false;          // The input comes from `swarmplan snapshot`, which lists every service.

  /// Finds a service by its name in the Swarm. Returns null if the input does not show the service.
  const ServiceNow* find(std::string_view name) const;
  /// Finds a service by its name in the Swarm or in a stack file. Returns null unless the service is_stranded().
  const ServiceNow* stranded(std::string_view name) const;
};

/// Builds the summary. `cluster` is swarmplan's model of the nodes and services. It must have been built from `dump`,
/// with Cluster::roles, which says what each service does, filled in.
SwarmNow swarm_now(const live::Swarm& dump, const model::Cluster& cluster);

/// Completes `now` with facts from the `services` of a stack file, such as their local data. `places` tells which nodes
/// can reach the data of each mount of that file. `stack` is the name of the stack in the Swarm, or
/// model::kUnknownStack. `roles` tells which services are jobs; it is empty, or has an entry for each service.
void add_written_services(std::span<const model::Service> services, std::span<const model::ServiceRole> roles,
                          const stackfile::DataPlaces& places, const std::string& stack, SwarmNow& now);

}  // namespace planner::outage
