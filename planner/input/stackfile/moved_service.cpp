#include "planner/input/stackfile/moved_service.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "planner/base/text/path.hpp"
#include "planner/base/yaml/yaml_tree.hpp"

namespace planner::stackfile {
namespace {

constexpr std::string_view kBeforeFile = " is now in ", kAfterFile = ", which is deployed with this file.";

/// Paths in a file that comes through a pipe begin in the working directory.
std::string folder_around(const std::string& file) {
  const bool is_pipe = file == "/dev/stdin" || file.starts_with("/dev/fd/") || file.starts_with("/proc/self/fd/");
  return is_pipe ? "" : file.substr(0, file.rfind('/') + 1);
}

/// Returns `path` relative to `folder`. The result is empty if it cannot be known, as for a folder above the working
/// directory.
std::string relative_to(std::string folder, std::string_view path) {
  if (folder.starts_with('/') != path.starts_with('/')) return "";
  std::string up;
  while (!path.starts_with(folder)) {
    if (folder.ends_with("../")) return "";
    folder = folder_around(folder.substr(0, folder.size() - 1));
    up += "../";
  }
  return up + std::string(path.substr(folder.size()));
}

std::vector<MovedService> moved_services(std::string_view stack, const std::string& stack_path) {
  std::vector<MovedService> found;
  for (std::size_t end = stack.find(kAfterFile); end != std::string_view::npos; end = stack.find(kAfterFile, end + 1)) {
    const std::size_t begin = stack.rfind('\n', end) + 1;
    const std::string_view line = stack.substr(begin, end - begin);
    const std::size_t mark = line.find("# "), middle = line.find(kBeforeFile);
    if (mark == std::string_view::npos || middle == std::string_view::npos || middle < mark + 2) continue;
    found.push_back({std::string(line.substr(mark + 2, middle - mark - 2)),
                     text::path_from(folder_around(stack_path), line.substr(middle + kBeforeFile.size())), stack_path});
  }
  return found;
}

bool has_image(const yaml::YamlValue& root, std::string_view name) {
  const yaml::YamlValue* services = root.get("services");
  const yaml::YamlValue* service = services == nullptr ? nullptr : services->get(name);
  return service != nullptr && service->get("image") != nullptr;
}

}  // namespace

std::string comment_on_moved(const MovedService& moved, const std::string& stack_path) {
  const std::string file = relative_to(folder_around(stack_path), moved.file);
  return file.empty() ? "" : fmt::format("{}{}{}{}", moved.service, kBeforeFile, file, kAfterFile);
}

std::vector<MovedService> services_moved_from(std::span<const model::GivenStack> files) {
  std::vector<MovedService> moved;
  for (const model::GivenStack& file : files)
    for (MovedService& each : moved_services(file.text, file.name)) moved.push_back(std::move(each));
  for (const model::GivenStack& file : files) {
    if (moved.empty()) break;
    const yaml::YamlReading reading = yaml::read_yaml(file.text, file.name);
    if (!reading.root) return {};  // The caller reports that the file is invalid, and gives no verdict.
    std::erase_if(moved, [&](const MovedService& each) { return has_image(*reading.root, each.service); });
  }
  return moved;
}

}  // namespace planner::stackfile
