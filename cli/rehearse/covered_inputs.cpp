#include "cli/rehearse/covered_inputs.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>

#include "cli/rehearse/machine_root.hpp"

namespace cli {
inline namespace rehearse {
namespace {

dev_t device_of(const std::string& path) {
  struct stat status {};
  return stat(path.c_str(), &status) == 0 ? status.st_dev : 0;
}

}  // namespace

CoveredInputs::CoveredInputs(const std::vector<std::string>& inputs, const std::vector<std::string>& overlaid) {
  for (const std::string& input : inputs) {
    std::error_code missing;
    const std::string path = std::filesystem::canonical(input, missing);
    const auto hides = [&](const std::string& folder) {
      return path.starts_with(folder + "/") && device_of(path) != device_of(folder);
    };
    if (missing) continue;
    if (input.starts_with("/run/")) open_handle(input);  // The path may lead through a symbolic link.
    if (path.starts_with("/run/") || std::ranges::any_of(overlaid, hides)) open_handle(path);
  }
}

void CoveredInputs::open_handle(const std::string& path) {
  if (!handles_.contains(path)) handles_[path] = open(path.c_str(), O_PATH | O_CLOEXEC);
}

CoveredInputs::~CoveredInputs() {
  for (const auto& [path, handle] : handles_) close(handle);
}

void CoveredInputs::uncover() const {
  for (const auto& [path, handle] : handles_) bind_mount(fmt::format("/proc/self/fd/{}", handle), path, MS_REC);
}

}  // namespace rehearse
}  // namespace cli
