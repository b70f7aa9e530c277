#pragma once
// Plans a rehearsal of the network from a spec and a question, and prints the result of one.
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/model/input_files.hpp"
#include "planner/commands/drills/network_rehearsal.hpp"
#include "planner/commands/pipeline/rehearse.hpp"

namespace planner::pipeline {

struct PlannedNetworkRehearsal {
  bool valid = false;  // false: `findings` has the errors in the spec
  std::vector<text::Finding> findings;
  std::vector<model::QuestionError> errors;  // why there is nothing to rehearse
  drills::NetworkPlan plan;
};

PlannedNetworkRehearsal plan_network_rehearsal(std::string_view text, std::string_view file,
                                               const RehearsalQuestion& question, const model::InputFiles& inputs = {});

/// `format`: text, json, junit.
std::string print_network_rehearsal(const drills::NetworkPlan& plan, const drills::NetworkSeen& seen,
                                    std::string_view format, int columns = text::kPageWidth);

}  // namespace planner::pipeline
