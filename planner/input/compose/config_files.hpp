#pragma once
// Lists the files that a path in `as_configs` stands for, and checks that Swarm accepts them.
#include <string>
#include <vector>

#include "planner/base/model/input_files.hpp"

namespace planner::compose {

struct ConfigFile {
  std::string below;  // "/conf.d/site.conf" in a folder. It is empty if the path is the file itself.
  bool is_executable = false;
  bool is_empty = false;
  bool is_secret = false;   // Its name or its content shows a password, so it becomes a secret.
  bool is_private = false;  // It is a private key, or a file that has only secrets.
};

struct ConfigFiles {
  bool is_folder = false;
  std::vector<ConfigFile> files = {};
  std::string trouble = {};  // If the path cannot become configs, this clause says why.
  std::string fix = {};
};

/// `target` is the path in the container at which the file or its folder is mounted.
bool becomes_secret(const ConfigFile& file, const std::string& target);

ConfigFiles find_config_files(const model::FileLookup& read, const std::string& path);

}  // namespace planner::compose
