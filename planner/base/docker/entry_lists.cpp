#include "planner/base/docker/entry_lists.hpp"

#include <utility>

#include "planner/base/docker/template.hpp"
#include "planner/base/yaml/yaml_edit.hpp"

namespace planner::docker {

std::shared_ptr<const text::OpenText> open_item(std::string_view name,
                                                const std::shared_ptr<const text::OpenText>& value) {
  if (!value) return nullptr;
  Template start = value->name.empty() ? parts_in(name) : value->name;
  if (!value->is_bare || !value->parts.empty()) start.push_back({.text = "="});
  text::OpenText item = *value;
  item.name.clear();
  item.parts.insert(item.parts.begin(), start.begin(), start.end());
  if (!item.stand_in.empty()) item.stand_in.insert(item.stand_in.begin(), start.begin(), start.end());
  return std::make_shared<const text::OpenText>(std::move(item));
}

void make_list_of_entries(yaml::YamlValue& mapping, BareEntry bare) {
  yaml::YamlValue list = yaml::new_sequence(mapping);
  for (const yaml::YamlField& entry : mapping.entries) {
    const yaml::YamlValue& value = entry.value;
    const bool is_bare = bare == BareEntry::null ? value.is_null() : value.text.empty();
    list.items.push_back(yaml::new_text(is_bare ? entry.key : entry.key + "=" + value.text, value));
    list.items.back().open = open_item(entry.key, value.open);
  }
  mapping = std::move(list);
}

}  // namespace planner::docker
