#pragma once
// These functions build test input: the JSON that `docker … inspect` prints for a running Swarm with one service.
#include <nlohmann/json.hpp>
#include <string>

namespace cli::test {

/// Returns an array of nodes, a service and a task. The managers m1, m2 and so on are in the zones a, b and c in turn,
/// and the workers w1 and w2 are in a and b. The service web has a task on w1, and `container` is merged into its
/// ContainerSpec.
nlohmann::json swarm_dump(const nlohmann::json& container, int managers = 3);

/// Returns the Swarm's settings as `docker info` shows them, with a dispatcher heartbeat of `heartbeat_s` seconds. A
/// test can append the object to the array of `swarm_dump`.
nlohmann::json swarm_settings(int heartbeat_s);

}  // namespace cli::test
