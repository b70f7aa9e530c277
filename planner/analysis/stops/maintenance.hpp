#pragma once
// Finds how many domains of a level may be stopped at once for upgrades, moves or patches, and which services lose
// something for good when their nodes are stopped.
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "planner/analysis/capacity/capacity_model.hpp"
#include "planner/analysis/failure/failure.hpp"
#include "planner/analysis/stops/stop_check.hpp"
#include "planner/base/model/cluster.hpp"

namespace planner::stops {

/// Names of services in the stack.
struct StopRisks {
  std::vector<std::string> not_replaced;  // their restart condition is none
  std::vector<std::string> data_left;     // they may move to another node, and their data does not
};

/// One step tries one set. This limit takes about half a second for ordinary layouts.
constexpr std::int64_t kMaintenanceSteps = 20'000;

struct LargestStop {
  int largest = 0;
  std::vector<std::string> set;          // ids of the members with managers
  int without_managers = 0;              // how many of `largest` have no manager
  int at_most = 0;                       // upper bound; equals `largest` if that is proved optimal
  std::vector<std::string> others = {};  // ids of the members without managers; only if services are counted
};

struct Maintenance {
  std::string level;
  int domains = 0;          // domains of the level that the failure left up
  LargestStop with_goals;   // keeps the quorum, the needs of the services and every goal that is met now
  LargestStop quorum_only;  // keeps only the quorum
  std::optional<LargestStop> with_services;  // keeps the quorum and the needs of the services; nullopt without `check`
  std::vector<std::string> missed;           // goals and needs that are missed already; the answers ignore them
  bool reserves = false;                     // some service reserves resources; if not, any node has room for all
  std::vector<std::string> unsized = {};     // reserved resources that some node gives no size for
  StopRisks risks = {};
  bool services = false;  // the layout has services or data quorums
  bool room = true;       // every task has a place before the stop
};

/// Applies in addition to `failure`, whose cuts are ignored. Needs at least one manager. `check` must start from the
/// same failure; without it only the managers are judged.
Maintenance largest_stop(const model::Cluster& cluster, const failure::Failure& failure, std::string_view level,
                         std::int64_t steps = kMaintenanceSteps, const StopCheck* check = nullptr);

/// What a failure breaks that holds without it.
struct StopJudged {
  bool quorum = true;              // the quorum is kept
  std::vector<std::string> goals;  // goals that are no longer met: "survive.zone", "capacity.zone"
  Outlook outlook;
  std::vector<std::string> lost_quorums = {};  // those of the outlook, and those that a simulation finds lost
  std::vector<std::string> edges = {};  // "no home serves pop.ams"; whoever knows the edges adds them
  std::vector<std::string> networks = {};  // from a forecast: those without addresses for new tasks
  /// A goal that plans for this loss: "survive.zone". The stop may then use up the goals: none promises a second loss.
  std::string covered_by = {};
  std::vector<std::string> broken = {};  // goals that the stop itself breaks, each with its reason; from a simulation
  bool holds = true;                     // ApplicationAfter::holds of that simulation

  bool uses_up_goals() const { return !goals.empty(); }
  bool spares_application() const { return outlook.outages().empty() && !outlook.has(HarmKind::no_room); }
  bool allowed() const {
    return quorum && holds && spares_application() && edges.empty() && networks.empty() && broken.empty() &&
           (!uses_up_goals() || !covered_by.empty());
  }
};

/// Adds the quorum and the goals of the managers to the `outlook` for stopping everything in `failure` together.
StopJudged judge_stop(const model::Cluster& cluster, const failure::Failure& failure, Outlook outlook);

/// The first goal whose losses hold everything that fails or is drained; empty if there is none.
std::string covering_goal(const model::Cluster& cluster, const failure::Failure& failure);

}  // namespace planner::stops
