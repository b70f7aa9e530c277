#pragma once
// Bounds the probability that two or more simultaneous failures take down a part of the application, such as a service
// or a replicated store. The estimate of yearly downtime uses this bound where there are too many combinations of
// failures, or too many possible placements of tasks, to search them. `application` lists all parts and the hosts on
// which they may run. `topology` lists the Swarm's nodes and their failure domains, such as zones.
#include "planner/analysis/availability/state_search.hpp"

namespace planner::availability {

/// Returns an upper bound on the probability that two or more failures take the part down, wherever its tasks are.
/// `risks` has the failure rates of all machines and failure domains, and `at_risk` names the part and the risks that
/// can affect it.
double bound_several_failures(const model::Topology& topology, const application::Application& application,
                              const Risks& risks, const PartAtRisk& at_risk);

/// Returns true if a lost task of `group` (tasks of the part that are placed together) works again once Swarm restarts
/// it on another node. Returns false if the tasks cannot work elsewhere, if a dead task keeps a cluster volume from its
/// replacement, or if the part's state is unknown after a task is lost or restarted. Free capacity is not checked.
bool restarts_elsewhere(const application::Part& part, const application::Group& group);

}  // namespace planner::availability
