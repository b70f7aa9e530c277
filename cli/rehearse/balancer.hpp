#pragma once
// This file provides load balancing for the nodes of a rehearsal, which is a test Swarm on this machine. Swarm uses
// IPVS to pass connections for virtual IPs and published ports to tasks. Where the kernel lacks IPVS, as in many
// sandboxes and small virtual machines, a process on each node does the same with iptables. `Programs` says where such
// tools are installed.
#include "cli/rehearse/programs.hpp"

namespace cli {
inline namespace rehearse {

/// Returns true if IPVS is available. Tries to load the kernel module first, as a Docker engine does.
bool kernel_has_ipvs(const Programs& programs);

/// Runs the balancer in the calling process, inside a node, until that node stops. If the kernel has IPVS, the balancer
/// only turns on IP forwarding in the engine's load balancer namespaces.
[[noreturn]] void run_balancer(const Programs& programs, bool has_ipvs);

}  // namespace rehearse
}  // namespace cli
