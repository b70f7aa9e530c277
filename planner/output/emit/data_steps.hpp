#pragma once
// Writes the passages of NEXT.md, the setup guide that `swarmplan plan` generates, about the external things that the
// services need: a database, a storage bucket and environment variables. The spec is the user's TOML description of the
// cluster. `cluster` is the parsed spec with its services, and `facts` holds that cluster and its analysis.
#include "planner/output/languages/languages.hpp"
#include "planner/rules/facts.hpp"

namespace planner::emit {

/// Returns step `number` of the guide, which tells the user to create the database and the bucket. The result is empty
/// if the spec has neither.
Markdown data_step(const model::Cluster& cluster, int number);

/// Returns a generic version of that step, for a spec that describes neither a database nor a bucket.
Markdown unplanned_data_step(int number);

/// Returns paragraphs for the step that starts compose.yml on hosts without a Swarm. They list the variables that .env
/// must set, and the Compose profiles that do not start by default.
Markdown host_variables_note(const rules::Facts& facts);

}  // namespace planner::emit
