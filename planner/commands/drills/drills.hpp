#pragma once
// Chooses the drills of a rehearsal: those that the user asked for, or those that show best what a layout survives.
// Each has a prediction.
#include <string>
#include <vector>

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

  bool empty() const {
    return fail.empty() && stop.empty() && drain.empty() && cut.empty() && all.empty() && one_way.empty() &&
           slow.empty() && lossy.empty() && flap.empty();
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

}  // namespace planner::drills
