#pragma once
// Has the kernel keep this process below a size. text/size_limits.hpp refuses most large inputs earlier, and says which
// part is too large; this limit holds for all others, such as many files that are each small enough.

namespace cli::inline process {

/// From now on the process ends with one line and exit code 2 when it needs more than 512 MB, or than the number in
/// `megabytes`: the variable SWARMPLAN_MEMORY_MB, or null. Keeps a lower limit that the process has already. Throws
/// Error with exit code 2 if `megabytes` is no number from 64 on.
void limit_memory(const char* megabytes);

/// For a child before it runs another program, which gets the limit that this process was started with.
void lift_memory_limit();

}  // namespace cli::inline process
