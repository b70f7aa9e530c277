#pragma once
// Adapts the texts that Docker and Swarm would treat in another way than Compose does.
#include <string>
#include <string_view>

#include "planner/base/model/input_files.hpp"

namespace planner::docker {

/// Swarm reads a value under `environment` as a template, and would refuse the {{ title }} of another program. A text
/// that names a field of Swarm stays as it is, even if it is wrong.
std::string escape_braces(std::string_view value);

/// `docker stack deploy` takes a word of a command that begins with # for the start of a comment. This escapes each
/// word that begins so, as it is written or with these values of its variables.
std::string escape_hashes(std::string_view command, const model::Variables& values);

/// `filled` is the `written` command with the values of its variables. It is escaped if those values have added a word
/// that begins with #.
std::string escape_comments(std::string_view written, std::string_view filled);

/// Docker cannot change a secret or a config, so its name ends with a digest of its content.
std::string name_with_digest(std::string_view name, std::string_view digest);

}  // namespace planner::docker
