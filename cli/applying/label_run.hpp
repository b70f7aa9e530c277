// Carries out `labels --apply`: gives the nodes of the running Swarm the labels of the spec.
#pragma once

#include "cli/applying/operation.hpp"

namespace cli {
inline namespace applying {

/// Prints the changes and the result on standard output. Throws Error if it stops. It logs in to no machine.
void run_labelling(Operation& operation, Streams& streams);

}  // namespace applying
}  // namespace cli
