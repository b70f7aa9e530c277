#pragma once
// Finds the pins that keep every service of a plan with its local data. `init` writes them, and NEXT.md shows them.
#include <cstddef>
#include <set>
#include <vector>

#include "planner/analysis/advice/edit.hpp"
#include "planner/edits/file_edits/mount_index.hpp"

namespace planner::file_edits {

using DataSet = std::set<std::size_t>;  // These services must share a node.

/// Each service is in one set. A service that reads the data of two groups joins them.
std::vector<DataSet> sets_of_data(const WrittenInput& input);

/// Returns one label for each set of local data without a pin, and its constraint for all services that use that data.
/// The nodes are guesses. A set is left alone if no node suits all of its users.
advice::Edit missing_pins(const WrittenInput& input);

/// Returns only the pin of the service with this index, and of those that share its data.
advice::Edit missing_pin(const WrittenInput& input, std::size_t service);

}  // namespace planner::file_edits
