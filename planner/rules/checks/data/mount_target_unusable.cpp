// Mounts with a target that is not a valid path in a container.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "planner/base/docker/constraint.hpp"
#include "planner/input/stackfile/key_shapes.hpp"
#include "planner/rules/assumed.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::mount_target_unusable {
namespace {

/// "c:/data" is a Windows path; the user may have meant a volume c at /data.
bool names_drive(std::string_view path) {
  return path.size() > 1 && path[1] == ':' && ((path[0] | 0x20) >= 'a' && (path[0] | 0x20) <= 'z');
}

bool on_windows(const model::Service& service) {
  return std::ranges::any_of(service.constraints, [](const model::Text& entry) {
    const std::optional<docker::Constraint> asked = docker::parse_constraint(*entry);
    return !entry || (asked && asked->key == "node.platform.os" && asked->equal);
  });
}

/// Returns whether the path is the root after normalisation: "/", "/./.." and the like.
bool is_root(std::string_view path) {
  if (!path.starts_with('/')) return false;
  while (!path.empty()) {
    const std::string_view name = path.substr(0, path.find('/'));
    if (!name.empty() && name != "." && name != "..") return false;
    path.remove_prefix(std::min(name.size() + 1, path.size()));
  }
  return true;
}

/// The container's own /proc, but for files that runc lets others replace: github.com/opencontainers/runc
/// libcontainer/rootfs_linux.go checkProcMount.
bool is_in_proc(const model::Mount& mount) {
  constexpr std::array<std::string_view, 11> replaceable{"cpuinfo",
                                                         "diskstats",
                                                         "loadavg",
                                                         "meminfo",
                                                         "net/dev",
                                                         "slabinfo",
                                                         "stat",
                                                         "swaps",
                                                         "sys/crypto/fips_enabled",
                                                         "sys/kernel/ns_last_pid",
                                                         "uptime"};
  constexpr std::string_view proc = "/proc/";
  if (mount.target == "/proc") return mount.source != "/proc";
  return mount.target->starts_with(proc) && mount.target->size() > proc.size() &&
         std::ranges::find(replaceable, mount.target->substr(proc.size())) == replaceable.end();
}

/// Why the target is invalid for every task; empty if it may be valid.
std::string reason(const model::Mount& mount) {
  const std::string& target = *mount.target;
  if (target.empty()) return "without a target";
  if (target.find('\\') != std::string::npos) return {};
  if (is_in_proc(mount)) return fmt::format("at {}, among the files of the kernel", text::shortened(target));
  if (is_root(target)) return fmt::format("at {}, where the image is", target);
  if (names_drive(target))
    return fmt::format("at {}: docker takes a name of one letter for a drive of Windows", text::shortened(target));
  if (!target.starts_with('/')) return fmt::format("at {}, which is not an absolute path", text::shortened(target));
  return {};
}

}  // namespace

std::vector<text::Finding> check(const ServiceInFile& in) {
  std::vector<text::Finding> findings;
  const model::Service& service = in.service;
  for (const model::Mount& mount : service.volumes) {
    if (mount.target.how() == model::Given::at_deploy || mount.type == "npipe") continue;
    const bool drive = names_drive(*mount.target);
    const std::string why = reason(mount);
    if (why.empty() || (drive && on_windows(service))) continue;
    findings.push_back(unless_set(
        mount.target.is_assumed(),
        {.message = text::service_that(service.name, {fmt::format("has a mount {}", why),
                                                      "engines reject every one of its tasks, and try again forever"}),
         .where = mount.where,
         .help = drive ? "a name of two letters or more" : "a target that begins with / and names a folder"}));
  }
  return findings;
}

}  // namespace planner::rules::mount_target_unusable
