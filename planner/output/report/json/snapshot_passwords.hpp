#pragma once
// Masks the passwords in an object of the Engine API.
#include "planner/output/languages/json_text.hpp"

namespace planner::report {

/// Covers commands, health checks, labels, the options of networks and messages. Returns the number of changed texts.
int mask_passwords(Json& object);

/// The name of a secret from a file ends with a digest of its content, which would let a reader test guesses. This
/// masks it in a secret or a service.
void mask_digests_of_secrets(Json& object);

}  // namespace planner::report
