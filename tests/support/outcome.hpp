#pragma once
// Runs the program in-process and captures its output; a temporary folder; golden files.
#include <filesystem>
#include <string>
#include <vector>

#include "tests/support/repository.hpp"

namespace cli::test {

struct Outcome {
  int code = 0;
  std::string out;
  std::string err;
};

Outcome run(const std::vector<std::string>& arguments, const std::string& input = "");

struct TemporaryFolder {
  std::filesystem::path path;
  TemporaryFolder();
  ~TemporaryFolder();
  TemporaryFolder(const TemporaryFolder&) = delete;
  TemporaryFolder& operator=(const TemporaryFolder&) = delete;

  std::string file(const std::string& name) const { return (path / name).string(); }
  std::string write(const std::string& name, const std::string& content) const;
};

/// Makes a folder the working folder, until it is destroyed.
struct WorkingFolder {
  std::filesystem::path before = std::filesystem::current_path();
  explicit WorkingFolder(const std::filesystem::path& folder) { std::filesystem::current_path(folder); }
  ~WorkingFolder() { std::filesystem::current_path(before); }
};

using planner::test::read_file;
using planner::test::repository;

/// Returns whether the file has this content. `./dev update` rewrites it; a test run never does.
bool same_as_golden(const std::filesystem::path& golden, const std::string& actual);

}  // namespace cli::test
