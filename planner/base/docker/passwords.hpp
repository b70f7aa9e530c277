#pragma once
// Recognises passwords in the variables of containers: by the names that images give them, or as hashes.
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace planner::docker {

/// Whether `name` ends like a password, token or key, and `value` is one: not a path, a switch, or known only later.
/// A URL with a password counts under any name.
bool holds_password(std::string_view name, std::string_view value);

/// Whether `name` ends like a password, token or key.
bool is_password_name(std::string_view name);

/// Also true for endings that name a secret only often, such as _KEY. It serves where a mistake costs little.
bool may_name_password(std::string_view name);

/// Whether a key on the path, such as "services.web.command", is one in which people write secrets.
bool may_hold_secret(std::string_view path);

/// Returns a YAML or TOML text without the rest of each line that names a password, unless that is only a variable.
/// A checksum of the result lets nobody test a guess.
std::string without_passwords(std::string_view text);

// Hashes of passwords as htpasswd, mkpasswd and their kin print them: $apr1$SALT$HASH. Their dollar signs look like
// variables of a stack file.

/// The offsets of all dollar signs that belong to a whole hash. Doubled ones ($$) do not count.
std::vector<std::size_t> dollars_of_hashes(std::string_view text);

}  // namespace planner::docker
