#pragma once
// Declares the parts of a report that say what its verdict assumes, and what was not checked.
#include <string>
#include <vector>

#include "planner/output/report/story/story.hpp"

namespace planner::report {

/// What the verdict takes for granted, and how to correct it. `planned`: the stack that a plan deploys in a Swarm.
Section assumed_section(const model::Cluster& cluster, const application::Application& application,
                        const stackfile::Stack* planned = nullptr);

/// "etcd is a quorum of 3 members …"; empty for a part that is not an assumed quorum.

std::string assumed_words(const model::Cluster& cluster, const application::Part& part);

/// Sentences on the mounts that are taken for network storage.
std::vector<std::string> assumed_storage(const application::Application& application);

/// What a promise takes for granted of this input alone, in one paragraph. Empty if there is nothing.
std::vector<Block> assumed_in_short(const rules::Facts& facts);

Section not_checked_section(const Report& report);

/// The same topics in one sentence, without the reasons.
std::vector<Block> not_checked_in_short(const Report& report);

}  // namespace planner::report
