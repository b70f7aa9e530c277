#pragma once
// Computes the SHA-256 hash, in Base64, by which a Content-Security-Policy allows an inline script or style sheet.
#include <string>
#include <string_view>

namespace planner::text {

std::string sha256_in_base64(std::string_view content);

}  // namespace planner::text
