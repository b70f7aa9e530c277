#include "planner/edits/file_edits/mount_index.hpp"

#include "planner/base/catalogue/volume_storage.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/model/service_origin.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/path.hpp"
#include "planner/input/stackfile/read_service.hpp"

namespace planner::file_edits {
namespace {

std::string written_source(const WrittenInput& input, const model::Service& service, const model::Mount& mount) {
  if (mount.where.file <= 0) return *mount.source;
  const yaml::YamlValue* written =
      input.definition(mount.where.file, "services", model::origin_of(input.cluster, service).key);
  const yaml::YamlValue* mounts = written == nullptr ? nullptr : written->get("volumes");
  if (mounts == nullptr) return "";
  for (const yaml::YamlValue& item : mounts->items) {
    if (item.where != mount.where) continue;
    if (item.is_scalar()) return source_in(item.text);
    if (const yaml::YamlValue* source = item.get("source")) return source->text;
  }
  return "";
}

/// Docker resolves the relative paths in all files of a stack against the folder of the first file.
std::string path_on_node(const WrittenInput& input, const model::Service& service, const ServiceMount& mount) {
  const int file = mount.mount->where.file;
  const bool is_followed =
      file > 0 && input.cluster.compose[at(file - 1)].named_by != model::ComposeFile::NamedBy::user;
  // The paths of a followed file begin in a folder of its own, and the conversion has made them begin at the spec.
  std::string path = is_followed ? *mount.mount->source : mount.written;
  for (const std::string_view start : {"${PWD}", "$PWD"})
    if (path == start || path.starts_with(std::string(start) + "/")) path.replace(0, start.size(), ".");
  if (path.empty() || path.find('$') != std::string::npos) path = *mount.mount->source;
  const bool is_bare =
      !path.empty() && text::is_ascii_alnum(path.front()) && path.find_first_of(":$") == std::string::npos;
  if (!path.starts_with('.') && !is_bare) return without_last_slash(path);

  const model::StackSource* stack = model::find_stack(input.cluster, service.stack);
  const std::string first = stack == nullptr || stack->files.empty()
                                ? ""
                                : input.cluster.compose_source.files[is_followed ? 0 : stack->files.front() + 1];
  path = without_last_slash(text::path_from(first.substr(0, first.rfind('/') + 1), path));
  if (path.empty() || path == ".") return ".";
  return path.starts_with('/') || path.starts_with("..") ? path : "./" + path;
}

/// Maps the key of each volume that is external or has a `name` to its name in Docker.
std::map<std::string, std::string> stated_names(const model::Cluster& cluster) {
  std::map<std::string, std::string> names;
  for (const yaml::YamlField& field : cluster.objects.volumes)
    if (const stackfile::StackObject volume = stackfile::read_object(field); !volume.name->empty() || volume.external)
      names.emplace(field.key, volume.name->empty() ? field.key : *volume.name);
  return names;
}

ServiceMounts mounts_with(const std::multimap<std::string, const ServiceMount*>& all, const std::string& key) {
  ServiceMounts found;
  for (auto [each, end] = all.equal_range(key); each != end; ++each) found.push_back(each->second);
  return found;
}

}  // namespace

MountIndex::MountIndex(const WrittenInput& input) : by_service_(input.cluster.services.size()) {
  const model::Cluster& cluster = input.cluster;
  const std::map<std::string, std::string> stated = stated_names(cluster);
  const std::string stack = model::implied_stack(cluster);
  for (std::size_t i = 0; i < cluster.services.size(); ++i) {
    const model::Service& service = cluster.services[i];
    by_service_[i].reserve(service.volumes.size());
    for (const model::Mount& mount : service.volumes) {
      ServiceMount& each = by_service_[i].emplace_back(ServiceMount{i, &mount, stackfile::is_bind(mount)});
      if (each.is_bind) each.written = written_source(input, service, mount);
      each.path = each.is_bind ? path_on_node(input, service, each)
                               : without_last_slash(input.index.data_places().source_of(service, mount).path);
      if (!each.path.empty()) by_path_.emplace(each.path, &each);
      if (each.is_bind || mount.type != "volume" || mount.source->empty()) continue;

      const std::string& key = *mount.source;
      by_volume_.emplace(key, &each);
      const std::string usual = service.stack.empty() ? stackfile::deployed_name(stack, key) : key;
      const auto [name, is_new] = names_.try_emplace(key, stated.contains(key) ? stated.at(key) : usual);
      if (is_new) all_names_.insert(name->second);
    }
  }
}

ServiceMounts MountIndex::of_volume(const std::string& volume) const { return mounts_with(by_volume_, volume); }

ServiceMounts MountIndex::at_path(const std::string& path) const { return mounts_with(by_path_, path); }

ServiceMounts MountIndex::under(const std::string& path) const {
  ServiceMounts found = at_path(path);
  const std::string start = path + "/";
  for (auto each = by_path_.lower_bound(start); each != by_path_.end() && each->first.starts_with(start); ++each)
    found.push_back(each->second);
  return found;
}

std::string MountIndex::outermost(const std::string& path) const {
  std::string found = path;
  for (std::string outer = path; outer.rfind('/') != std::string::npos;) {
    outer.resize(outer.rfind('/'));
    if (by_path_.contains(outer) && !catalogue::holds_no_data(outer, "")) found = outer;
  }
  return found;
}

std::string without_last_slash(std::string path) {
  while (path.size() > 1 && path.ends_with('/')) path.pop_back();
  return path;
}

std::string source_in(const std::string& entry) { return docker::split_template(entry, ':').front(); }

}  // namespace planner::file_edits
