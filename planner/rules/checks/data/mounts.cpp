// Mounts that do not do what they say.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <set>

#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/read_value.hpp"
#include "planner/base/docker/short_syntax.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/path.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/key_shapes.hpp"
#include "planner/rules/assumed.hpp"
#include "planner/rules/file_on_layout.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/service_constraints.hpp"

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

}  // namespace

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

}  // namespace planner::rules::device_not_opened

namespace planner::rules::mount_option_ignored {
namespace {

bool is_heard(std::string_view option) {
  return option.empty() || option == "ro" || option == "rw" || option == "nocopy" || docker::is_propagation(option);
}

bool is_written_large(std::string_view option) {
  return text::lower_case(option) != option && is_heard(text::lower_case(option));
}

bool means_read_only(std::string_view option) {
  return text::is_listed(text::lower_case(option), " ro readonly read-only read_only ");
}

/// The engine labels a volume for SELinux by itself, as z does.
bool is_volume(const model::Mount& mount) { return mount.type && mount.type == "volume"; }

std::string consequence(const model::Mount& mount, std::string_view option) {
  if (option == "Z" && is_volume(mount)) return "the volume gets an SELinux label that all containers share";
  if (text::lower_case(option) == "z") return "SELinux keeps the container out, where it is enforced";
  if (means_read_only(option)) return "the container may write there";
  return "it has no effect";
}

std::string cure(const model::Mount& mount, std::string_view option) {
  if (option == "Z" && is_volume(mount)) return "remove the option";
  if (is_written_large(option)) return fmt::format("{}, in small letters", text::lower_case(option));
  if (means_read_only(option)) return "write ro instead";
  if (text::lower_case(option) == "z")
    return "label the folder on each node (chcon -Rt container_file_t), and leave it out";
  return "leave it out; known are ro, rw, nocopy and, for paths, rprivate, rshared, rslave";
}

/// Hints for Docker Desktop, which mean nothing on Linux with docker compose either.
bool is_for_desktop(std::string_view option) {
  return option == "cached" || option == "delegated" || option == "consistent";
}

}  // namespace

std::vector<text::Finding> check(const ServiceInFile& in) {
  std::vector<text::Finding> findings;
  const model::Service& service = in.service;
  for (const model::Mount& mount : service.volumes)
    for (const std::string& option : mount.options)
      if (!is_heard(option) && !is_for_desktop(option) && (option != "z" || !is_volume(mount)))
        findings.push_back(
            {.severity = text::Severity::warning,
             .message = {fmt::format("services.{}: the option {} of the mount at {} is ignored by docker stack deploy",
                                     service.name, text::shortened(option), text::shortened(*mount.target)),
                         consequence(mount, option)},
             .where = mount.where,
             .help = cure(mount, option)});
  return findings;
}

}  // namespace planner::rules::mount_option_ignored

namespace planner::rules::path_not_copied {

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  if (facts.cluster.control != model::Control::decentralized) return findings;
  for (const model::ComposeChange& change : facts.cluster.changes) {
    if (change.kind != model::ComposeChange::Kind::left_out || !change.path.ends_with(".volumes")) continue;
    const std::size_t name = change.path.find('.') + 1;
    findings.push_back({.severity = text::Severity::warning,
                        .message = {change.path, change.explanation},
                        .file = change.file,
                        .where = change.where,
                        .place = change.path.substr(name, change.path.rfind('.') - name),
                        .help = "add :ro if the service only reads it; use a volume if it is data of each host"});
  }
  return findings;
}

}  // namespace planner::rules::path_not_copied

namespace planner::rules::target_twice {
namespace {

std::vector<model::Text> targets_of(const std::vector<model::Mount>& mounts) {
  std::vector<model::Text> targets;
  for (const model::Mount& mount : mounts) targets.emplace_back(*mount.target, mount.where, mount.target.how());
  return targets;
}

std::vector<model::Text> targets_of(const std::vector<model::FileGrant>& grants) {
  std::vector<model::Text> targets;
  for (const model::FileGrant& grant : grants) targets.push_back(grant.target.is_given() ? grant.target : grant.source);
  return targets;
}

void check_targets(const model::Service& service, std::string_view kind, const std::vector<model::Text>& targets,
                   std::vector<text::Finding>& findings) {
  std::set<std::string> written, taken, fixed;  // /data and /data/ are one path, which only the nodes see
  for (const model::Text& target : targets) {
    if (!target || target->empty()) continue;
    const bool again = !written.insert(*target).second;
    const std::string path = text::path_from("", *target);
    const bool assumed = target.is_assumed() || fixed.insert(path).second;
    if (taken.insert(path).second) continue;
    findings.push_back(unless_set(
        assumed, {.message = {fmt::format("services.{} has two {} at {}", service.name, kind, text::shortened(*target)),
                              again ? "the engine refuses the service" : "every node rejects its tasks"},
                  .where = target.where,
                  .place = service.name,
                  .help = "give one of the two another target, or remove it"}));
  }
}

}  // namespace

std::vector<text::Finding> check(const ServiceInFile& in) {
  std::vector<text::Finding> findings;
  const model::Service& service = in.service;
  check_targets(service, "mounts", targets_of(service.volumes), findings);
  check_targets(service, "secrets", targets_of(service.secrets), findings);
  check_targets(service, "configs", targets_of(service.configs), findings);
  return findings;
}

}  // namespace planner::rules::target_twice

// Reports a local volume that services only read, so a node has its content only if somebody has put it there.
namespace planner::rules::volume_never_written {
namespace {

std::set<std::string> written_volumes(const stackfile::StackFile& stack) {
  std::set<std::string> names;
  for (const model::Service& service : stack.services)
    for (const model::Mount& mount : service.volumes)
      if (!*mount.read_only) names.insert(*mount.source);
  return names;
}

}  // namespace

std::vector<text::Finding> check(const FileAndLayout& in) {
  const stackfile::DataPlaces places = data_places(in);
  const std::set<std::string> written = written_volumes(in.stack);
  std::vector<text::Finding> findings;
  for (const model::Service& service : in.stack.services)
    for (const model::Mount& mount : service.volumes) {
      if (mount.type != "volume" || mount.source->empty() || written.contains(*mount.source)) continue;
      const stackfile::MountData data = places.source_of(service, mount);
      if (data.reach != stackfile::DataReach::node || !data.path.empty() || is_pinned(service)) continue;
      const std::string volume = text::shortened(*mount.source);
      findings.push_back(
          {.severity = text::Severity::info,
           .message = {fmt::format("services.{} reads the volume {}, which no service of this file writes",
                                   service.name, volume),
                       "on another node it has only what the image has at that path"},
           .where = mount.where,
           .place = service.name,
           .help = "use configs or secrets for these files, or fill the volume on every node",
           .bearing = {text::Bearing::Kind::condition, "every node has the files in the volume {}", {volume}}});
    }
  return findings;
}

}  // namespace planner::rules::volume_never_written
