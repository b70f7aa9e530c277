#pragma once
// Forecasts where each service's tasks run before a failure, after it, and when the failed nodes are back.
#include <optional>
#include <string>
#include <vector>

#include "planner/analysis/failure/failure.hpp"
#include "planner/analysis/failure/simulation.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::failure {

/// Minimum, mean and maximum over the seeds.
struct TaskRange {
  int min = 0;
  double mean = 0;
  int max = 0;
};

/// The running tasks at one moment.
struct Moment {
  std::vector<TaskRange> zones;  // in the order of Forecast::zones
  TaskRange running;             // in all zones
  double uneven = 0;             // share of seeds in which two usable zones differ by more than one task
};

/// One service of the spec. If it is deployed as one service per zone, this is their sum.
struct ServiceForecast {
  std::string name;
  int replicas = 0;      // desired tasks; for a global service the nodes on which it runs before the failure
  TaskRange lost;        // tasks on the failed and drained nodes
  TaskRange cut_off;     // of `lost`, those that keep running on nodes which the leader does not reach
  int pending = 0;       // tasks without a node after the loss; the maximum over the seeds
  TaskRange empty;       // tasks that the restart policy does not replace
  bool updated = false;  // Forecast::mend contains it or a part of it
  int seeds = 1;         // 1 if the result is deterministic
  Moment before;
  Moment after;                  // all nodes fail at once
  Moment after_staggered;        // the nodes fail one by one, as Swarm notices them
  Moment returned;               // then all nodes return, one by one
  Moment mended;                 // then the services in `mend` are force-updated
  std::vector<std::string> why;  // why tasks are pending, in the engine's words; sorted
};

/// An update that spreads a service's tasks again. It stops the old task first: otherwise Swarm places the new task
/// while the old one still counts.
struct ForceUpdate {
  std::string service;         // as deployed: shop_api
  bool changes_order = false;  // the service's own policy is start-first
  std::string risk = {};       // what it may break: a sentence without a full stop; empty: nothing that is known
  bool changes_parallelism = false;  // its own policy would stop all replicas at once
};

/// The data quorum in which the tasks of the service vote or may vote; null if there is none. A forced update would
/// restart them without waiting for the quorum, on other nodes and without their data, so none is ever proposed.
const model::DataQuorum* quorum_of(const model::Cluster& cluster, const model::Service& service);

/// `service` is one of the stack, by its number.
ForceUpdate force_update_of(const stackfile::Stack& stack, std::size_t service);

/// "docker service update --force --update-order stop-first shop_api"
std::string command_of(const ForceUpdate& update);
/// The same as words, not quoted.
std::vector<std::string> words_of(const ForceUpdate& update);

struct Forecast {
  std::vector<model::PlaceIndex> zones;  // every zone that has a node
  std::vector<ServiceForecast> services;
  std::vector<ForceUpdate> mend;  // in this order
  bool rescheduled = true;        // false if the quorum is lost: then Swarm moves no task
  double hangs = 0;  // how often the scheduler never comes back, at the latest when a service is scaled by two after it
                     // all (engines before 28.3)
  int seeds = 0;
};

/// The same in a few runs, for reports. Does not look for a scheduler that hangs.
std::optional<Forecast> forecast_briefly(const model::Cluster& cluster, const stackfile::Stack& stack,
                                         const Failure& failure, const Simulation& simulation);

/// Returns the services that may have no running task after Swarm has replaced what it can. Leaves out jobs.
std::vector<const ServiceForecast*> services_gone(const model::Cluster& cluster, const Forecast& forecast);

/// `stack` must be the cluster's own. Returns nullopt for a decentralized plan and for a cluster without services or
/// managers. Without `seeds` it runs 1000, or fewer if the layout is large.
std::optional<Forecast> forecast_services(const model::Cluster& cluster, const stackfile::Stack& stack,
                                          const Failure& failure, const Simulation& simulation,
                                          std::optional<int> seeds);

}  // namespace planner::failure
