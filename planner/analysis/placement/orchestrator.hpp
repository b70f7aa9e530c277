#pragma once
// Events in a Swarm, and its reaction. Each call returns when the Swarm has settled.
#include <span>

#include "planner/analysis/placement/state.hpp"

namespace planner::placement {

/// `docker service create`: schedules all tasks as one group.
void create_service(State& state, ServiceIndex service);

/// Swarm tries the tasks that wait again after every event. True if the layout is too large to play each of these
/// tries.
bool retries_are_costly(const Layout& layout);

/// One after another, as `docker stack deploy` does.
void create_services(State& state, std::span<const ServiceIndex> services);

/// The service runs already, with one task on each of these nodes that is up. Further replicas are pending until the
/// next event.
void resume_service(State& state, ServiceIndex service, std::span<const NodeIndex> nodes);

/// Some nodes go down and some are drained, all at once.
void lose_nodes(State& state, std::span<const NodeIndex> down, std::span<const NodeIndex> drained);

/// The nodes go down, all at once.
void nodes_fail(State& state, std::span<const NodeIndex> nodes);

/// The nodes are ready again. Their old tasks stop. No task moves back.
void nodes_return(State& state, std::span<const NodeIndex> nodes);

/// `docker node update --availability`. A drained node stops its tasks while their replacements are placed; a paused
/// one keeps them and accepts no more.
void set_availability(State& state, std::span<const NodeIndex> nodes, Availability availability);

/// `docker service scale`, for a replicated service.
void scale_service(State& state, ServiceIndex service, int replicas);

enum class Order { own, stop_first };

/// `docker service update --force`, with the service's own parallelism, and its own order or another. No effect on a
/// global service, whose tasks stay on their nodes.
void force_update(State& state, ServiceIndex service, Order order = Order::own);

/// Tasks that should run and have no node, including those that Swarm no longer tries to place.
int pending_tasks(const State& state, ServiceIndex service);

/// Slots that the restart policy leaves empty.
int empty_slots(const State& state, ServiceIndex service);

}  // namespace planner::placement
