// environment becomes a mapping, env_file a list of {path, required, format}. Like Compose, a later step reads env
// files after all compose files are merged.
#include <utility>

#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/compose/long_forms.hpp"

namespace planner::compose {

void lengthen_environment(Conversion& conversion, yaml::YamlValue& service, const std::string& path) {
  lengthen_pairs(conversion, service, "environment", path, true);
  yaml::YamlValue* files = yaml::value_in(service, "env_file");
  if (files == nullptr || files->is_null()) return;
  yaml::YamlValue list = yaml::new_sequence(*files);
  list.tag = files->tag;
  if (files->is_sequence())
    list.items = std::move(files->items);
  else
    list.items.push_back(std::move(*files));
  for (yaml::YamlValue& item : list.items) {
    if (!item.is_scalar()) continue;
    yaml::YamlValue file = yaml::new_mapping(item);
    yaml::set(file, "path", yaml::new_text(item.text, item));
    item = std::move(file);
  }
  *files = std::move(list);
}

}  // namespace planner::compose
