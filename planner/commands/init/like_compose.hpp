#pragma once
// Writes the lines with which a service behaves on a Swarm as it did with Compose. They would restart a service that
// runs already, so the conversion does not add them by itself.
#include <span>

#include "planner/commands/init/compose_choices.hpp"

namespace planner::init {

/// Gives a service with one task its own name as `hostname`, if its settings or its data need that name.
void add_host_names(const rules::Facts& facts, std::span<const text::Finding> findings, ServiceLines& lines);

/// Lets a helper stay ended, and a job try again, where Compose does so and the conversion would not.
void add_restart_policies(const rules::Facts& facts, ServiceLines& lines);

}  // namespace planner::init
