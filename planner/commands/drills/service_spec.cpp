#include "planner/commands/drills/service_spec.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>
#include <regex>

#include "planner/base/catalogue/volume_storage.hpp"
#include "planner/base/docker/docker_values.hpp"
#include "planner/base/text/path.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/commands/drills/saved_images.hpp"

namespace planner::drills {
namespace {

constexpr const char* kEmptyPaths = "These paths started empty on each node";
constexpr const char* kSharedStorage = "This shared storage was replaced by a folder that never fails";
constexpr const char* kLocalVolumes = "These volumes were local ones, without their driver or device";
constexpr const char* kLogs = "These services kept their logs on the nodes, without their logging driver";
constexpr const char* kLimits = "This machine has too few processors, so these services had no limit on them";
constexpr const char* kReservations = "All nodes share this machine, so nothing was reserved for these services";
constexpr const char* kCapabilities = "These services did not get the capabilities for the clock and the kernel";
constexpr const char* kConstraints =
    "Constraints on ids, addresses and processors were changed or left out for these services";
constexpr const char* kOwnSettings = "These settings came from the images, and not from the nodes";

/// A node needs these folders for its engine.
constexpr std::array kSystemFolders{"/proc", "/sys", "/dev", "/etc", "/run", "/var/run", "/.rehearsal"};
/// Every real node has these paths, and an empty one would break the programs of an image.
constexpr std::array kSystemSettings{"/etc/localtime", "/etc/timezone", "/usr/share/zoneinfo", "/etc/passwd",
                                     "/etc/group",     "/etc/hosts",    "/etc/resolv.conf"};
constexpr std::array kSocketsOfEngine{"/var/run/docker.sock", "/run/docker.sock"};
constexpr std::array kFilesWithoutEnding{"localtime", "timezone",   "machine-id", "hostname", "hosts",
                                         "passwd",    "os-release", "group",      "Caddyfile"};
constexpr std::array kEndingsOfFiles{"cfg",  "cnf", "conf", "crt",  "env", "htpasswd", "ini",  "js",
                                     "json", "key", "log",  "pem",  "php", "sh",       "sock", "sql",
                                     "toml", "txt", "xml",  "yaml", "yml", "py",       "html", "properties"};
constexpr std::array kMachineCapabilities{"CAP_SYS_TIME", "CAP_SYS_MODULE", "CAP_SYS_BOOT", "CAP_SYS_RAWIO"};

template <class Words>
bool is_one_of(const Words& words, std::string_view word) {
  return std::ranges::find(words, word) != words.end();
}

/// Returns true if one of the folders contains the path, or the path contains one of the folders.
template <class Folders>
bool meets_any(const Folders& folders, const std::string& path) {
  return std::ranges::any_of(folders, [&](std::string_view folder) {
    return catalogue::lies_under(path, folder) || catalogue::lies_under(folder, path);
  });
}

bool looks_like_file(const std::string& path) {
  const std::string name = path.substr(path.rfind('/') + 1);
  const std::size_t dot = name.rfind('.');
  return is_one_of(kFilesWithoutEnding, name) || (dot != name.npos && is_one_of(kEndingsOfFiles, name.substr(dot + 1)));
}

/// Makes the path absolute, and resolves "." and "..".
std::string plain_path(const std::string& path) { return text::path_from("/", path); }

std::string text_at(const Json& json, const char* pointer) { return json.value(Json::json_pointer(pointer), ""); }

Json& mounts_of(Json& spec) { return spec["TaskTemplate"]["ContainerSpec"]["Mounts"]; }

/// Returns the folder on the node that a local volume binds, or an empty string if it binds none.
std::string bound_folder(const Json& mount) {
  const std::vector<std::string> options =
      docker::split_options(text_at(mount, "/VolumeOptions/DriverConfig/Options/o"));
  if (is_one_of(options, "bind") || is_one_of(options, "rbind"))
    return text_at(mount, "/VolumeOptions/DriverConfig/Options/device");
  return text_at(mount, "/VolumeOptions/DriverConfig/Options/mountpoint");
}

/// Volumes with the same export are one folder, whatever their names. One export may also lie inside another.
std::string shared_folder(const Json& mount, const std::string& server) {
  const std::string device = text_at(mount, "/VolumeOptions/DriverConfig/Options/device");
  const std::size_t path = device.find('/');
  if (server.empty() || path == std::string::npos) return "/volumes/" + text_at(mount, "/Source");
  return fmt::format("/exports/{}{}", server, device.substr(path));
}

bool is_system_setting(const Json& mount) {
  const std::string source = plain_path(text_at(mount, "/Source"));
  return is_one_of(kSystemSettings, plain_path(text_at(mount, "/Target"))) &&
         std::ranges::any_of(kSystemSettings, [&](const char* path) { return catalogue::lies_under(source, path); });
}

}  // namespace

std::string folder_of(Sharing sharing) {
  constexpr const char* kNames[] = {"node", "zone", "region", "all"};
  return std::string("/.rehearsal/") + kNames[static_cast<std::size_t>(sharing)];
}

const ApplicationService* SpecChanger::service_of(const Json& spec) const {
  const auto found = std::ranges::find(application_.services, text_at(spec, "/Name"), &ApplicationService::deployed);
  return found == application_.services.end() ? nullptr : &*found;
}

PlannedMount SpecChanger::planned_mount(const Json& spec, const Json& mount) const {
  if (const ApplicationService* service = service_of(spec))
    for (const PlannedMount& planned : service->mounts)
      if (plain_path(planned.target) == plain_path(text_at(mount, "/Target"))) return planned;
  return {};
}

/// A path inside a shared one is shared too.
Sharing SpecChanger::sharing_of(const Json& mount) const {
  Sharing widest = Sharing::node;
  for (const auto& [source, sharing] : shared_)
    if (const std::string own = text_at(mount, "/Source"); own == source || catalogue::lies_under(own, source))
      widest = std::max(widest, sharing);
  return widest;
}

std::string SpecChanger::provide(const Json& spec, NodePath path, Sharing sharing) {
  path.path = plain_path(path.path);
  if (sharing != Sharing::node || meets_any(kSystemFolders, path.path) || meets_any(kPathsOfPrograms, path.path) ||
      meets_any(engine_folders_, path.path))
    path.path = folder_of(sharing) + path.path;
  path.user = text_at(spec, "/TaskTemplate/ContainerSpec/User");
  path.service = text_at(spec, "/Name");
  path.slots = spec.value(Json::json_pointer("/Mode/Replicated/Replicas"), 1);
  return paths_.emplace_back(std::move(path)).path;
}

void SpecChanger::change_bind(const Json& spec, Json& mount) {
  const std::string source = plain_path(text_at(mount, "/Source"));
  if (is_one_of(kSocketsOfEngine, source)) return;
  const bool copied = !planned_mount(spec, mount).copy_of.empty();
  const Sharing sharing = sharing_of(mount);
  if (sharing != Sharing::node)
    changed_[kSharedStorage].insert(source);
  else if (!copied && !catalogue::lies_under(source, "/var/lib/docker"))
    changed_[kEmptyPaths].insert(source);
  const bool is_file = looks_like_file(source) || looks_like_file(text_at(mount, "/Target"));
  mount["Source"] = provide(spec, {source, copied ? source : "", is_file}, sharing);
}

void SpecChanger::change_volume(const Json& spec, Json& mount) {
  const std::string name = text_at(mount, "/Source");
  const Sharing sharing = sharing_of(mount);
  std::string folder = bound_folder(mount);
  const bool had_driver = mount.contains(Json::json_pointer("/VolumeOptions/DriverConfig/Options")) ||
                          !is_one_of(std::array{"", "local"}, text_at(mount, "/VolumeOptions/DriverConfig/Name"));
  if (text_at(mount, "/VolumeOptions/DriverConfig/Options/type") == "tmpfs") return;
  if (sharing != Sharing::node)
    changed_[kSharedStorage].insert(name);
  else if (folder.empty() && (had_driver || mount["Type"] == "cluster"))
    changed_[kLocalVolumes].insert(name);
  if (folder.empty() && sharing != Sharing::node) folder = shared_folder(mount, planned_mount(spec, mount).server);
  mount["Type"] = "volume";
  mount.erase("ClusterOptions");
  if (mount.contains("VolumeOptions")) mount["VolumeOptions"].erase("DriverConfig");
  if (folder.empty()) return;
  const bool copied = !planned_mount(spec, mount).copy_of.empty();
  if (!copied && sharing == Sharing::node) changed_[kEmptyPaths].insert(folder);
  const std::string device = provide(spec, {folder, copied ? folder : ""}, sharing);
  mount["VolumeOptions"]["DriverConfig"] = {{"Name", "local"},
                                            {"Options", {{"type", "none"}, {"o", "bind"}, {"device", device}}}};
}

void SpecChanger::change_mounts(Json& spec) {
  Json kept = Json::array();
  for (Json& mount : mounts_of(spec)) {
    if (is_system_setting(mount)) {
      changed_[kOwnSettings].insert(text_at(mount, "/Target"));
      continue;
    }
    if (mount["Type"] == "bind") change_bind(spec, mount);
    if (mount["Type"] == "volume" || mount["Type"] == "cluster") change_volume(spec, mount);
    kept.push_back(mount);
  }
  mounts_of(spec) = std::move(kept);
}

void SpecChanger::change_container(Json& spec) {
  Json& container = spec["TaskTemplate"]["ContainerSpec"];
  container["Image"] = wanted_image(text_at(container, "/Image")).tagged;
  Json allowed = Json::array();
  for (const Json& capability : container.value("CapabilityAdd", Json::array())) {
    if (is_one_of(kMachineCapabilities, capability.get<std::string>()))
      changed_[kCapabilities].insert(text_at(spec, "/Name"));
    else
      allowed.push_back(capability);
  }
  if (std::find(allowed.begin(), allowed.end(), "ALL") != allowed.end()) {
    for (const char* capability : kMachineCapabilities) container["CapabilityDrop"].push_back(capability);
    changed_[kCapabilities].insert(text_at(spec, "/Name"));
  }
  container["CapabilityAdd"] = std::move(allowed);
}

void SpecChanger::change_task(Json& spec) {
  const std::string name = text_at(spec, "/Name");
  Json& task = spec["TaskTemplate"];
  if (!is_one_of(std::array{"", "json-file", "local", "none"}, text_at(task, "/LogDriver/Name"))) {
    task.erase("LogDriver");
    changed_[kLogs].insert(name);
  }
  if (!task.value(Json::json_pointer("/Resources/Reservations"), Json::object()).empty()) {
    task["Resources"].erase("Reservations");
    changed_[kReservations].insert(name);
  }
  const Json::json_pointer limit("/Resources/Limits/NanoCPUs");
  if (task.value(limit, 0.0) > cpus_ * 1e9) {  // The engine would refuse such a limit.
    task[limit] = 0;
    changed_[kLimits].insert(name);
  }
  const ApplicationService* service = service_of(spec);
  if (service == nullptr || !service->constraints || task["Placement"]["Constraints"] == *service->constraints) return;
  task["Placement"]["Constraints"] = *service->constraints;
  changed_[kConstraints].insert(name);
}

void SpecChanger::change(std::vector<Json>& specs) {
  for (Json& spec : specs)
    for (const Json& mount : mounts_of(spec))
      if (const Sharing sharing = planned_mount(spec, mount).sharing;
          sharing != Sharing::node && !text_at(mount, "/Source").empty())
        shared_[text_at(mount, "/Source")] = std::max(sharing, sharing_of(mount));
  for (Json& spec : specs) {
    change_container(spec);
    change_task(spec);
    change_mounts(spec);
  }
}

std::vector<std::string> SpecChanger::notes() const {
  std::vector<std::string> sentences;
  for (const auto& [words, things] : changed_)
    sentences.push_back(fmt::format("{}: {}.", words, text::enumerate({things.begin(), things.end()})));
  return sentences;
}

std::vector<std::string> paths_on_node(const NodePath& path, const std::string& hostname) {
  if (path.path.find("{{") == std::string::npos) return {path.path};
  const auto fill = [](const std::string& text, const char* field, const std::string& value) {
    return std::regex_replace(text, std::regex(fmt::format(R"(\{{\{{ *\.{} *\}}\}})", field)), value);
  };
  const std::string named = fill(fill(path.path, "Node.Hostname", hostname), "Service.Name", path.service);
  std::vector<std::string> paths;
  for (int slot = 1; slot <= path.slots; ++slot) paths.push_back(fill(named, "Task.Slot", std::to_string(slot)));
  return paths;
}

}  // namespace planner::drills
