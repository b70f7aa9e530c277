#pragma once
// Does the layout fit into this machine's memory and disk? If not, which smaller layout does?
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

/// Returns why `engines` and `tasks` bytes do not fit into `available` bytes, and which of the `smaller` layouts do.
/// Empty if they fit.
std::string too_large(std::size_t engines, std::int64_t available,
                      std::span<const planner::drills::SmallerLayout> smaller, std::int64_t tasks = 0);

/// Bytes of disk for images of this unpacked size, and for engines that each get a copy of the paths `copied`.
std::int64_t disk_needed(std::int64_t images, std::size_t engines, std::span<const std::string> copied);

/// "1.5 GiB"
std::string gigabytes(std::int64_t bytes);

}  // namespace cli::inline rehearse
