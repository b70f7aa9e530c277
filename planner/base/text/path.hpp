#pragma once
// Paths as texts, without access to files.
#include <string>
#include <string_view>

namespace planner::text {

/// `path` relative to `folder`, with "." and ".." resolved as far as possible. Returns an absolute path unchanged.
std::string path_from(std::string_view folder, std::string_view path);

/// A path as a URI: a relative one stays relative, an absolute one gets its scheme.
std::string uri_of(std::string_view path);

}  // namespace planner::text
