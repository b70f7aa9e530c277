#pragma once
// Declares the internal steps of draft_of, which turns an advised change into a Draft, a list of edits of the user's
// files. Each step appends the edits for one kind of change to `draft`. They go into the stack files or into the spec,
// which is the TOML file that describes the nodes.
#include <string>
#include <vector>

#include "planner/output/edits/draft.hpp"

namespace planner::edits {

/// Adds the edits of the spec for new machines, node labels, network links, cluster members outside the Swarm, and the
/// heartbeat. Without a spec, it adds only commands that set node labels. It is defined in layout_keys.cpp.
void draft_layout(const WrittenInput& input, const Change& change, Draft& draft);

/// Adds the edits of one service's deploy settings, such as constraints and replicas. It is defined in
/// service_keys.cpp.
void draft_service(const WrittenInput& input, const model::Service& service, const fixes::ServiceEdit& edit,
                   Draft& draft);

/// Adds a `docker service update` command for a running service that has no file. It is defined in service_update.cpp.
void draft_update(const WrittenInput& input, const model::Service& service, const fixes::ServiceEdit& edit,
                  Draft& draft);

/// Adds the edits that point volumes and bind mounts at shared storage. It is defined in storage_keys.cpp.
void draft_sharing(const WrittenInput& input, const Change& change, Draft& draft);

/// Adds the edits that replace services with a managed database or with recipes, which are tested stacks that run a
/// service replicated. It is defined in replacement_keys.cpp.
void draft_replacements(const WrittenInput& input, const Change& change, Draft& draft);

/// Adds the edits of flags and routing labels that are needed when Traefik switches to its `swarm` provider, or is
/// replaced by a recipe. It is defined in route_keys.cpp.
void draft_routes(const WrittenInput& input, const Change& change, Draft& draft);

/// Returns each text as a quoted TOML string.
std::vector<std::string> toml_texts(const std::vector<std::string>& texts);

/// Returns the texts as a TOML array, such as ["a", "b"].
std::string toml_list(const std::vector<std::string>& texts);

}  // namespace planner::edits
