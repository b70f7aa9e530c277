#pragma once
// Keeps the stack of `init --from` with the data and the files that Compose has left on one host.
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "planner/commands/init/spec_parts.hpp"

namespace planner::init {

/// Describes where Compose runs the project today.
struct ComposeHost {
  std::string name;
  std::string folder;                                 // This absolute path is the host's copy of `working_folder`.
  std::string working_folder = {}, spec_folder = {};  // These absolute paths are on the machine on which `init` runs.

  /// Returns where a relative path that begins at the spec lies on the host.
  std::string path_of(const std::string& path) const;
};

/// Reads "HOST:FOLDER". Returns nullopt unless it has a host name and an absolute path.
std::optional<ComposeHost> read_compose_host(std::string_view text);

/// Gives the host's name to a placeholder that may run all services with local data, unless a node has that name.
/// Returns false if no node suits all of them.
bool name_node_after(const ComposeHost& host, const rules::Facts& facts, NodesText& nodes);

/// A deploy resolves a relative bind mount on the machine on which it runs. This writes the host's path instead, and
/// keeps each service with a bind mount on the host. Call it after the pins are written. Returns notes for the user.
std::vector<std::string> keep_paths_of(const ComposeHost& host, const rules::Facts& facts, SpecParts& parts);

/// Returns the steps that copy the data of services which had no named volume into their `new_volumes`.
std::vector<std::string> steps_to_fill(const ComposeHost& host, const std::string& project, const std::string& stack,
                                       const ServiceMounts& new_volumes);

/// Returns the steps for services whose data lies under the host name of their present container.
std::vector<std::string> steps_to_keep_host_names(const ComposeHost& host, const std::string& project,
                                                  std::span<const text::Finding> findings);

/// Names the services that still have data in no named volume and no bind mount. The text is empty if there are none.
std::string note_on_anonymous_data(const rules::Facts& facts);

}  // namespace planner::init
