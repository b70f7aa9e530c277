#pragma once
// Defaults and limits of a Swarm and its networks:
// https://docs.docker.com/reference/cli/docker/swarm/init/, https://docs.docker.com/engine/network/drivers/overlay/
#include <cstdint>

namespace planner::docker {

constexpr int kDefaultNetworkMask = 24;  // of each overlay network
constexpr int kDefaultDataPathPort = 4789;
constexpr int kDefaultMtu = 1500;  // that an overlay network assumes beneath it

/// The least limit or reservation: github.com/moby/swarmkit manager/controlapi/service.go, validateResources
constexpr std::int64_t kLeastMemory = 4 * 1024 * 1024;  // bytes
constexpr std::int64_t kLeastNanoCpus = 1'000'000;

/// Bytes that a tunnel takes from each packet, if its ends have IPv6 addresses; 60 with IPv4. wg-quick subtracts 80
/// too: https://git.zx2c4.com/wireguard-tools/tree/src/wg-quick/linux.bash (set_mtu_up)
constexpr int kWireguardOverhead = 80;

}  // namespace planner::docker
