#pragma once
// Changes a list in the text of a YAML, JSON or TOML file item by item, so that the other items keep their layout and
// comments. All positions are byte offsets into the text. A TextEdit replaces one range of bytes with new text.
#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/text/text_edit.hpp"

namespace planner::text {

/// Describes how an old list becomes a new one. The values are indices into the new list.
struct ItemPairs {
  /// Element i is the new item that takes the place of old item i, or nullopt if that item is removed.
  std::vector<std::optional<std::size_t>> successor;
  /// Element i lists the new items to insert before old item i. One more element lists those to append.
  std::vector<std::vector<std::size_t>> added;
};

/// Compares two lists whose items are given by their hashes. Equal items are paired first, and the items between them
/// are paired by position.
ItemPairs pair_items(std::span<const std::size_t> before, std::span<const std::size_t> after);

/// Locates an existing item of a BracketList.
struct BracketItem {
  std::size_t begin = 0, end = 0;  // The range excludes the item's comma.
  bool removed = false;            // The edit is to remove the item.
};

/// Describes a comma-separated list in [] or {}, together with the changes to make in it.
struct BracketList {
  /// The range covers the text between the brackets.
  std::size_t begin = 0, end = 0;
  std::vector<BracketItem> items = {};
  /// Element i has the texts to insert before item i. One more element has those to append.
  std::vector<std::vector<std::string>> added = {};
  /// If true, each new item gets a line of its own, also beside items that share a line. Some item must begin a line.
  bool own_lines = false;
};

/// Appends to `edits` the edits that remove and add items. The edits follow the list's style of line breaks and of a
/// trailing comma. A comment after a removed item stays. Any edits inside the items must already be in `edits`.
void edit_in_brackets(std::string_view text, const BracketList& list, std::vector<TextEdit>& edits);

}  // namespace planner::text
