// Devices that are mounted like files.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "planner/base/docker/read_value.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/input/stackfile/key_shapes.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::device_not_opened {
namespace {

/// A process that makes a tunnel needs the capability too.
bool may_make_tunnels(const yaml::YamlValue& service) {
  const yaml::YamlField* added = service.find("cap_add");
  return added != nullptr && std::ranges::any_of(added->value.items, [](const yaml::YamlValue& item) {
           const std::string name = text::lower_case(*docker::read_text(&item));
           return name == "net_admin" || name == "cap_net_admin" || name == "all";
         });
}

/// True for devices that every container may open, and for paths that are no devices.
bool is_open(std::string_view path) {
  constexpr std::array<std::string_view, 13> names{"console", "full",   "hugepages", "log",    "mqueue", "null", "ptmx",
                                                   "pts",     "random", "shm",       "stdout", "tty",    "zero"};
  constexpr std::string_view folder = "/dev/";
  if (!path.starts_with(folder)) return true;
  path.remove_prefix(folder.size());
  if (path == "disk" || path.starts_with("disk/")) return std::ranges::count(path, '/') < 2;  // folders of links
  const std::string_view first = path.substr(0, path.find('/'));
  return first.empty() || first == "urandom" || std::ranges::find(names, first) != names.end();
}

std::vector<text::Finding> check(const ServiceInFile& in) {
  std::vector<text::Finding> findings;
  const model::Service& service = in.service;
  for (const model::Mount& mount : service.volumes)
    if (mount.type == "bind" && !is_open(*mount.source) &&
        !(mount.source == "/dev/net/tun" && may_make_tunnels(in.written.value)))
      findings.push_back(
          {.severity = text::Severity::warning,
           .message = {fmt::format("services.{} mounts the device {}", service.name, text::shortened(*mount.source)),
                       "its process sees the file but cannot open it (operation not permitted)"},
           .where = mount.where,
           .help =
               "run this container outside the Swarm, with docker run --device on its node; or access the device over "
               "the network"});
  return findings;
}

}  // namespace

extern const RulePage page;  // device_not_opened.md

extern const Rule rule{
    .name = "device-not-opened",
    .severity = text::Severity::warning,
    .harm = model::Harm::start,
    .only_if = "you can run {} without the mounted device",
    .page = page,
    .check = check,
};

}  // namespace planner::rules::device_not_opened
