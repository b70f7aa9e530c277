#pragma once
// Does the layout fit into this machine's memory? If not, which smaller layout does?
#include <cstdint>
#include <span>
#include <string>

#include "planner/commands/pipeline/rehearse.hpp"

namespace cli::inline rehearse {

/// Bytes that a Swarm of this many engines needs. Measured; see docs/rehearsal.md.
std::int64_t memory_needed(std::size_t engines);

/// Bytes available on this machine, within the limit of our control group.
std::int64_t memory_available();

/// CPUs and memory that each engine reports to its scheduler.
planner::pipeline::RehearsalMachine this_machine();

/// Returns why `engines` do not fit into `available` bytes, and which of the `smaller` layouts do. Empty if they fit.
std::string too_large(std::size_t engines, std::int64_t available,
                      std::span<const planner::drills::SmallerLayout> smaller);

}  // namespace cli::inline rehearse
