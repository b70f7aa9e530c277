// Carries out `migrate --apply`: plans the steps from the running Swarm to the spec, and takes them.
#pragma once

#include "cli/applying/operation.hpp"

namespace cli {
inline namespace applying {

/// Terms::spec is the target. Prints the steps and the result on standard output. Throws Error if it stops.
void run_migration(Operation& operation, Streams& streams);

}  // namespace applying
}  // namespace cli
