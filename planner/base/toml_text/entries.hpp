#pragma once
// Locates each header, key and list item in the text of a TOML file, so that one can be edited and the rest kept. It
// also accepts one-line zones, swarmplan's shorthand for an inline table: `[az-1] managers = 1, workers = 10`. All
// positions are byte offsets.
#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/toml_text/token_scan.hpp"

namespace planner::toml_text {

/// Lists the keys that lead from the root table to a value. The items of a list have the keys "#0", "#1" and so on.
using Path = std::vector<std::string>;

inline std::string item_key(std::size_t index) { return "#" + std::to_string(index); }

/// Returns whether `path` is `outer` or leads through it.
inline bool is_within(const Path& path, const Path& outer) {
  return std::ranges::mismatch(outer, path).in1 == outer.end();
}

struct Entry {
  /// `header` is a [header], `line` is a `key = value` line, `in_braces` is a key in an inline table or a one-line
  /// zone, and `item` is an item of a list. A [[header]] has the path of the item that it begins.
  enum class Form { header, line, in_braces, item };
  Form form = Form::line;
  Path path;
  /// The header, key or item begins here.
  std::size_t start = 0;
  /// Each part of the dotted key begins at one of these offsets. For `b.c = 1` under [a], `path` is {"a", "b", "c"},
  /// and the offsets are those of b and c.
  std::vector<std::size_t> parts;
  /// The range covers the value or, for a header, the header itself.
  ByteRange value;
};

/// Returns the entries in the order in which they begin. The text must have no syntax errors.
std::vector<Entry> entries_of(std::string_view text);

}  // namespace planner::toml_text
