#pragma once
// Access to the files that a spec names, and values for the variables in them.
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>

#include "planner/base/model/place_labels.hpp"

namespace planner::model {

struct FileReading {
  std::optional<std::string> text;
  std::string why;  // why there is no text: "there is no such file"
  std::string fix = {};  // if the file was not looked at: how to allow it
};

/// Reads a file. `path` is relative to the working directory, as in messages.
using FileLookup = std::function<FileReading(const std::string& path)>;

struct FileFound {
  std::optional<std::uintmax_t> bytes = {};  // of a regular file; nullopt for anything else, or if it is barred
  std::string barred = {};                   // why nobody looked: "it is outside of the repository; …"

  bool is_absent() const { return !bytes && barred.empty(); }
};

/// Looks for a file, and does not open it.
using FileSize = std::function<FileFound(const std::string& path)>;

using Variables = std::map<std::string, std::string, std::less<>>;

struct InputFiles {
  FileLookup read;                     // empty: no file can be read
  std::optional<Variables> variables;  // nullopt: variables stay in the stack until deploy time
  std::string spec_from_plan = "..";   // the spec's folder, relative to the plan's
  FileSize size = {};                  // empty: sizes are unknown
  PlaceLabels places = {};             // for a dump of a running Swarm
};

}  // namespace planner::model
