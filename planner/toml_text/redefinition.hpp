#pragma once
// Finds duplicates that TOML forbids: a header or key that exists already, or an addition to a closed table or list.
#include <cstddef>
#include <optional>
#include <string_view>
#include <vector>

#include "planner/text/mistake.hpp"
#include "planner/toml_text/key_tree.hpp"

namespace planner::toml_text {

/// One part of a dotted key.
struct KeyPart {
  std::size_t at = 0;  // including quotes
  std::size_t end = 0;
  std::string_view name;  // without quotes and escapes
};

/// The text, and the names declared in it so far.
struct Declarations {
  std::string_view text;
  const std::vector<int>* zone_lines;  // lines of one-line zones: the user wrote no braces there
  KeyTree tree;
};

/// The result for a header or key: the index of the table or key, and the mistake. After a mistake the index is that of
/// a separate new table, so that reading can continue.
struct KeyPlace {
  int index = 0;
  std::optional<text::Mistake> mistake;
};

/// [us.west] or, with `entries`, [[links]].
KeyPlace declare_header(Declarations& declared, const std::vector<KeyPart>& path, bool entries);

/// A key in `table`. Its value follows (until then Declared::value). Without `worded` a mistake has no words and no
/// position: to find the line of the first declaration takes a pass over the text.
KeyPlace declare_key(Declarations& declared, int table, const std::vector<KeyPart>& path, bool worded);

}  // namespace planner::toml_text
