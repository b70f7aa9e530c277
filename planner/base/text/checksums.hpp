// The checksums with which a plan notices that its sources have changed.
#pragma once

#include <string>
#include <string_view>

namespace planner::text {

/// Returns twelve hexadecimal digits of the FNV-1a hash.
std::string hash_of(std::string_view content);

/// A release may change the `image:` lines of a stack file without a new plan.
enum class ImageLines { count, ignored };

/// Returns a YAML or TOML file without comments, empty lines and blanks at the ends of lines.
std::string without_comments(std::string_view bytes, ImageLines images = ImageLines::count);

/// Returns a checksum of a YAML or TOML file that stays the same if comments, empty lines or line ends change.
std::string source_checksum(std::string_view bytes);

}  // namespace planner::text
