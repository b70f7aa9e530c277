// A writable mount keeps its data on its node, unless its path, its driver, its options or the user say more.
#include "planner/input/stackfile/kept_data.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>

#include "planner/base/catalogue/service_product.hpp"
#include "planner/base/docker/docker_values.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/appwrite_services.hpp"
#include "planner/input/stackfile/data_folder.hpp"
#include "planner/input/stackfile/proxy_certificates.hpp"
#include "planner/input/stackfile/read_service.hpp"
#include "planner/input/stackfile/sqlite_file.hpp"

namespace planner::stackfile {
namespace {

const model::Text* option_of(const StackObject& volume, std::string_view name) {
  const auto found =
      std::ranges::find_if(volume.driver_opts, [&](const model::Pair& each) { return each.name == name; });
  return found == volume.driver_opts.end() ? nullptr : &found->value;
}

std::string option_text(const StackObject& volume, std::string_view name) {
  const model::Text* value = option_of(volume, name);
  return value == nullptr ? "" : **value;
}

constexpr const char* kServerOptions[] = {"device", "share", "sshcmd", "servers"};

/// Returns the export or share that the volume mounts, without any user name and password.
std::string remote_device(const StackObject& volume) {
  std::string device;
  for (const char* name : kServerOptions) device = device.empty() ? option_text(volume, name) : device;
  const std::size_t sign = device.rfind('@', device.find("/@"));  // The name of a folder may begin with @.
  return device.substr(sign + 1);
}

/// Returns remote_device in a form that can be compared and shown. Only the first of several servers stays, so adding a
/// server changes nothing. That also drops rclone's parameters after a comma, which may contain a key.
std::string remote_location(const StackObject& volume) {
  std::string location = remote_device(volume);
  if (location == option_text(volume, "servers")) location = option_text(volume, "remote");
  if (const std::size_t comma = location.find(','); comma != std::string::npos) {
    const std::size_t colon = location.rfind(':');
    location.erase(comma, colon != std::string::npos && colon > comma ? colon - comma : std::string::npos);
  }
  return location;
}

/// Returns the shortest prefix of the path that is named after network storage: "/mnt/nfs" for "/mnt/nfs/shop".
std::string mount_point_of(const std::string& path) {
  std::size_t end = path.find('/', 1);
  while (end != std::string::npos && !catalogue::names_network_storage(path.substr(0, end)))
    end = path.find('/', end + 1);
  return path.substr(0, end);
}

/// Returns the host in "addr=HOST", "HOST:/export", "//HOST/share" or "USER@HOST:/path". Returns an empty string for
/// several hosts, because any one of them may be enough.
std::string storage_server(const StackObject& volume) {
  for (const std::string& option : docker::split_options(option_text(volume, "o")))
    if (option.starts_with("addr=")) return option.substr(option.find('=') + 1);
  const std::string device = remote_device(volume);
  if (device.find(',') != std::string::npos) return "";
  if (device.starts_with("//")) return device.substr(2, device.find('/', 2) - 2);
  return device.substr(0, device.find_first_of(":/"));
}

/// A snapshot leaves out the values of options that may hold a password.
MountData on_network(const StackObject& volume, const std::string& name, std::string basis) {
  const auto is_left_out = [&](const char* key) {
    return option_of(volume, key) != nullptr && option_text(volume, key).empty();
  };
  std::string server = storage_server(volume);
  if (server.empty() && std::ranges::any_of(kServerOptions, is_left_out))
    return {DataReach::unknown, name, "", fmt::format("the input does not show the server of {}", name)};
  MountData data{DataReach::all, name, "", std::move(basis), std::move(server)};
  const std::string type = option_text(volume, "type");
  data.system = data.server;
  if (const std::string servers = remote_device(volume); data.system.empty())
    data.system = servers.substr(0, servers.find_first_of(",:"));
  if (data.system.empty()) data.system = type.empty() ? *volume.driver : type;
  return data;
}

/// Returns the narrowest level among the keys of the topology segments that a cluster volume requires.
DataReach reach_of_topology(const yaml::YamlValue& value) {
  DataReach reach = DataReach::none;
  for (const yaml::YamlValue& item : value.items) reach = std::max(reach, reach_of_topology(item));
  for (const yaml::YamlField& entry : value.entries) {
    const std::string key = text::lower_case(entry.key);
    const DataReach own = key.ends_with("node") || key.ends_with("hostname")   ? DataReach::node
                          : key.ends_with("zone") || key.ends_with("location") ? DataReach::zone
                          : key.ends_with("region")                            ? DataReach::region
                                                                               : reach_of_topology(entry.value);
    if (key != "preferred") reach = std::max(reach, own);
  }
  return reach;
}

/// Returns true if a task on another node may use the volume at the same time. Source: github.com/moby/swarmkit
/// manager/scheduler/volumes.go, checkVolume.
bool allows_second_task(const yaml::YamlValue& access_mode, bool read_only) {
  const auto setting = [&](const char* key) {
    const yaml::YamlValue* value = access_mode.get(key);
    return value == nullptr ? "" : text::lower_case(value->text);
  };
  const std::string sharing = setting("sharing");
  const bool may_read = read_only && (sharing == "readonly" || sharing == "onewriter");
  return setting("scope") == "multi" && (sharing == "all" || may_read);
}

/// The mounts keep the data of a product only if one of them covers its data folder.
void compare_with_folder(DataFolder folder, KeptData& kept) {
  kept.condition = std::move(folder.condition);
  if (folder.mounted == DataFolder::Mounted::no) {
    kept.reach = DataReach::node;
    kept.what = std::move(folder.why);
    kept.path.clear();
    kept.storage.clear();
    kept.assumed.clear();
    kept.unmounted = true;
    kept.missing_mount = folder.mount_words();
    kept.refusal = std::move(folder.refusal);
  } else if (folder.mounted == DataFolder::Mounted::unknown && kept.reach == DataReach::all) {
    kept.reach = DataReach::unknown;
    kept.uncertainty = std::move(folder.why);
  }
}

/// `has_place` says that some mount could hold the files of the product. A cache or a queue may be meant to keep
/// nothing, and have a mount for another purpose.
void follow_data_folder(const model::Service& service, bool has_place, KeptData& kept) {
  const DataFolder folder = data_folder_of(service);
  const bool has_mounts = kept.reach != DataReach::none;
  const bool is_covered = has_mounts && folder.mounted == DataFolder::Mounted::yes && !folder.path.empty();
  const catalogue::Product* product = catalogue::product_of(service);
  const bool is_store = product != nullptr && product->is_store();
  const bool lacks_place = !is_covered && !(is_store ? has_place : has_mounts);
  kept.folder = folder.mount_words();
  kept.must_last = folder.content == FolderContent::lasting;
  kept.may_lose_folder =
      folder.content == FolderContent::possible && (lacks_place || folder.mounted != DataFolder::Mounted::yes);
  if (kept.must_last ? has_mounts : is_store && has_place && !kept.may_lose_folder) compare_with_folder(folder, kept);
  kept.has_unknown_folder = kept.must_last && !lacks_place && folder.path.empty() && !kept.may_stay_behind();
  if (!kept.must_last || !lacks_place || kept.reach == DataReach::node) return;
  kept.reach = DataReach::node;
  kept.unmounted = true;
  kept.what = product->role == catalogue::Role::database ? fmt::format("its image is the database {}", product->name)
              : folder.path.empty()                      ? fmt::format("it runs {}", product->name)
                                                         : "it keeps its data in " + folder.path;
}

}  // namespace

bool is_beside_database(const model::Mount& mount) {
  const std::string target = text::lower_case(*mount.target);
  return target.starts_with("/etc/") ||
         std::ranges::any_of(
             std::array{"backup", "dump", "initdb", "archive", "script", "/conf", "/cert", "/ssl", "/tls"},
             [&](const char* word) { return target.find(word) != std::string::npos; });
}

bool is_bind(const model::Mount& mount) {
  return mount.type == "bind" || (!mount.source && mount.source->find('/') != std::string::npos);
}

std::optional<DataReach> stated_reach(const model::Service& service) {
  constexpr DataReach kStated[] = {DataReach::node, DataReach::zone, DataReach::region, DataReach::all,
                                   DataReach::none};
  const std::string value = text::lower_case(service.label(model::kDataLabel));
  if (value.empty()) return std::nullopt;
  const auto* const found = std::ranges::find(model::kDataValues, value);
  return found == std::end(model::kDataValues) ? DataReach::unknown : kStated[found - std::begin(model::kDataValues)];
}

std::string left_behind_words(const KeptData& data) {
  if (data.reach == DataReach::unknown) return data.uncertainty;
  if (data.reach == DataReach::node) return data.what + ", and its data stays on the node where it ran";
  return fmt::format("{}, whose data stays in its {}, and Swarm may restart it in another", data.what,
                     data.reach == DataReach::zone ? "zone" : "region");
}

std::optional<model::NodeIndex> StorageServers::node_named(const std::string& server) {
  const auto key = [](const std::string& name) {
    const bool address = name.find_first_not_of("0123456789.") == std::string::npos;
    return text::lower_case(address ? name : name.substr(0, name.find('.')));
  };
  if (nodes_.empty())
    for (const model::NodeIndex index : topology_.nodes.indices())
      for (const model::Node& node = topology_.nodes[index];
           const std::string& name : {node.id, key(node.id), node.address, node.public_address})
        if (!name.empty()) nodes_.emplace(text::lower_case(name), index);
  auto found = nodes_.find(text::lower_case(server));
  if (found == nodes_.end()) found = nodes_.find(key(server));
  return found == nodes_.end() ? std::nullopt : std::optional(found->second);
}

DataPlaces::DataPlaces(std::span<const yaml::YamlField> volumes, std::span<const std::string> shared)
    : shared_(shared) {
  for (const yaml::YamlField& volume : volumes) volumes_.emplace(volume.key, &volume);
}

MountData DataPlaces::of_path(const std::string& path) const {
  MountData data{DataReach::node, "the path " + text::shortened(path), path};
  const auto holds_path = [&](const std::string& root) { return catalogue::lies_under(path, root); };
  if (const auto root = std::ranges::find_if(shared_, holds_path); root != shared_.end()) {
    data.reach = DataReach::all;
    data.shared_root = text::shortened(*root);
    data.system = data.shared_root;
  } else if (catalogue::names_network_storage(path)) {
    data.reach = DataReach::all;
    data.basis = "its name";
    data.system = mount_point_of(path);
  }
  return data;
}

const yaml::YamlValue* DataPlaces::cluster_spec_of(const model::Mount& mount) const {
  const auto found = volumes_.find(*mount.source);
  return found == volumes_.end() ? nullptr : found->second->value.get(kClusterSpecKey);
}

std::optional<ExclusiveVolume> DataPlaces::exclusive_volume_of(const model::Service& service) const {
  for (const model::Mount& mount : service.volumes) {
    if (mount.type != "cluster") continue;
    const yaml::YamlValue* spec = cluster_spec_of(mount);
    const yaml::YamlValue* access = spec == nullptr ? nullptr : spec->get("access_mode");
    if (access != nullptr && allows_second_task(*access, *mount.read_only)) continue;
    const bool one_each = mount.source->starts_with("group:") || mount.source->find("{{") != std::string::npos;
    return ExclusiveVolume{text::shortened(*mount.source), access != nullptr, !one_each};
  }
  return std::nullopt;
}

MountData DataPlaces::of_volume(const model::Mount& mount) const {
  if (mount.source->empty()) return {DataReach::node, std::string(kAnonymousVolume)};
  const std::string name = "the volume " + text::shortened(*mount.source);
  const auto found = volumes_.find(*mount.source);
  const StackObject volume = found == volumes_.end() ? StackObject() : read_object(*found->second);
  const yaml::YamlValue* cluster = cluster_spec_of(mount);
  if (const DataReach reach = cluster == nullptr ? DataReach::none : reach_of_topology(*cluster);
      reach != DataReach::none)
    return {reach, name};
  const std::string driver = text::shortened(*volume.driver), type = text::lower_case(option_text(volume, "type"));
  if (driver.empty() && mount.type == "cluster")
    return {DataReach::unknown, name, "", fmt::format("the input does not show which nodes reach {}", name)};
  if (catalogue::is_network_file_system(type)) return on_network(volume, name, "its type " + type);
  if (const DataReach reach = catalogue::reach_of_driver(*volume.driver); reach == DataReach::unknown)
    return {.reach = reach,
            .name = name,
            .basis = fmt::format("swarmplan does not know the driver {} of {}", driver, name),
            .system = "the driver " + driver};
  else if (reach != DataReach::node)
    return reach == DataReach::all ? on_network(volume, name, "its driver " + driver) : MountData{reach, name};
  if (type == "tmpfs") return {};
  const std::string device = option_text(volume, "device") + option_text(volume, "mountpoint");
  const bool has_type = option_of(volume, "type") != nullptr;
  if (has_type && (type.empty() ? device.empty() : !*option_of(volume, "type")))
    return {DataReach::unknown, name, "", fmt::format("the input does not show the type of {}", name)};
  const std::vector<std::string> options = docker::split_options(option_text(volume, "o"));
  const bool binds = std::ranges::count(options, "bind") + std::ranges::count(options, "rbind") > 0;
  MountData data = binds || !option_text(volume, "mountpoint").empty() ? of_path(device) : MountData{DataReach::node};
  data.name = name;
  return data;
}

MountData DataPlaces::source_of(const model::Service& service, const model::Mount& mount) const {
  if (mount.type == "tmpfs" || mount.type == "npipe") return {};
  MountData data = is_bind(mount) ? of_path(*mount.source) : of_volume(mount);
  if (!data.path.empty() && !data.basis.empty() && catalogue::serves_network_storage(*service.image))
    data = {DataReach::node, data.name, data.path};
  return data;
}

MountSource DataPlaces::identity_of(const model::Mount& mount) const {
  if (is_bind(mount)) return {.location = *mount.source};
  const auto found = volumes_.find(*mount.source);
  const StackObject volume = found == volumes_.end() ? StackObject() : read_object(*found->second);
  MountSource source{.volume = volume.name.is_given() ? *volume.name : *mount.source,
                     .of_stack = !volume.external && !volume.name.is_given(),
                     .location = remote_location(volume),
                     .driver = *volume.driver == "local" ? "" : *volume.driver};
  const MountData data = of_volume(mount);
  if (!data.path.empty()) source.location = data.path;
  if (source.location.starts_with(':')) source.location.insert(0, data.server);
  for (const yaml::YamlField& options : mount.other_keys)
    if (const yaml::YamlValue* subpath = options.value.get("subpath")) source.subpath = subpath->text;
  return source;
}

MountData DataPlaces::of(const model::Service& service, const model::Mount& mount) const {
  if (mount.type == "tmpfs" || mount.type == "npipe" || is_replaced_by_bucket(service, mount)) return {};
  MountData data = source_of(service, mount);
  const bool has_sockets =
      (catalogue::lies_under(*mount.target, "/run") || catalogue::lies_under(*mount.target, "/var/run")) &&
      !is_bind(mount) && service.source_in_stack(mount)->find("sock") != std::string::npos;
  // A store may have been told to keep its data there.
  const auto may_keep_data = [&] {
    const catalogue::Product* product = catalogue::product_of(service);
    return stated_reach(service) || (product != nullptr && product->is_store());
  };
  const bool has_runtime_files =
      data.path.empty() && catalogue::is_for_runtime_files(*mount.target) && !may_keep_data();
  if (*mount.read_only || has_sockets || has_runtime_files || catalogue::holds_no_data(data.path, *mount.target))
    data.reach = DataReach::none;
  data.certificates = data.reach > DataReach::all && holds_only_certificates(service, mount);
  if (data.certificates) data.reach = DataReach::none;
  return data;
}

/// A variable without a value may lead below a shared folder, if the user has declared one.
bool DataPlaces::may_become_shared(const std::string& source) const {
  const std::size_t variable = source.find('$');
  if (variable == std::string::npos) return false;
  const bool is_own_folder = std::ranges::any_of(std::array{"$HOME/", "${HOME}/", "$PWD/", "${PWD}/"},
                                                 [&](const char* start) { return source.starts_with(start); });
  return !is_own_folder && std::ranges::any_of(shared_, [&](const std::string& root) {
    return root.starts_with(source.substr(0, variable));
  });
}

bool DataPlaces::has_local_data(const model::Service& service, const model::Mount& mount) const {
  const MountData data = of(service, mount);
  if (data.reach == DataReach::none || mount.source->empty()) return false;
  if (const std::optional<DataReach> stated = stated_reach(service)) return *stated > DataReach::all;
  if (data.reach == DataReach::all) return false;
  const auto volume = volumes_.find(*mount.source);
  const bool is_of_stack = volume == volumes_.end() ? mount.source->find('$') == std::string::npos
                                                    : !is_external_object(volume->second->value);
  if (is_of_stack && data.path.empty() && data.reach != DataReach::unknown) return true;
  if (may_become_shared(data.path.empty() ? *mount.source : data.path)) return false;
  const std::optional<SqliteFile> sqlite = find_sqlite(service);
  return holds_data_of_product(service, mount) || (sqlite && sqlite->certain && sqlite->mount == &mount);
}

KeptData DataPlaces::shown_by(const model::Service& service) const {
  KeptData kept;
  if (service.listed) return {DataReach::unknown, "", "a table of tasks does not show volumes and constraints"};
  kept.exclusive_volume = exclusive_volume_of(service);
  bool has_place = false;  // The flag is set if some mount could hold the files of a database.
  for (const model::Mount& mount : service.volumes) {
    MountData data = of(service, mount);
    has_place = has_place || (data.reach != DataReach::none && !is_beside_database(mount));
    kept.certificates = kept.certificates || data.certificates;
    if (data.reach > DataReach::all) kept.staying.push_back(data);
    if (data.reach == DataReach::all) kept.storage.push_back(data.shared_root.empty() ? data.name : data.shared_root);
    if (!data.system.empty()) kept.systems.push_back(std::move(data.system));
    if (!data.server.empty()) kept.servers.push_back(std::move(data.server));
    if (data.reach == DataReach::unknown && kept.uncertainty.empty()) kept.uncertainty = data.basis;
    if (data.reach == DataReach::all && !data.basis.empty())
      kept.assumed.push_back(fmt::format("all nodes reach {}, going by {}", data.name, data.basis));
    if (data.reach <= kept.reach) continue;
    kept.reach = data.reach;
    kept.path = text::shortened(data.path);
    kept.what = (mount.type == "bind" ? "it writes to " : "it has ") + data.name;
  }
  const auto is_anonymous = [](const MountData& mount) { return mount.name == kAnonymousVolume; };
  kept.unmounted = !kept.staying.empty() && std::ranges::all_of(kept.staying, is_anonymous);
  follow_data_folder(service, has_place, kept);
  return kept;
}

KeptData DataPlaces::of(const model::Service& service) const {
  const std::optional<DataReach> stated = stated_reach(service);
  if (!stated) return shown_by(service);
  if (*stated == DataReach::unknown)
    return {*stated, "",
            fmt::format("its label {} is \"{}\", which is not one of {}", model::kDataLabel,
                        text::shortened(service.label(model::kDataLabel)), fmt::join(model::kDataValues, ", "))};
  KeptData shown = shown_by(service);
  // The label describes only the mounts, and the data is in none of them.
  if (!shown.missing_mount.empty() && *stated != DataReach::none) return shown;
  KeptData kept{
      *stated, shown.what.empty() ? "it is declared to keep data" : shown.what, "", {}, std::move(shown.servers)};
  kept.exclusive_volume = std::move(shown.exclusive_volume);
  kept.systems = std::move(shown.systems);
  if (*stated == DataReach::all && kept.systems.empty()) kept.systems = {std::string(model::kDataLabel) + "=all"};
  if (*stated == DataReach::all) kept.storage = {"the data of " + service.declared_name()};
  if (kept.may_stay_behind()) kept.staying = std::move(shown.staying);
  return kept;
}

}  // namespace planner::stackfile
