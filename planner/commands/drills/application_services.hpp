#pragma once
// Collects the facts about the user's services that a rehearsal (a failure test on a local Swarm) needs: which services
// are required, which storage they share, and on which nodes they can run. `cluster` is the model of the user's real
// Swarm, and `stack` has its services as they are deployed.
#include <set>
#include <string>
#include <vector>

#include "planner/analysis/application/application.hpp"
#include "planner/commands/drills/rehearsal.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::drills {

/// Returns each service's names, importance and mounts, in the order of the stack. `application`, the failure
/// analysis's model of the same services, says which services are required. `unnamed_stack` is the stack name to use
/// where the user gave none. Mount sources are copied to the nodes if they are relative paths or are listed in
/// `also_copied`.
std::vector<ApplicationService> application_services(const stackfile::Stack& stack,
                                                     const application::Application& application,
                                                     const std::string& unnamed_stack,
                                                     const std::set<std::string>& also_copied);

/// Estimates the bytes of memory that all tasks need on `engines` nodes. A task counts with its reservation, or else
/// with a small default.
std::int64_t memory_of_tasks(const stackfile::Stack& stack, std::size_t engines);

/// If the input does not show the labels of the nodes, adds the labels that constraints require to `engines`, the
/// planned nodes of the test Swarm. Each label goes to as many nodes as `swarmplan report` assumes. Returns a sentence
/// that tells the user, or an empty string if no label was added.
std::string assume_labels(const model::Cluster& cluster, const stackfile::Stack& stack, RehearsedEngines& engines);

}  // namespace planner::drills
