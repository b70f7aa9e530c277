#pragma once
// Validates an OpenSSH public key, given as the line of a .pub file.
#include <string>
#include <string_view>

namespace planner::text {

/// Returns why sshd cannot use the line "TYPE BASE64 [COMMENT]" in authorized_keys, as the rest of a sentence about the
/// key: "is cut off …". Returns an empty string if the key is valid.
std::string ssh_key_fault(std::string_view line);

}  // namespace planner::text
