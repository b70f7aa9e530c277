#pragma once
// What the rules on stack files know about the data and the application of a file.
#include <optional>

#include "planner/input/stackfile/kept_data.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules {

/// With the paths that the layout or the command line calls shared. Keeps references into `in`.
stackfile::DataPlaces data_places(const FileAndLayout& in);

/// True if the user says that the service keeps no data that a task could leave behind.
bool states_no_data_stays(const FileAndLayout& in, const model::Service& service);

/// The application and its verdict, as if the file were deployed on the layout that it is given with. Nullopt without a
/// layout, and for the stack of that layout itself.
std::optional<Facts> facts_of_file(const FileAndLayout& in, bool with_fixes);

}  // namespace planner::rules
