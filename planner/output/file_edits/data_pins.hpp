#pragma once
// Finds the pins that keep every service of a plan with its local data. `init` writes them, and NEXT.md shows them.
#include "planner/analysis/advice/edit.hpp"
#include "planner/output/file_edits/mount_index.hpp"

namespace planner::file_edits {

/// Returns true if the folder has a sign of storage that all nodes mount: it lies in /mnt, the user chooses it with a
/// variable, or several services that are not stores write to it without being held together.
bool may_be_shared(const WrittenInput& input, const ServiceMount& mount);

/// Returns one label for each set of local data without a pin, and its constraint for all services that use that data.
/// The nodes are guesses. A set is left alone if no node suits all of its users. One whose paths may all be
/// shared gets a pin only with `also_in_doubt`.
advice::Edit missing_pins(const WrittenInput& input, bool also_in_doubt);

}  // namespace planner::file_edits
