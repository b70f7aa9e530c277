#pragma once
// Links that a terminal opens on a click (OSC 8).
#include <functional>
#include <string>
#include <string_view>

namespace cli::inline console {

/// Whether the terminal that set these environment variables knows links. FORCE_HYPERLINK=1 or 0 decides for all
/// others.
bool knows_links(const std::function<const char*(const char* name)>& variable);

/// Findings in colour, with each FILE:LINE:COLUMN a link to its file, and each address of "see:" a link.
std::string with_links(std::string_view findings);

}  // namespace cli::inline console
