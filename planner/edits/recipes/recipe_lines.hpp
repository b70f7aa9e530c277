#pragma once
// Edits the YAML of a recipe, one of the tested stack files that are built into swarmplan. The edits work line by line,
// so that comments and anchors survive. The file is not user input, so a missing key that an edit relies on is a bug
// and fails an assert.
#include <cstddef>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/yaml/yaml_value.hpp"

namespace planner::recipes {

class RecipeLines {
 public:
  /// A path lists the keys from the top of the file down to a value. Edits need mappings and lists in block style.
  using Path = std::vector<std::string>;

  explicit RecipeLines(std::string_view text);

  std::string text() const;

  /// Returns the value that the file had at `path` before any edit.
  const yaml::YamlValue& original_value(const Path& path) const;

  /// Replaces the entry with this key, or adds it to the end of the mapping. The mapping is added if it is missing.
  void set(const Path& mapping, const std::string& key, const yaml::YamlValue& value);
  /// Works like set(), but `entry` is ready-made YAML text that includes the key.
  void set_lines(const Path& mapping, std::string_view key, std::string_view entry);
  /// Removes the entry with this key, if the mapping has one.
  void remove(const Path& mapping, std::string_view key);
  /// Gives an entry another key.
  void rename(const Path& mapping, std::string_view key, const std::string& to);

  /// Adds an item to the end of the list with this key. The list is added if it is missing.
  void append(const Path& mapping, const std::string& key, const yaml::YamlValue& item);
  /// Replaces the items between the first two comment lines of the list, which must begin with a comment. In Traefik's
  /// `command`, these are the items under "# Your own flags".
  void set_first_group(const Path& list, const std::vector<std::string>& items);
  /// Replaces the consecutive items that contain the substring `part` with `items`.
  void replace_items(const Path& list, std::string_view part, const std::vector<std::string>& items);

  /// Replaces every occurrence of `old` in the file with `fresh`.
  void replace(std::string_view old, std::string_view fresh);
  /// Removes every line of the file for which `unwanted` returns true.
  void remove_lines(const std::function<bool(std::string_view line)>& unwanted);

 private:
  /// A block is the range of lines [begin, end) nested under a key. Its entries are indented by `indent` spaces.
  struct Block {
    std::size_t begin = 0, end = 0;
    std::size_t indent = 0;
  };

  Block block_of(const Path& path) const;
  /// Works like block_of, but adds the keys that are missing.
  Block opened_block(const Path& path);
  /// Returns the index of the line with the key, or `block.end` if there is none.
  std::size_t line_of(const Block& block, std::string_view key) const;
  /// Returns the index after the last line of the entry that begins at `line`.
  std::size_t end_of_entry(std::size_t line) const;
  /// Replaces the lines [from, to) with `text`, indented by `indent` spaces.
  void put(std::size_t from, std::size_t to, std::size_t indent, std::string_view text);

  std::vector<std::string> lines_;
  yaml::YamlValue original_;
};

/// Returns the text with every occurrence of `old` replaced by `fresh`.
std::string replaced(std::string text, std::string_view old, std::string_view fresh);

}  // namespace planner::recipes
