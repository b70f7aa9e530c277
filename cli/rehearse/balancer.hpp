#pragma once
// Swarm passes connections for virtual addresses and published ports to tasks with IPVS. Where the kernel lacks it, as
// in many sandboxes and small virtual machines, a process on each node does that with iptables.
#include "cli/rehearse/programs.hpp"

namespace cli {
inline namespace rehearse {

/// Loads the module if it must, as an engine does.
bool kernel_has_ipvs(const Programs& programs);

/// Runs on a node, until that ends. With IPVS it only lets the engine's load balancers forward packets.
[[noreturn]] void be_balancer(const Programs& programs, bool has_ipvs);

}  // namespace rehearse
}  // namespace cli
