// Encodes and decodes Base64.
#pragma once

#include <string>
#include <string_view>

namespace planner::text {

std::string to_base64(std::string_view bytes);

/// Returns the bytes, or nothing if the text is not Base64. White space is skipped.
std::string from_base64(std::string_view text);

/// Does the same for the alphabet of URLs, which has - and _.
std::string from_base64url(std::string_view text);

}  // namespace planner::text
