#include "planner/commands/lint/followed_files.hpp"

#include <algorithm>
#include <optional>
#include <vector>

#include "planner/base/docker/template.hpp"
#include "planner/base/text/path.hpp"
#include "planner/base/yaml/yaml_tree.hpp"
#include "planner/commands/lint/script_paths.hpp"

namespace planner::lint {
namespace {

/// `value` is a path, a list of them, or an entry of `include` or `extends` with one of those.
void add_named_paths(const yaml::YamlValue* value, const std::string& folder, std::set<std::string>& paths) {
  if (value == nullptr) return;
  if (value->is_scalar()) paths.insert(text::path_from(folder, docker::default_of(value->text).value_or("")));
  for (const yaml::YamlValue& item : value->items) add_named_paths(&item, folder, paths);
  for (const char* key : {"path", "file"}) add_named_paths(value->get(key), folder, paths);
}

}  // namespace

std::set<std::string> followed_files(const text::Sources& yaml_files) {
  std::set<std::string> followed;
  for (const auto& [path, content] : yaml_files) {
    if (content.find("include") == std::string::npos && content.find("extends") == std::string::npos) continue;
    const std::optional<yaml::YamlValue> root = yaml::read_yaml(content, path).root;
    if (!root) continue;
    std::set<std::string> named;
    add_named_paths(root->get("include"), text::folder_of(path), named);
    if (const yaml::YamlValue* services = root->get("services"))
      for (const yaml::YamlField& service : services->entries)
        if (const yaml::YamlValue* base = service.value.get("extends"); base != nullptr && base->is_mapping())
          add_named_paths(base, text::folder_of(path), named);
    named.erase(path);
    followed.merge(named);
  }
  // A variant often extends the file that Compose takes by default, which is a project all the same.
  for (const std::string& path : ScriptPaths(yaml_files).default_files("")) followed.erase(path);
  return followed;
}

}  // namespace planner::lint
