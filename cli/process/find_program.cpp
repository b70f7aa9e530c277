#include "cli/process/find_program.hpp"

#include <unistd.h>

#include <algorithm>
#include <filesystem>

namespace cli::inline process {

std::string find_program(const std::string& path, const std::string& name) {
  for (std::size_t start = 0; start <= path.size();) {
    const std::size_t end = std::min(path.find(':', start), path.size());
    const std::string file = path.substr(start, end - start) + "/" + name;
    std::error_code failed;
    if (file.front() == '/' && std::filesystem::is_regular_file(file, failed) && access(file.c_str(), X_OK) == 0)
      return file;
    start = end + 1;
  }
  return "";
}

}  // namespace cli::inline process
