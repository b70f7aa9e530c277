#pragma once
// Lists the files that a path in `as_configs` stands for, and checks that Swarm accepts them as configs.
#include <string>
#include <vector>

#include "planner/base/model/input_files.hpp"

namespace planner::compose {

struct ConfigFile {
  std::string below;  // "/conf.d/site.conf" in a folder. It is empty if the path is the file itself.
  bool is_executable = false;
  bool is_empty = false;
  bool is_secret = false;  // Its name or its content shows a password or a private key.
};

struct ConfigFiles {
  bool is_folder = false;
  std::vector<ConfigFile> files = {};
  std::string trouble = {};  // If the path cannot become configs, this clause says why.
  std::string fix = {};
};

bool is_named_like_secret(const std::string& path);

ConfigFiles find_config_files(const model::FileLookup& read, const std::string& path);

}  // namespace planner::compose
