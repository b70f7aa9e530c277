#pragma once
// Tells the lint rules where the services of a stack file keep their data, and which failures they survive. A
// FileAndLayout pairs the stack file with a layout: the nodes and zones of the cluster, if the user has given them.
#include <optional>

#include "planner/input/stackfile/kept_data.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules {

/// Returns a lookup that tells which nodes see the same data in a mount: for example one node for a local volume, and
/// all for NFS. It knows the file's volumes, and the paths that the layout or the command line declares as shared
/// storage. The result keeps references into `in`.
stackfile::DataPlaces data_places(const FileAndLayout& in);

/// Returns true if the service's label swarmplan.data says that a task leaves no data behind when it moves to another
/// node, as the values "all" (all nodes share the data) and "disposable" do.
bool states_no_data_stays(const FileAndLayout& in, const model::Service& service);

/// Analyses which failures the application would survive if the file were deployed on the layout, and returns the
/// results as Facts. If `with_fixes` is true, also searches for changes that remove the weaknesses. Returns nullopt
/// without a layout or without services, and for a stack that swarmplan generated from that layout itself.
std::optional<Facts> facts_of_file(const FileAndLayout& in, bool with_fixes);

}  // namespace planner::rules
