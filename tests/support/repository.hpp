#pragma once
// The files of the repository, which tests compare the program with.
#include <filesystem>
#include <string>

namespace planner::test {

/// The full path of a file or folder, named from the top of the repository.
std::string repository(const std::string& name);

/// The bytes of a file; throws std::runtime_error where it cannot be read.
std::string read_file(const std::filesystem::path& path);

}  // namespace planner::test
