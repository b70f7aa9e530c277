#pragma once
// Tells the lint rules where the services of a stack file keep their data. A FileAndLayout pairs the stack file with a
// layout: the nodes and zones of the cluster, if the user has given them.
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

}  // namespace planner::rules
