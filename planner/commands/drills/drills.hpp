#pragma once
// Chooses the drills of a rehearsal: those that the user asked for, or those that show best what a layout survives.
// Each has a prediction.
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "planner/analysis/failure/failure.hpp"
#include "planner/analysis/failure/simulation.hpp"
#include "planner/analysis/quorum/quorum.hpp"
#include "planner/base/model/cluster.hpp"
#include "planner/base/model/question.hpp"
#include "planner/commands/drills/rehearsal.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::drills {

/// The drills that the user asked for. Each entry is one drill; commas join what fails together.
struct DrillsAsked {
  std::vector<std::string> fail, stop, drain;                 // references
  std::vector<std::string> cut;                               // "A:B"
  std::vector<std::string> all;                               // levels; each domain of the level fails in its own drill
  std::vector<std::string> one_way = {};                      // "A:B"
  std::vector<std::string> slow = {}, lossy = {}, flap = {};  // "A:B=2s", "A:B=5%", "A:B=10s"
  std::vector<std::string> update = {};                       // services

  bool empty() const {
    return fail.empty() && stop.empty() && drain.empty() && cut.empty() && all.empty() && one_way.empty() &&
           slow.empty() && lossy.empty() && flap.empty() && update.empty();
  }
};

struct DrillsChosen {
  std::vector<Drill> drills;
  std::vector<model::QuestionError> errors;  // if not empty, do not use the drills
};

/// `cluster` is the layout that is booted; `quorum` and `stack` belong to it. By default it chooses every group and
/// region that is not the whole Swarm, the heaviest zones that may fail together, and the first set of zones that may
/// not. If there is only one zone, it does the same with single managers.
DrillsChosen choose_drills(const model::Cluster& cluster, const quorum::Quorum& quorum, const stackfile::Stack& stack,
                           const DrillsAsked& asked);

/// The same for the user's own application, with what the report says of it. By default it returns the candidates of
/// RehearsedApplication::chooses_drills: the zones whose loss the managers survive, then the nodes of the other zones.
DrillsChosen choose_drills(const model::Cluster& cluster, const application::Application& application,
                           const DrillsAsked& asked);

/// Repeats the first drill that leaves no manager to spare, whose dead managers are replaced, and the first that loses
/// the quorum, after which one survivor forces a new cluster. `plan` must already have its engines and drills.
void add_losses_for_good(RehearsalPlan& plan);

/// Reads what follows the = of "A:B=2s" or "A:B=5%". `kind`: slow, lossy or flap. Returns nullopt if it is not valid.
std::optional<PoorLink> read_poor_link(DrillKind kind, std::string_view value);

/// How to write such a drill.
const char* poor_link_form(DrillKind kind);

/// Adds the zones at both ends of `between`, and the prediction. `spared`: the quorum survives a cut of the link.
PoorLink place_poor_link(PoorLink link, const model::Cluster& booted, const std::vector<failure::Cut>& between,
                         bool spared);

/// Adds the tasks in each zone at every moment, and the services to force-update afterwards. Includes placeholder
/// services, because a rehearsal runs them. Adds nothing if the spec has no services, or if the result depends on which
/// manager leads.
void predict_services(const model::Cluster& booted, const stackfile::Stack& stack, const failure::Failure& failure,
                      const failure::Simulation& simulation, Drill& drill);

}  // namespace planner::drills
