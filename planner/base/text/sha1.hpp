#pragma once
// Names a text by its hash.
#include <string>
#include <string_view>

namespace planner::text {

/// SHA-1 in 40 hexadecimal digits. Tells texts apart; proves nothing to somebody who wants to deceive.
std::string sha1_of(std::string_view content);

}  // namespace planner::text
