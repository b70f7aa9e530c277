#include "planner/commands/init/project_paths.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "planner/base/catalogue/stray_files.hpp"
#include "planner/base/docker/passwords.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/path.hpp"
#include "planner/base/text/visible_text.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/edits/file_edits/mount_index.hpp"
#include "planner/input/compose/config_files.hpp"

namespace planner::init {
namespace {

/// Makers often mount settings without :ro. A program writes to /etc/gitlab, but not to /etc/nginx/conf.d.
bool is_folder_of_settings(const std::string& target) {
  const auto has_part = [&](const char* part) { return (target + "/").find(part) != std::string::npos; };
  return target.starts_with("/docker-entrypoint") ||
         (target.starts_with("/etc/") &&
          std::ranges::any_of(
              std::array{"/conf/", "/conf.d/", "/config/", "/config.d/", "/provisioning/", "/templates/"}, has_part));
}

bool is_written_as_writable(const file_edits::WrittenInput& input, const file_edits::ServiceMount& each) {
  const text::SourceRange where = each.mount->where;
  const yaml::YamlValue* service = input.definition(where.file, "services", input.cluster.services[each.service].key());
  const yaml::YamlValue* mounts = service == nullptr ? nullptr : service->get("volumes");
  return mounts != nullptr && std::ranges::any_of(mounts->items, [&](const yaml::YamlValue& item) {
           return item.where == where && item.text.find(":rw") != std::string::npos;
         });
}

/// Programs often rewrite their own JSON or PHP settings, and Sentinel always does. nginx renders its templates into
/// conf.d.
bool is_rewritten(const model::Service& service, const std::string& target) {
  const auto has_templates = [](const model::Mount& mount) {
    return mount.target->starts_with("/etc/nginx/templates");
  };
  const bool may_be_rendered = catalogue::lies_under(target, "/etc/nginx/conf.d") &&
                               (target.ends_with(".conf") || file_edits::without_last_slash(target).ends_with(".d"));
  return target.ends_with(".json") || target.ends_with(".log") || target.ends_with("/config.php") ||
         target.find("sentinel") != std::string::npos ||
         (may_be_rendered && std::ranges::any_of(service.volumes, has_templates));
}

bool suits_a_config(const file_edits::WrittenInput& input, const file_edits::ServiceMount& each) {
  const std::string& target = *each.mount->target;
  if (docker::is_private_file(target)) return false;
  if (*each.mount->read_only) return true;
  const stackfile::MountData data = input.index.data_places().of(input.cluster.services[each.service], *each.mount);
  const bool is_settings =
      is_folder_of_settings(target) || (data.reach == stackfile::DataReach::none && catalogue::is_plain_file(target));
  return is_settings && !is_rewritten(input.cluster.services[each.service], target) &&
         !is_written_as_writable(input, each);
}

/// Something else fills an empty folder later. A private file stays a bind mount, which keeps its owner and its mode:
/// PostgreSQL and SSH refuse a key or a .pgpass that others can read.
bool fits_in_configs(const compose::ConfigFiles& found) {
  constexpr std::size_t kMostFiles = 40;
  return found.trouble.empty() && !found.files.empty() && found.files.size() <= kMostFiles &&
         std::ranges::none_of(found.files, &compose::ConfigFile::is_private);
}

/// A volume has no propagation, and the short form has no room for a colon. The owner may have declared the folder as
/// shared, or have pinned the service to a server that has it.
bool suits_a_volume(const file_edits::WrittenInput& input, const file_edits::ServiceMount& each) {
  const model::Mount& mount = *each.mount;
  const model::Service& service = input.cluster.services[each.service];
  const application::Part* part = input.part_of(service);
  const bool is_local = input.index.data_places().source_of(service, mount).reach == stackfile::DataReach::node &&
                        stackfile::stated_reach(service) != stackfile::DataReach::all;
  if (!is_local || (part != nullptr && part->service.pinned && !service.constraints.empty())) return false;
  const auto propagates = [](const yaml::YamlField& options) { return options.value.get("propagation") != nullptr; };
  return each.is_bind && mount.target && mount.target->find(':') == std::string::npos &&
         std::ranges::none_of(mount.other_keys, propagates) && !catalogue::may_mount_file(each.path, *mount.target);
}

class PathSettler {
 public:
  PathSettler(const rules::Facts& facts, const model::FileLookup& read)
      : input_(facts), read_(read), volumes_(facts.stack.volumes.begin(), facts.stack.volumes.end()) {}

  ProjectPaths settle(bool is_deployed) {
    for (const std::string& path : mounted_paths()) {
      const file_edits::ServiceMounts users = input_.mounts().under(path);
      const bool is_relative = path.starts_with("./") || path.starts_with("../");
      const bool is_settled = is_relative && (make_configs(path, users) || (!is_deployed && make_volume(path, users)));
      if (!is_settled && !catalogue::is_on_every_host(path)) left_.push_back(path == "." ? "./" : path);
    }
    write_notes();
    return std::move(settled_);
  }

 private:
  std::set<std::string> mounted_paths() const {
    std::set<std::string> paths;
    for (std::size_t i = 0; i < input_.cluster.services.size(); ++i)
      for (const file_edits::ServiceMount& mount : input_.mounts().of_service(i))
        if (mount.is_bind && mount.mount->source) paths.insert(input_.mounts().outermost(mount.path));
    return paths;
  }

  bool make_configs(const std::string& path, const file_edits::ServiceMounts& users) {
    if (!std::ranges::all_of(users, [&](const auto* each) { return suits_a_config(input_, *each); })) return false;
    const compose::ConfigFiles found = compose::find_config_files(read_, path);
    if (!fits_in_configs(found)) return false;
    settled_.as_configs.push_back(path);
    for (const compose::ConfigFile& file : found.files) {
      const auto is_secret = [&](const auto* each) { return compose::becomes_secret(file, *each->mount->target); };
      (std::ranges::any_of(users, is_secret) ? secret_files_ : config_files_).push_back(path + file.below);
    }
    return true;
  }

  /// A link to a disk that is not mounted looks absent too, but its folder lists it.
  bool holds_nothing(const std::string& path) const {
    const model::FileReading reading = read_(path);
    if (!reading.absent) return reading.entries && std::ranges::all_of(*reading.entries, catalogue::is_stray_file);
    const std::size_t slash = path.rfind('/');
    const model::FileReading outer = read_(path.substr(0, slash));
    if (outer.absent) return holds_nothing(path.substr(0, slash));
    return outer.entries && !std::ranges::binary_search(*outer.entries, path.substr(slash + 1));
  }

  /// If a service mounts a path inside the folder, two volumes would part their data.
  bool make_volume(const std::string& path, const file_edits::ServiceMounts& users) {
    const std::string project = text::folder_of(input_.cluster.compose.front().name);
    const auto has_whole = [&](const auto* each) { return each->path == path && suits_a_volume(input_, *each); };
    const auto only_reads = [&](const auto* each) { return *each->mount->read_only || suits_a_config(input_, *each); };
    if (!path.starts_with(project.starts_with("../") ? project : "./") || !std::ranges::all_of(users, has_whole) ||
        std::ranges::all_of(users, only_reads) || !holds_nothing(path))
      return false;
    const std::string volume = new_name_for(path);
    for (const file_edits::ServiceMount* each : users) {
      const std::string target = docker::escape_dollars(*each->mount->target);
      settled_.volumes[input_.cluster.services[each->service].name].push_back(
          {fmt::format("{}:{}{}", volume, target, *each->mount->read_only ? ":ro" : ""),
           "in place of " + (each->written.empty() ? path : each->written)});
    }
    new_folders_.push_back(path);
    return true;
  }

  /// Returns "data-db" for "./data/db". Docker takes a name of one letter for a drive of Windows.
  std::string new_name_for(const std::string& path) {
    std::string name;
    for (const char letter : path)
      if (text::is_ascii_alnum(letter) || (!name.empty() && !name.ends_with('-')))
        name += text::is_ascii_alnum(letter) ? letter : '-';
    if (name.size() < 2 || name.ends_with('-')) name += "data";
    while (!volumes_.insert(name).second) name += "-new";
    return name;
  }

  void write_notes() {
    if (!config_files_.empty())
      settled_.notes.push_back(fmt::format(
          "These files become configs: {}. Configs are not secret: everyone who can use Docker on a manager can read "
          "them. swarmplan found no password in them. If a file has one, remove its path from as_configs.",
          text::join(config_files_, " and ")));
    if (!secret_files_.empty())
      settled_.notes.push_back(fmt::format(
          "These files become secrets at the same paths, because their names or their contents suggest a password: {}.",
          text::join(secret_files_, " and ")));
    if (!new_folders_.empty())
      settled_.notes.push_back(
          fmt::format("These folders are missing or empty here, so the spec mounts named volumes in their place: {}. "
                      "If a server has data in one of them, or if you set its path with a variable at the deploy, "
                      "remove its lines under volumes in the spec. That keeps the bind mount.",
                      text::join(new_folders_, " and ")));
    if (!left_.empty())
      settled_.note_on_rest = fmt::format(
          "These paths must exist on the nodes: {}. Before the deploy, swarmplan deploy --check prints the commands "
          "that copy or create them.",
          text::enumerate(left_));
  }

  const file_edits::WrittenInput input_;
  const model::FileLookup& read_;
  std::set<std::string> volumes_;
  ProjectPaths settled_;
  std::vector<std::string> config_files_, secret_files_, new_folders_, left_;
};

}  // namespace

ProjectPaths settle_project_paths(const rules::Facts& facts, const model::FileLookup& read, bool is_deployed) {
  return PathSettler(facts, read).settle(is_deployed);
}

}  // namespace planner::init
