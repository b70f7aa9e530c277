#pragma once
// Holds the stack file of a recipe while it is fitted to the user's service. The YAML editor makes each change where
// the key is written, so a change under an anchor reaches all services that use it.
#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "planner/base/yaml/change_yaml.hpp"
#include "planner/base/yaml/yaml_value.hpp"

namespace planner::recipes {

class RecipeStack {
 public:
  /// A path lists the keys from the top of the file down to a value.
  using Path = std::vector<std::string>;

  explicit RecipeStack(std::string text);

  std::string text();
  /// Returns false if a change was not made, as when the user's settings take the file beyond the reader's limits.
  bool is_complete();

  /// Returns the value that the file had at `path` before any edit. The recipe must have it.
  const yaml::YamlValue& original_value(const Path& path) const;
  /// Returns the value that the file has at `path` now, or null.
  yaml::YamlValue value(const Path& path);

  /// Replaces the entry with this key, or adds it to the end of the mapping. The mapping is added if it is missing.
  void set(const Path& mapping, const std::string& key, const yaml::YamlValue& value);
  /// Works like set(), but `entry` is ready-made YAML text that includes the key.
  void set_written(const Path& mapping, const std::string& key, std::string entry);
  /// Removes the entry with this key, if the mapping has one.
  void remove(const Path& mapping, const std::string& key);
  /// Gives an entry another key.
  void rename(const Path& mapping, std::string_view key, const std::string& to);

  /// Adds an item to the end of the list with this key. The list is added if it is missing.
  void append(Path mapping, const std::string& key, const yaml::YamlValue& item);
  /// Replaces `count` items, from the index `first` on, with items that are given as YAML text.
  void set_items(const Path& list, std::size_t first, std::size_t count, std::vector<std::string> items);

  /// Calls `edit` for the YAML that the text with this key holds, such as the configuration of a program.
  void edit_nested(const Path& mapping, const std::string& key, const std::function<void(RecipeStack&)>& edit);

  /// These two functions treat the recipe as a template, and know nothing of YAML. The first replaces words in its
  /// scripts, configurations and comments. The second leaves out lines that the recipe marks as optional.
  void replace(std::string_view old, std::string_view fresh);
  void leave_out(const std::function<bool(std::string_view line)>& is_unwanted);

 private:
  void take(std::optional<std::string> edited);
  void change(yaml::MemberChange change);
  /// Each edit reads the whole file, so consecutive entries of one mapping are collected, and written in one edit.
  void write_collected();

  std::string text_;
  Path collected_for_;
  std::vector<std::pair<std::string, std::string>> collected_;  // Each pair has a key, and the entry with that key.
  yaml::YamlValue original_;
  bool is_complete_ = true;
};

/// Returns the text with every occurrence of `old` replaced by `fresh`.
std::string replaced(std::string text, std::string_view old, std::string_view fresh);

}  // namespace planner::recipes
