#pragma once
// What a rehearsal must know of the user's services: which are needed, which storage they share, and where they run.
#include <set>
#include <string>
#include <vector>

#include "planner/analysis/application/application.hpp"
#include "planner/commands/drills/rehearsal.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::drills {

/// In the order of the stack. `unnamed_stack` is the name for the services whose stack the user has not named.
/// The paths of `also_copied` count as relative ones.
std::vector<ApplicationService> application_services(const stackfile::Stack& stack,
                                                     const application::Application& application,
                                                     const std::string& unnamed_stack,
                                                     const std::set<std::string>& also_copied);

/// Bytes that all tasks are expected to need: their reservations, or else a small default.
std::int64_t memory_of_tasks(const stackfile::Stack& stack, std::size_t engines);

/// Where the input does not show the labels of the nodes, gives those that constraints ask for to as many nodes as the
/// report assumes. Returns a sentence on it; empty if there was no need.
std::string assume_labels(const model::Cluster& cluster, const stackfile::Stack& stack, RehearsedEngines& engines);

}  // namespace planner::drills
