#pragma once
// The sentences of a simulation on nodes that are up, but cut off from the managers.
#include <vector>

#include "planner/output/report/loss_survey.hpp"
#include "planner/output/report/simulation_report.hpp"

namespace planner::report {

/// The first sentence, if the part that matters most is only cut off.
Paragraph split_headline(const PartOutcome& hit);

/// The parts that have no task on the side of the managers.
void add_cut_off_parts(const PartOutcomes& hits, std::vector<Block>& blocks);

/// What happens on the sides without the leader, and when the link returns: tests/swarm/cut_off_on_engines.
void add_cut_off_tasks(const Simulated& simulated, std::vector<Block>& blocks);

}  // namespace planner::report
