#pragma once
// This file raises and restores the limits of the kernel's ARP table. All network namespaces share the table, but only
// the machine's own namespace shows the limits. In any other, these functions change nothing.
#include <cstddef>
#include <string>

namespace cli {
inline namespace rehearse {

struct ArpFiles {
  std::string record;  ///< the file that keeps the limits from before the first rehearsal
  std::string settings = "/proc/sys/net/ipv4/neigh/default";
};

/// Makes room for that many engines. The increases of concurrent rehearsals add up.
void raise_arp_limits(const ArpFiles& files, std::size_t engines);

/// Restores the recorded limits, and removes the record.
void restore_arp_limits(const ArpFiles& files);

}  // namespace rehearse
}  // namespace cli
