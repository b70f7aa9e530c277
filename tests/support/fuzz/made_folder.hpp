#pragma once
// A folder with the user's files, and with a manifest and a journal from somebody else, made of any bytes.
#include <string>
#include <string_view>

namespace planner::test {

/// Planning into that folder neither removes nor changes a file of the user, and the manifest reads the same once it is
/// printed. Returns what is broken; empty if both hold.
std::string broken_by_manifest(std::string_view bytes);

}  // namespace planner::test
