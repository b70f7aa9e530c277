#include "planner/edits/recipes/recipe_stack.hpp"

#include <array>
#include <cassert>
#include <set>
#include <sstream>
#include <utility>

#include "planner/base/yaml/change_yaml.hpp"
#include "planner/base/yaml/print_yaml.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/base/yaml/yaml_scalar.hpp"
#include "planner/base/yaml/yaml_tree.hpp"

namespace planner::recipes {
namespace {

yaml::YamlValue root_of(std::string_view text) { return yaml::read_yaml(text, "").root.value_or(yaml::YamlValue()); }

const yaml::YamlValue* value_at(const yaml::YamlValue& root, const RecipeStack::Path& path) {
  const yaml::YamlValue* value = &root;
  for (const std::string& key : path) value = value == nullptr ? nullptr : value->get(key);
  return value;
}

/// A date without quotes stays so, because Docker's clients read it as another text than the same date in quotes.
std::string printed_entry(const std::string& key, const yaml::YamlValue& value) {
  const bool is_date = value.is_scalar() && yaml::type_of(value) == yaml::ScalarType::timestamp &&
                       value.text.find_first_not_of("0123456789-+:.TtZ ") == std::string::npos;
  if (is_date) return yaml::yaml_quote(key) + ": " + value.text + "\n";
  yaml::YamlValue entry = yaml::new_mapping();
  yaml::add(entry, key, value);
  return yaml::print_yaml(entry);
}

}  // namespace

std::string replaced(std::string text, std::string_view old, std::string_view fresh) {
  for (std::size_t at = text.find(old); at != std::string::npos; at = text.find(old, at + fresh.size()))
    text.replace(at, old.size(), fresh);
  return text;
}

RecipeStack::RecipeStack(std::string text) : text_(std::move(text)), original_(root_of(text_)) {}

std::string RecipeStack::text() {
  write_collected();
  return text_.substr(0, text_.find_last_not_of('\n') + 1) + '\n';
}

bool RecipeStack::is_complete() {
  write_collected();
  return is_complete_;
}

const yaml::YamlValue& RecipeStack::original_value(const Path& path) const {
  const yaml::YamlValue* found = value_at(original_, path);
  assert(found != nullptr);
  return *found;
}

yaml::YamlValue RecipeStack::value(const Path& path) {
  write_collected();
  const yaml::YamlValue root = root_of(text_);
  const yaml::YamlValue* found = value_at(root, path);
  return found == nullptr ? yaml::YamlValue() : *found;
}

void RecipeStack::take(std::optional<std::string> edited) {
  if (edited)
    text_ = std::move(*edited);
  else
    is_complete_ = false;
}

void RecipeStack::change(yaml::MemberChange change) {
  write_collected();
  take(yaml::with_members(text_, std::move(change)));
}

void RecipeStack::write_collected() {
  auto entries = std::exchange(collected_, {});
  const yaml::YamlValue present = entries.size() > 1 ? value(collected_for_) : yaml::YamlValue();
  std::set<std::string> keys;
  for (const yaml::YamlField& entry : present.entries) keys.insert(entry.key);
  std::vector<yaml::MemberChange> changes;
  bool is_adding = false;
  for (auto& [key, entry] : entries) {
    const bool is_new = keys.insert(key).second;
    if (!is_new || !is_adding) changes.push_back({.path = collected_for_, .key = key});
    changes.back().written.push_back(std::move(entry));
    is_adding = is_new;
  }
  for (yaml::MemberChange& each : changes) take(yaml::with_members(text_, std::move(each)));
}

void RecipeStack::set(const Path& mapping, const std::string& key, const yaml::YamlValue& value) {
  set_written(mapping, key, printed_entry(key, value));
}

void RecipeStack::set_written(const Path& mapping, const std::string& key, std::string entry) {
  if (mapping != collected_for_) write_collected();
  collected_for_ = mapping;
  collected_.emplace_back(key, std::move(entry));
}

void RecipeStack::remove(const Path& mapping, const std::string& key) { change({.path = mapping, .key = key}); }

void RecipeStack::rename(const Path& mapping, std::string_view key, const std::string& to) {
  if (key == to) return;
  const yaml::YamlValue entries = value(mapping);
  const yaml::YamlField* entry = entries.find(key);
  if (entry == nullptr) return take(std::nullopt);
  take(yaml::with_changes_in_place(text_, std::array{yaml::PlaceChange{entry->where, yaml::yaml_quote(to)}}));
}

void RecipeStack::append(Path mapping, const std::string& key, const yaml::YamlValue& item) {
  mapping.push_back(key);
  change({.path = std::move(mapping), .written = {yaml::print_yaml(item)}});
}

void RecipeStack::set_items(const Path& list, std::size_t first, std::size_t count, std::vector<std::string> items) {
  change({.path = list, .first = first, .count = count, .written = std::move(items)});
}

void RecipeStack::edit_nested(const Path& mapping, const std::string& key,
                              const std::function<void(RecipeStack&)>& edit) {
  Path path = mapping;
  path.push_back(key);
  RecipeStack nested(value(path).text);
  edit(nested);
  if (!nested.is_complete()) return take(std::nullopt);
  std::string entry = yaml::yaml_quote(key) + ": |\n";
  std::istringstream lines(nested.text());
  for (std::string line; std::getline(lines, line);) entry += line.empty() ? "\n" : "  " + line + "\n";
  set_written(mapping, key, std::move(entry));
}

void RecipeStack::replace(std::string_view old, std::string_view fresh) {
  write_collected();
  text_ = replaced(std::move(text_), old, fresh);
}

void RecipeStack::leave_out(const std::function<bool(std::string_view line)>& is_unwanted) {
  write_collected();
  std::istringstream lines(std::exchange(text_, ""));
  for (std::string line; std::getline(lines, line);)
    if (!is_unwanted(line)) text_ += line + '\n';
}

}  // namespace planner::recipes
