#pragma once
// What WireGuard fixes.

namespace planner::docker {

/// Bytes that a tunnel takes from each packet, if its ends have IPv6 addresses; 60 with IPv4. wg-quick subtracts 80
/// too: https://git.zx2c4.com/wireguard-tools/tree/src/wg-quick/linux.bash (set_mtu_up)
constexpr int kWireguardOverhead = 80;

}  // namespace planner::docker
