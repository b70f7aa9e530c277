#pragma once
// Changes the stack file of a recipe line by line, so that its comments and anchors stay. The file is our own: a key
// that it lacks is a mistake of ours, and fails an assert.
#include <cstddef>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/yaml/yaml_value.hpp"

namespace planner::recipes {

class RecipeLines {
 public:
  /// The keys from the top of the file to a mapping or a list in block style.
  using Path = std::vector<std::string>;

  explicit RecipeLines(std::string_view text);

  std::string text() const;

  /// The value that the recipe had before any change.
  const yaml::YamlValue& own_value(const Path& path) const;

  /// Replaces the entry with this key, or adds it to the end of the mapping. The mapping is added if it is missing.
  void set(const Path& mapping, const std::string& key, const yaml::YamlValue& value);
  /// Replaces the entry with this key by these lines of YAML.
  void set_lines(const Path& mapping, std::string_view key, std::string_view entry);
  /// Does nothing if the mapping lacks the key.
  void remove(const Path& mapping, std::string_view key);
  /// Gives an entry another key.
  void rename(const Path& mapping, std::string_view key, const std::string& to);

  /// Adds an item to the end of the list with this key. The list is added if it is missing.
  void append(const Path& mapping, const std::string& key, const yaml::YamlValue& item);
  /// Replaces the items that stand between the first two comments of the list.
  void set_first_group(const Path& list, const std::vector<std::string>& items);
  /// Replaces the items that have `part` in them, which are neighbours.
  void replace_items(const Path& list, std::string_view part, const std::vector<std::string>& items);

  /// In every line.
  void replace(std::string_view old, std::string_view fresh);
  void remove_lines(const std::function<bool(std::string_view line)>& unwanted);

 private:
  /// The lines below a key.
  struct Block {
    std::size_t begin = 0, end = 0;
    std::size_t indent = 0;
  };

  Block block_of(const Path& path) const;
  /// As block_of, but adds the keys that are missing.
  Block opened_block(const Path& path);
  /// The line of the key; Block::end if there is none.
  std::size_t line_of(const Block& block, std::string_view key) const;
  std::size_t end_of_entry(std::size_t line) const;
  void put(std::size_t from, std::size_t to, std::size_t indent, std::string_view text);

  std::vector<std::string> lines_;
  yaml::YamlValue original_;
};

/// Replaces each `old` in the text.
std::string replaced(std::string text, std::string_view old, std::string_view fresh);

}  // namespace planner::recipes
