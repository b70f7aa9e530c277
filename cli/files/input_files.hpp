#pragma once
// Reads the files that a spec names, on demand. It keeps them, so that messages can quote their lines.
#include <filesystem>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "cli/arguments/arguments.hpp"
#include "planner/base/model/input_files.hpp"
#include "planner/base/text/sources.hpp"

namespace cli {

/// Where the files must be that a spec or a stack file names. It may come from somebody else.
struct Bounds {
  std::vector<std::filesystem::path> folders{};  // real paths; empty: anywhere
  std::string name{};                            // in messages: "the repository"
};

/// Returns the environment of this process.
planner::model::Variables shell_variables();

/// For --root; no bounds if it is empty. Throws Error with exit code 2 if there is no such folder.
Bounds bounds_of(const std::string& root);

/// The nearest folder with .git, from this absolute path upwards; empty if there is none.
std::filesystem::path repository_of(std::filesystem::path path);

/// A symbolic link may come with a repository. Throws Error with exit code 2 if one takes the path out of `root`; where
/// that is empty, out of the repository that the path is in.
void refuse_link_out(const std::string& path, const std::string& root);

/// The paths in a spec are resolved as texts. If a link leads to its folder, one that begins with .. may exist only
/// beside the link's target. This function then returns the real path of the spec, and otherwise `spec`.
std::string spec_behind_link(const std::string& spec);

/// Throws Error with exit code 2 if the file was read, and is not UTF-8.
void refuse_other_encoding(const std::string& path, const planner::model::FileReading& file);

/// Texts by the real paths of their files.
using TextsByPath = std::map<std::filesystem::path, std::string_view>;

/// The result reads no file twice, and none of `known`. It adds each file that is asked for to `read`, which must
/// outlive it, as `known` must. Throws Error with exit code 2 for an unreadable env file.
planner::model::InputFiles input_files(planner::text::Sources& read, const VariableArguments& variables = {},
                                       const planner::model::PlaceLabels& places = {}, const Bounds& bounds = {},
                                       const TextsByPath& known = {});

}  // namespace cli
