#pragma once
// The syntax of names in a spec.
#include <string>
#include <string_view>

#include "planner/input/layout/field.hpp"

namespace planner::layout {

bool is_place_name(std::string_view text);
bool is_host_name(std::string_view text);
bool is_cluster_name(std::string_view text);
bool is_version(std::string_view text);  // "28.3", "28.3.1", "28"
bool is_address(std::string_view text);  // IPv4 or IPv6

/// The default name of the stack: the file's stem with every invalid character replaced by '-', without leading
/// symbols, at most 40 characters. "swarm" for standard input or if nothing is left. Never fails.
std::string name_from_file(std::string_view file);

extern const Grammar kPlaceName;
extern const Grammar kHostName;
extern const Grammar kHostPattern;
extern const Grammar kClusterName;
extern const Grammar kVersion;
extern const Grammar kAddress;
extern const Grammar kCidr;
extern const Grammar kNetwork;
extern const Grammar kUserName;
extern const Grammar kPublicKey;
extern const Grammar kServiceName;
extern const Grammar kArchitecture;
extern const Grammar kAbsolutePath;
extern const Grammar kNotEmpty;
extern const Grammar kZoneName;
extern const Grammar kDnsName;
extern const Grammar kUrlPath;
extern const Grammar kServerName;

}  // namespace planner::layout
