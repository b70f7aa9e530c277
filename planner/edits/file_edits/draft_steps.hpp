#pragma once
// Declares the internal steps of draft_of, which turns an advised change into a Draft, a list of edits of the user's
// files. Each step appends the edits for one kind of change to `draft`. They go into the stack files or into the spec,
// which is the TOML file that describes the nodes. `input` holds the user's files before the edit, and `input.cluster`
// the nodes and services that they describe. `change` says what to alter in services, nodes and volumes. `edit` is its
// entry for `service`, which is passed as it is before the change.
#include <string>
#include <vector>

#include "planner/edits/file_edits/draft.hpp"

namespace planner::file_edits {

/// Adds the edits of the spec for new machines, node labels, network links, cluster members outside the Swarm, and the
/// heartbeat. Without a spec, it adds only commands that set node labels.
void draft_layout(const WrittenInput& input, const advice::Edit& edit, Draft& draft);

/// Adds the edits of one service's deploy settings, such as constraints and replicas.
void draft_service(const WrittenInput& input, const model::Service& service, const advice::ServiceEdit& edit,
                   Draft& draft);

/// Adds a `docker service update` command for a running service that has no file.
void draft_update(const WrittenInput& input, const model::Service& service, const advice::ServiceEdit& edit,
                  Draft& draft);

/// Adds the edits that point volumes and bind mounts at shared storage.
void draft_sharing(const WrittenInput& input, const advice::Edit& change, Draft& draft);

/// Adds the edits that replace services with a managed database or with recipes, which are tested stacks that run a
/// service replicated.
void draft_replacements(const WrittenInput& input, const advice::Edit& change, Draft& draft);

/// Adds the edits of flags and routing labels that are needed when Traefik switches to its `swarm` provider, or is
/// replaced by a recipe.
void draft_routes(const WrittenInput& input, const advice::Edit& change, Draft& draft);

/// Returns each text as a quoted TOML string.
std::vector<std::string> toml_texts(const std::vector<std::string>& texts);

/// Returns the texts as a TOML array, such as ["a", "b"].
std::string toml_list(const std::vector<std::string>& texts);

}  // namespace planner::file_edits
