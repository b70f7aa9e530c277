#pragma once
// Replaces, removes and adds values in the text of a YAML file, and keeps the comments around them. A Slot gives the
// position of one value in that text: a mapping entry, a list item, or the root. A YamlSource holds the file's text and
// finds its slots. A YamlValue is a parsed scalar, list or mapping, and a YamlField is a key with its value.
#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "planner/base/text/text_edit.hpp"
#include "planner/base/yaml/yaml_source.hpp"
#include "planner/base/yaml/yaml_style.hpp"

namespace planner::yaml {

/// Describes an existing entry of a mapping or item of a list, and says whether to remove it.
struct Member {
  Slot slot;
  bool removed = false;
  bool with_comments = false;     // If the removed member spans several lines, the comments in them are removed too.
  std::string_view comment = {};  // This comment takes the place of the removed member.
};

/// Collects edits, which result() applies. The source text must come from text::framed(), which puts a line break
/// before the first line. The values inside a mapping or list must be edited before the mapping or list itself.
class SlotEdits {
 public:
  explicit SlotEdits(const YamlSource& source) : source_(source), style_(source), text_(source.text()) {}

  /// Replaces the value in the slot, and keeps its anchor. If the slot has no anchor, `anchor` can give it one.
  void replace(const Slot& slot, const YamlValue& value, std::string_view anchor = {});
  /// Turns `key: *alias` into a mapping with `<<: *alias` and the `added` entries.
  void extend_alias(const Slot& slot, std::span<const YamlField* const> added);

  /// Puts YAML text in place of a key or a scalar, with its anchor and tag.
  void rewrite(const YamlNode& scalar, std::string written) { put(scalar.at, scalar.end, std::move(written)); }
  /// Removes the comment that begins at this offset, and its line if nothing else is there.
  void remove_comment(std::size_t at);

  /// Removes the entries that are marked as removed, and appends `added`. `entries` must list all entries of `map`.
  void change_entries(const Slot& map, std::span<const Member> entries, std::span<const YamlField* const> added);
  /// Does the same for a list. `added[i]` goes before item i, and the last element of `added` goes at the end.
  void change_items(const Slot& list, std::span<const Member> items,
                    const std::vector<std::vector<const YamlValue*>>& added);

  /// Puts YAML texts in place of `count` members from the index `first` on, and of the comments in their lines. A text
  /// has no indentation, and an item no dash.
  void splice(const Slot& collection, std::size_t first, std::size_t count, std::span<const std::string> written);

  /// Returns whether some edits change the same text. Then there is no result.
  bool overlap() const { return text::overlap(edits_); }
  std::string result() const { return text::apply_edits(text_, edits_); }
  /// Returns the comments of the source, except those that were deliberately removed with a member.
  std::vector<std::string_view> kept_comments() const;

 private:
  void put(std::size_t begin, std::size_t end, std::string text);
  void insert(std::size_t at, std::string text) { put(at, at, std::move(text)); }
  std::string comment_lines(std::size_t begin, std::size_t end, std::size_t indent) const;
  void drop_comments(std::size_t begin, std::size_t end);
  void replace_in_brackets(const Slot& slot, const std::string& value);
  void remove_lines(const Member& member, const Member* next);
  void write_empty(const Slot& collection);
  std::size_t end_of_block(const Slot& collection) const;
  void remove_members(const Slot& collection, std::span<const Member> members, bool gains);
  void change_in_brackets(const Slot& collection, std::span<const Member> members,
                          std::vector<std::vector<std::string>> added);

  const YamlSource& source_;
  YamlStyle style_;
  std::string_view text_;
  std::vector<text::TextEdit> edits_;
  std::vector<const text::Comment*> dropped_;
};

}  // namespace planner::yaml
