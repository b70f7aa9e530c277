// Mounted paths that every node needs that may run the service.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>

#include "planner/base/catalogue/served_product.hpp"
#include "planner/base/docker/docker_values.hpp"
#include "planner/input/stackfile/key_shapes.hpp"
#include "planner/rules/file_on_layout.hpp"
#include "planner/rules/quorum_members.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/service_constraints.hpp"

namespace planner::rules::path_on_each_node {
namespace {

/// A volume of the local driver with o: bind is a mount of the folder that `device` names.
model::Mount without_volume(const stackfile::StackFile& stack, model::Mount mount) {
  const auto volume = std::ranges::find(stack.volumes, *mount.source, &stackfile::StackObject::key);
  if (mount.type != "volume" || volume == stack.volumes.end() || volume->external) return mount;
  if (!volume->driver->empty() && volume->driver != "local") return mount;
  const auto option = [&](std::string_view name) {
    const auto found =
        std::ranges::find_if(volume->driver_opts, [&](const model::Pair& each) { return *each.name == name; });
    return found == volume->driver_opts.end() ? model::Text() : found->value;
  };
  const std::vector<std::string> options = docker::split_options(*option("o"));
  if (std::ranges::find(options, "bind") == options.end() && std::ranges::find(options, "rbind") == options.end())
    return mount;
  mount.type = "device";
  mount.source = option("device");
  return mount;
}

/// Only a stack that the plan converts can use as_configs.
std::string relative_path_fix(const FileAndLayout& in) {
  return fmt::format("{}. Keep data in a named volume, and pin the service to its node",
                     in.stack.planned ? "list files that the service only reads in as_configs under [stack] in the spec"
                                      : "put files that the service only reads into a config or into the image");
}

enum class Kind { relative_device, relative, relative_pinned, with_data, needed, needed_by_member };

/// A path that begins with a variable without a default may be anywhere, also where network storage is mounted.
std::optional<Kind> kind_of(const model::Service& service, const model::Mount& mount, const std::string& source,
                            stackfile::DataReach reach) {
  const bool of_windows = source.find('\\') != std::string::npos || source.find(":/") == 1;
  if ((mount.type != "bind" && mount.type != "device") || source.empty() || of_windows) return std::nullopt;
  const bool anywhere = source.starts_with('$');
  if (!source.starts_with('/') && !anywhere) return mount.type == "bind" ? Kind::relative : Kind::relative_device;
  if (catalogue::is_on_every_host(source) || reach == stackfile::DataReach::all) return std::nullopt;
  const bool stays =
      service.mode == "replicated" && !model::is_run_once(service) && reach > stackfile::DataReach::all && !anywhere;
  return stays ? Kind::with_data : Kind::needed;
}

/// The consequence is the same for one path and for several, so that the findings of a stack are joined.
text::Finding word(const model::Service& service, const FileAndLayout& in, Kind kind,
                   const std::vector<std::string>& paths) {
  const std::string mounts = fmt::format("services.{} mounts {}", service.name, text::enumerate(paths));
  if (kind == Kind::relative_device)
    return {.severity = text::Severity::warning,
            .message = {mounts + " as the device of a volume",
                        "docker stack deploy passes a relative path on as it is, so no node "
                        "looks for it next to this file"},
            .help = "write the absolute path on the node as device"};
  if (kind == Kind::relative)
    return {
        .severity = text::Severity::warning,
        .message =
            {mounts,
             "docker stack deploy does not copy files to other nodes, and a node without such a path rejects the task"},
        .help = relative_path_fix(in)};
  if (kind == Kind::relative_pinned)
    return {.severity = text::Severity::warning,
            .message = {mounts,
                        "docker stack deploy does not copy files to other nodes, so the task is rejected unless its "
                        "node has the same path"},
            .help = relative_path_fix(in)};
  if (kind == Kind::with_data)
    return {
        .severity = text::Severity::warning,
        .message = {mounts,
                    "Swarm may start it on another node, which lacks its data, or lacks the path and rejects the task"},
        .help = keep_with_data(service, in.layout)};
  if (kind == Kind::needed_by_member)
    return {.severity = text::Severity::info,
            .message = {mounts, "a node without such a path rejects the task"},
            .help = "copy the files to the node of each member, or use configs"};
  return {.severity = text::Severity::info,
          .message = {mounts, "Swarm may start it on several nodes, and a node without such a path rejects the task"},
          .help = "create the path on every node that may run the service"};
}

/// The judge counts the paths with data by itself.
text::Bearing bearing_of(const model::Service& service, Kind kind, std::vector<std::string> paths) {
  if (paths.empty()) return {text::Bearing::Kind::none};
  std::string clause = kind == Kind::relative_pinned ? "the node of " + service.name + " has {}" : "";
  if (kind == Kind::needed_by_member) clause = "the node of each member has {}";
  return {text::Bearing::Kind::condition, clause, std::move(paths)};
}

/// Stacks are deployed from a manager, and whoever names one node may well deploy from it.
bool may_deploy_there(const model::Service& service, const model::Cluster& layout) {
  return layout.topology.nodes.size() == 1 || held_to_role(service, "manager") != nullptr ||
         std::ranges::any_of(service.constraints, names_one_node);
}

bool is_only_read(const model::Mount& mount) {
  return *mount.read_only || catalogue::lies_under(*mount.target, "/docker-entrypoint-initdb.d");
}

}  // namespace

/// One finding for the paths of a service that have the same fix.
std::vector<text::Finding> check(const FileAndLayout& in) {
  std::vector<text::Finding> findings;
  const stackfile::DataPlaces places = data_places(in);
  for (std::size_t i = 0; i < in.stack.services.size(); ++i) {
    const model::Service& service = in.stack.services[i];
    const capacity::StackRoom* room = in.judged == nullptr ? nullptr : &in.judged->rooms[i];
    const bool stays = room != nullptr && room->known ? room->nodes <= 1 && !room->may_grow : is_pinned(service);
    std::map<Kind, std::vector<std::string>> paths;
    std::map<Kind, std::vector<std::string>> without_data;  // creating a directory for data on every node helps nobody
    std::map<Kind, text::SourceRange> first;
    for (const model::Mount& written : service.volumes) {
      const model::Mount mount = without_volume(in.stack, written);
      const std::string& source = *mount.source;
      model::Mount writable = written;  // a shared path is on every node, also if it is only read
      writable.read_only = {};
      const stackfile::MountData data = places.of(service, writable);
      const bool on_network = !data.path.empty() && !(data.basis.empty() && data.shared_root.empty());
      const stackfile::DataReach reach = on_network ? stackfile::DataReach::all : data.reach;
      std::optional<Kind> kind = kind_of(service, mount, source, reach);
      const bool has_no_data = is_only_read(mount) || states_no_data_stays(in, service);
      if (kind == Kind::with_data && has_no_data) kind = Kind::needed;
      if (stays && kind == Kind::relative && !may_deploy_there(service, in.layout)) kind = Kind::relative_pinned;
      if (stays && kind == Kind::needed && has_no_data && may_be_member(service, in.layout))
        kind = Kind::needed_by_member;
      if (!kind || (stays && (kind == Kind::relative || kind == Kind::with_data || kind == Kind::needed))) continue;
      paths[*kind].push_back(text::shortened(source));
      first.try_emplace(*kind, mount.where);
      if (reach <= stackfile::DataReach::all || has_no_data) without_data[*kind].push_back(text::shortened(source));
    }
    for (const auto& [kind, where] : first) {
      findings.push_back(word(service, in, kind, paths[kind]));
      findings.back().where = where;
      findings.back().place = service.name;
      static constexpr std::array<std::string_view, 1> kStopsStack{"volume-left-behind"};
      const auto is_local = [&](const model::Mount& mount) { return places.has_local_data(service, mount); };
      if (kind == Kind::with_data && room != nullptr && std::ranges::any_of(service.volumes, is_local))
        findings.back().same_as = kStopsStack;
      findings.back().bearing = bearing_of(service, kind, without_data[kind]);
    }
  }
  return findings;
}

}  // namespace planner::rules::path_on_each_node
