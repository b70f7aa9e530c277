#include "planner/base/docker/node_filters.hpp"

namespace planner::docker {

std::string_view compared_arch(std::string_view arch) {
  if (arch == "x86_64") return "amd64";
  return arch == "aarch64" ? "arm64" : arch;
}

bool has_platform(const NodeAttributes& node, std::span<const Platform> platforms) {
  const auto is_equal = [](std::string_view wanted, const std::optional<std::string>& own) {
    return wanted.empty() || !own || compared_arch(wanted) == compared_arch(*own);
  };
  return platforms.empty() || std::ranges::any_of(platforms, [&](const Platform& platform) {
           return is_equal(platform.arch, node.arch) && is_equal(platform.os, node.os);
         });
}

bool has_plugin(std::span<const Plugin> installed, const Plugin& needed) {
  // Engines before 17.05 do not list their log drivers.
  if (needed.kind == "Log" && std::ranges::count(installed, needed.kind, &Plugin::kind) == 0) return true;
  return std::ranges::any_of(installed, [&](const Plugin& plugin) {
    return plugin.kind == needed.kind && (plugin.name == needed.name || plugin.name == needed.name + ":latest");
  });
}

}  // namespace planner::docker
