#pragma once
// This file measures the CPU load of the real machine during a rehearsal, which is a test Swarm on this machine. The
// result keeps an overloaded machine from being mistaken for a failing application.

namespace cli {
inline namespace rehearse {

/// Forks a process that samples the load about once a second, until the rehearsal ends.
void start_load_gauge();

/// Returns true if programs ran at a third of their speed or less for at least half of the interval. `from` and `to`
/// are seconds of the monotonic clock `now()`.
bool machine_was_busy(double from, double to);

}  // namespace rehearse
}  // namespace cli
