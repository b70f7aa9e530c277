#include "planner/input/compose/config_files.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "planner/base/catalogue/stray_files.hpp"
#include "planner/base/docker/names.hpp"
#include "planner/base/docker/passwords.hpp"
#include "planner/base/text/visible_text.hpp"

namespace planner::compose {
namespace {

// The limits end the search in a folder of data, and in a loop of symbolic links.
constexpr std::size_t kMostConfigFiles = 200, kMostConfigEntries = 1000;

constexpr const char* kKeepTheMount = "remove it from as_configs, and copy it to the nodes or build it into the image";

void add_config_file(const std::string& path, const std::string& below, const model::FileReading& reading,
                     ConfigFiles& found) {
  const std::string& content = reading.saved ? *reading.saved : *reading.text;
  const bool is_secret = content.size() <= docker::kLargestConfig && docker::file_holds_password(path + below, content);
  if (const std::size_t most = is_secret ? docker::kLargestSecret : docker::kLargestConfig; content.size() > most) {
    found.trouble = fmt::format("{} has {} bytes, and {} may have at most {}", path + below, content.size(),
                                is_secret ? "a secret, which its password needs," : "a config", most);
    found.fix = kKeepTheMount;
  }
  if (text::visible_text(below) != below) {
    found.trouble = fmt::format("the name of {} is not plain text", text::visible_text(path + below));
    found.fix = "rename the file";
  }
  found.files.push_back(
      {below, reading.is_executable, content.empty(), is_secret, docker::is_private_file(path + below, content)});
}

}  // namespace

bool becomes_secret(const ConfigFile& file, const std::string& target) {
  return file.is_secret || docker::file_holds_password(target + file.below);
}

ConfigFiles find_config_files(const model::FileLookup& read, const std::string& path) {
  ConfigFiles found;
  std::vector<std::string> paths{""};
  for (std::size_t next = 0; next < paths.size() && found.trouble.empty(); ++next) {
    const std::string below = paths[next];
    const model::FileReading reading = read ? read(path + below) : model::FileReading{{}, "it is not available"};
    if (reading.text) {
      add_config_file(path, below, reading, found);
    } else if (reading.entries) {
      found.is_folder = true;
      for (const std::string& name : *reading.entries)
        if (!catalogue::is_stray_file(name)) paths.push_back(fmt::format("{}/{}", below, name));
    } else {
      found.trouble = fmt::format("{} cannot be read: {}", path + below, reading.why);
      found.fix = !reading.fix.empty() ? reading.fix
                  : reading.absent     ? "create it, or remove it from as_configs"
                                       : kKeepTheMount;
    }
    if (found.files.size() > kMostConfigFiles || paths.size() > kMostConfigEntries) {
      found.trouble =
          fmt::format("{} has more than {} files or {} folders", path, kMostConfigFiles, kMostConfigEntries);
      found.fix = kKeepTheMount;
    }
  }
  std::ranges::sort(found.files, {}, &ConfigFile::below);
  return found;
}

}  // namespace planner::compose
