#pragma once
// Gives the stacks of a repository the names under which they run.
#include "planner/commands/lint/find_stacks.hpp"
#include "planner/input/live/swarm.hpp"

namespace planner::init {

/// FoundStacks::named_by has this text for a name that the running Swarm shows.
inline constexpr std::string_view kNamedBySwarm = "the running Swarm";

lint::ServicesByStack running_stacks(const live::Swarm& dump);

/// Maps the key of each running service of the stack to the host name of a node with one of its tasks.
std::map<std::string, std::string> nodes_of_services(const live::Swarm& dump, const std::string& stack);

/// Renames each found stack after the running one with the same services. Found stacks that together make one running
/// stack become one. Returns a sentence for each doubt.
std::vector<std::string> take_running_names(const live::Swarm& dump, const model::FileLookup& read,
                                            lint::FoundStacks& found);

}  // namespace planner::init
