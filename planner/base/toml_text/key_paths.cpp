#include "planner/base/toml_text/key_paths.hpp"

#include <algorithm>

#include "planner/base/toml_text/read_toml.hpp"

namespace planner::toml_text {
namespace {

text::SourceRange start_of_region(const toml::source_region& region) {
  return {static_cast<int>(region.begin.line), static_cast<int>(region.begin.column)};
}

void add_key_paths(const toml::node& node, const std::string& path, std::vector<KeyPath>& paths) {
  paths.push_back({start_of_region(node.source()), path});
  if (const toml::array* list = node.as_array())
    for (const toml::node& item : *list) add_key_paths(item, path, paths);
  if (const toml::table* table = node.as_table())
    for (const auto& [key, value] : *table) {
      const std::string inner = (path.empty() ? "" : path + ".") + std::string(key.str());
      paths.push_back({start_of_region(key.source()), inner});
      add_key_paths(value, inner, paths);
    }
}

}  // namespace

std::vector<KeyPath> key_paths(std::string_view toml) {
  std::vector<KeyPath> paths;
  add_key_paths(read_toml(toml, "").table, "", paths);
  std::ranges::stable_sort(paths, {}, &KeyPath::where);
  return paths;
}

}  // namespace planner::toml_text
