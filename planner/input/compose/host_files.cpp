// This file rewrites the paths in the compose files of a decentralized plan. On a service host, each relative path
// leads into the folder `files` next to compose.yml. services.sh copies configs, secrets and read-only mounts there. It
// never copies a path that a container may write to, because each run would overwrite the data of the host.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/text/checksums.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/compose/steps.hpp"

namespace planner::compose {
namespace {

struct PathInUse {
  std::string path;  // The path is relative to the spec.
  std::string service;
  bool writable = false;
};

/// Returns "files/__/tls/key.pem" for "../tls/key.pem".
std::string path_on_host(std::string_view path) {
  std::string result = "files";
  for (; path == ".." || path.starts_with("../"); path.remove_prefix(std::min<std::size_t>(3, path.size())))
    result += "/__";
  return path.empty() || path == "." ? result : fmt::format("{}/{}", result, path);
}

/// Rewrites a relative path for the hosts, and returns it relative to the spec. Returns nothing for any other path.
std::string move_path(const Conversion& conversion, const text::SourceRange& where, std::string& written) {
  if (written.empty() || written.starts_with('/') || written.starts_with('~') || docker::holds_variable(written))
    return {};
  std::string path = conversion.from_spec(where, docker::literal_of(written));
  if (path.size() > 1 && path.ends_with('/')) path.pop_back();
  written = docker::escape_dollars("./" + path_on_host(path));
  return path;
}

PathInUse move_mount(const Conversion& conversion, yaml::YamlValue& mount) {
  if (mount.is_mapping()) {
    const yaml::YamlValue* type = mount.get("type");
    const yaml::YamlValue* read_only = mount.get("read_only");
    const bool writable = read_only == nullptr || docker::docker_boolean(read_only->text) != true;
    yaml::YamlValue* source = yaml::value_in(mount, "source");
    if (type == nullptr || type->text != "bind" || source == nullptr) return {};
    return {move_path(conversion, mount.where, source->text), "", writable};
  }
  std::vector<std::string> parts = docker::split_template(mount.text, ':');
  if (parts.size() < 2 || !parts[0].starts_with('.')) return {};
  PathInUse use{move_path(conversion, mount.where, parts[0]), "",
                parts.size() < 3 || std::ranges::count(docker::split_options(parts[2]), "ro") == 0};
  mount.text = fmt::to_string(fmt::join(parts, ":"));
  return use;
}

bool lies_in(const std::string& path, const std::string& folder) {
  return path == folder || path.starts_with(folder + "/") || (folder == "." && !path.starts_with(".."));
}

/// Moves the files of all configs and secrets. Returns their paths by "configs.KEY" and "secrets.KEY".
std::map<std::string, std::string> move_objects(Conversion& conversion, yaml::YamlValue& root) {
  std::map<std::string, std::string> paths;
  for (const std::string_view section : {"configs", "secrets"})
    for (yaml::YamlField& object : yaml::mapping_in(root, section).entries) {
      const std::string name = fmt::format("{}.{}", section, object.key);
      if (const yaml::YamlValue* external = object.value.get("external");
          external != nullptr && docker::docker_boolean(external->text) != false)
        conversion.error(*external, name, "only a Swarm has external ones, and a decentralized plan has no Swarm",
                         "write file: with its path; services.sh copies it to every host");
      if (yaml::YamlValue* file = yaml::value_in(object.value, "file"))
        paths[name] = move_path(conversion, file->where, file->text);
    }
  return paths;
}

std::vector<std::string> granted_files(const yaml::YamlValue& service,
                                       const std::map<std::string, std::string>& paths) {
  std::vector<std::string> files;
  for (const std::string_view section : {"configs", "secrets"})
    if (const yaml::YamlValue* grants = service.get(section))
      for (const yaml::YamlValue& grant : grants->items) {
        const yaml::YamlValue* source = grant.get("source");
        const auto found = source == nullptr ? paths.end() : paths.find(fmt::format("{}.{}", section, source->text));
        if (found != paths.end() && !found->second.empty()) files.push_back(found->second);
      }
  return files;
}

/// Compose replaces a container only if its definition changes, so a label has the hash of the files that it reads.
/// They may be secrets, so the written file has a stand-in for it.
void label_content(Conversion& conversion, yaml::YamlField& service, const std::vector<std::string>& paths,
                   std::map<std::string, std::string>& hashes) {
  std::string all;
  for (const std::string& path : paths) {
    if (!hashes.contains(path)) {
      const model::FileReading reading = conversion.read(text::path_from(conversion.spec_folder, path));
      const std::optional<std::string>& content = reading.why.empty() ? reading.text : reading.saved;
      hashes[path] = content ? text::hash_of(*content) : "";
    }
    all += hashes[path];
  }
  if (all.empty()) return;
  const docker::Template stand_in{{.name = conversion.add_stand_in(service.key, "FILES"), .operation = "-"}};
  yaml::YamlValue label = yaml::new_text(docker::print_template(stand_in));
  label.open = std::make_shared<const text::OpenText>(
      text::OpenText{{{.text = text::hash_of(all)}}, conversion.scope, stand_in});
  yaml::set(yaml::mapping_in(service.value, "labels"), "swarmplan.files", std::move(label));
}

}  // namespace

void move_host_files(Conversion& conversion, yaml::YamlValue& root) {
  const std::map<std::string, std::string> objects = move_objects(conversion, root);
  std::vector<yaml::YamlField>& services = yaml::mapping_in(root, "services").entries;
  std::vector<PathInUse> mounts;
  std::set<std::string> written;
  for (yaml::YamlField& service : services)
    if (yaml::YamlValue* volumes = yaml::value_in(service.value, "volumes"))
      for (yaml::YamlValue& mount : volumes->items)
        if (PathInUse use = move_mount(conversion, mount); !use.path.empty()) {
          if (use.writable && written.insert(use.path).second)
            conversion.left_out(mount, fmt::format("services.{}.volumes", service.key),
                                fmt::format("{} is writable, so services.sh does not copy it: on each service host it "
                                            "starts as an empty folder",
                                            use.path));
          mounts.push_back({std::move(use.path), service.key, use.writable});
        }
  std::map<std::string, std::vector<std::string>> read;  // The key is the name of a service.
  for (const PathInUse& use : mounts)
    if (std::ranges::none_of(
            written, [&](const std::string& data) { return lies_in(use.path, data) || lies_in(data, use.path); }))
      read[use.service].push_back(use.path);
  std::map<std::string, std::string> hashes;
  for (yaml::YamlField& service : services) {
    std::vector<std::string>& paths = read[service.key];
    for (std::string& path : granted_files(service.value, objects)) paths.push_back(std::move(path));
    label_content(conversion, service, paths, hashes);
  }
  for (const auto& [path, hash] : hashes) conversion.source.copied.emplace_back(path, path_on_host(path));
}

}  // namespace planner::compose
