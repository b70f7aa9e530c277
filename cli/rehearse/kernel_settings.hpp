#pragma once
// This file prepares and restores the machine-wide kernel state that a rehearsal (a test Swarm of Docker engines in
// namespaces) needs or changes: the ARP table limits, the module br_netfilter and Docker's AppArmor profile. The
// earlier state is saved in `folder`, so that the next rehearsal can restore it if this one is killed. The caller must
// lock that folder.
#include <cstddef>
#include <string>

namespace cli {
inline namespace rehearse {

/// Saves the state and prepares the kernel for that many engines. Concurrent rehearsals each call this function.
void change_kernel_settings(const std::string& folder, std::size_t engines);

/// Restores the saved state, but keeps the module or the profile if another program has begun to use it. Call this
/// function only when no rehearsal runs.
void revert_kernel_settings(const std::string& folder);

}  // namespace rehearse
}  // namespace cli
