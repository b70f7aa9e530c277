#pragma once
// The parts of NEXT.md on what the services need from outside: the database, the bucket, and their variables.
#include "planner/output/languages/languages.hpp"
#include "planner/rules/facts.hpp"

namespace planner::emit {

/// "Set up the database …" as step `number`. Empty if the spec has neither a database nor a bucket.
Markdown data_step(const model::Cluster& cluster, int number);

/// The same step for a spec that describes neither.
Markdown unplanned_data_step(int number);

/// Paragraphs for the step that starts compose.yml: the variables for .env, and the profiles that do not start.
Markdown host_variables_note(const rules::Facts& facts);

}  // namespace planner::emit
