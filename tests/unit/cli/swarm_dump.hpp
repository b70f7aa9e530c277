#pragma once
// A running Swarm as `docker … inspect` prints it, with one service.
#include <nlohmann/json.hpp>
#include <string>

namespace cli::test {

/// Managers m1 to m`managers` in the zones a, b, c, a …, the workers w1 and w2 in a and b, and the service web with a
/// task on w1. `container` is merged into its ContainerSpec.
nlohmann::json swarm_dump(const nlohmann::json& container, int managers = 3);

/// What `docker info` adds to a snapshot.
nlohmann::json swarm_settings(int heartbeat_s);

}  // namespace cli::test
