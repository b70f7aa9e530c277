#pragma once
// Predicts what a drill (a deliberate failure in a test Swarm) does to the user's application, and compares the
// observations with that prediction. A promise is the guarantee of `swarmplan report` that the application keeps
// working or recovers by itself. The observations come from the tasks and from two optional test clients, which send
// HTTP requests and write data. `drill` holds the planned failure with its prediction, and `seen` the observations of
// that same drill.
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "planner/analysis/failure/simulation.hpp"
#include "planner/commands/drills/rehearsal.hpp"

namespace planner::drills {

/// Predicts whether the application keeps working and how soon its tasks restart, as the command `simulate` does. The
/// prediction is a promise only if its state is `works` or `recovers`. `cluster` models the Swarm, and `application`
/// the services and stores that run on it. `failure` lists the lost nodes and cut links. `simulation` is the result of
/// simulate_failure() for it: the effect on the nodes and the managers.
ApplicationPrediction predict_application(const model::Cluster& cluster, const application::Application& application,
                                          const failure::Failure& failure, failure::Simulation simulation);

/// Returns the observed state: `works` (no pause), `recovers` (a pause that ended) or `stops` (still failing at the
/// end). The results of the clients decide. Without clients, the tasks of the required services decide.
application::State state_seen(const ApplicationSeen& seen);

/// Returns the longest time without a successful answer, in seconds, or nullopt if there are no clients.
std::optional<double> longest_gap(const ApplicationSeen& seen);

/// Returns the precision of longest_gap in seconds, which is the longest time between two requests of the same client.
std::optional<double> resolution_of(const ApplicationSeen& seen);

/// Returns one clause of text for each broken promise. A result that is better than predicted breaks none. `disturbed`
/// means that Swarm marked a healthy node Down; pauses and late restarts are then excused, because the promise assumes
/// that this does not happen.
std::vector<std::string> broken_promises(const Drill& drill, const ApplicationSeen& seen, bool disturbed = false);

/// Returns true if a service has started on another node without its data, and the report made no promise for this
/// drill. The report promises to survive such a move only if the service copies its data from its peers.
bool leaves_data_behind(const Drill& drill, const ApplicationSeen& seen);

/// Returns true if a promise was broken and the load on the machine that runs the test Swarm cannot explain it: writes
/// are gone, or a service lost all its tasks although the application was predicted to keep working.
bool is_broken_on_any_machine(const Drill& drill, const ApplicationSeen& seen);

/// Summarises the drill for the user, with the most important fact first. An example is "db came back empty: 212 of 212
/// writes from before its restart are gone."
std::string application_sentence(const Drill& drill, const ApplicationSeen& seen);

/// DrillWeight ranks drills, so that the worst one compares greatest. The elements stand for lost writes, a broken
/// promise, an application that stays down, the observed state, a failed update, the length of the pause, and the
/// failed requests.
using DrillWeight = std::tuple<bool, bool, bool, application::State, bool, double, int>;
DrillWeight weight_of(const Drill& drill, const ApplicationSeen& seen);

}  // namespace planner::drills
