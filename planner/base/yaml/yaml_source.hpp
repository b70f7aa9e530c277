#pragma once
// Indexes where the values, aliases and comments of a YAML file are written, so that the file can be edited in place
// without scanning it for each lookup. All positions are byte offsets. A collection is a mapping or a list. A YamlNode
// is one parsed scalar or collection, with its offsets and the indices of its children.
#include <cstddef>
#include <map>
#include <span>
#include <string_view>
#include <unordered_map>
#include <unordered_set>
#include <utility>
#include <vector>

#include "planner/base/text/allowances.hpp"
#include "planner/base/text/text_position.hpp"
#include "planner/base/yaml/yaml_nodes.hpp"

namespace planner::yaml {

/// Locates one value in the text: a mapping entry `key: &anchor content`, a list item `- content`, or the root.
struct Slot {
  enum class Role { root, entry, item };

  Role role = Role::root;
  /// The index refers to YamlSource::nodes(). An alias has the node of its anchor.
  std::size_t node = 0;
  bool is_alias = false;
  /// The enclosing collection is in flow style, with [] or {}.
  bool in_brackets = false;
  /// The key has no colon, as in {a, b}.
  bool lacks_colon = false;
  /// The key or dash begins here.
  std::size_t begin = 0;
  /// The text that leads up to the value (the key and colon or the dash, and any anchor and tag) ends here. In `key:
  /// &anchor content`, that is after `&anchor`.
  std::size_t lead = 0;
  /// The value itself runs from here to `end`. Both equal `lead` if no value is written.
  std::size_t content = 0;
  std::size_t end = 0;
  /// This many columns precede `begin`. The number is 0 in flow style.
  std::size_t indent = 0;
};

class YamlSource {
 public:
  /// The text must outlive this object.
  explicit YamlSource(std::string_view yaml);

  /// Returns false if the text is not YAML within the limits of read_yaml. No other function may then be called.
  bool is_valid() const { return is_valid_; }

  std::string_view text() const { return index_.text; }
  /// Returns the text from `begin` up to, but not including, `end`.
  std::string_view part(std::size_t begin, std::size_t end) const { return text().substr(begin, end - begin); }
  const std::vector<YamlNode>& nodes() const { return nodes_; }
  /// Returns the key of the mapping's entry with this index.
  const YamlNode& key_of(const Slot& map, std::size_t entry) const;
  /// Returns whether some alias refers to the node.
  bool has_aliases(std::size_t node) const { return aliased_.contains(node); }

  Slot root() const;
  /// Returns the entries or items of a collection, which must not be an alias.
  std::vector<Slot> slots_in(const Slot& collection) const;

  /// Returns the offset of a position that read_yaml gave.
  std::size_t offset_of(text::SourceRange where) const { return text::offset_of(index_, where.line, where.column); }
  /// Returns the innermost node that begins at such a position, or null if there is none.
  const YamlNode* node_at(text::SourceRange where) const;

  /// Returns the source text of the scalar or key that read_yaml found at this position, with its tag but without its
  /// anchor. The result is empty if there is none, or if it has several lines.
  std::string_view written_at(text::SourceRange where) const;

  /// Returns the comments that begin between two offsets.
  std::span<const text::Comment> comments_in(std::size_t begin, std::size_t end) const;

  /// Returns the end of the last line of an entry or item in block style. Comments right below it count as its lines if
  /// they are indented further.
  std::size_t end_of_lines(const Slot& slot) const;

  /// Returns whether the slot ends in a block scalar (| or >) that ends the file without a line break. Appending a line
  /// would then add a line break to the scalar's value.
  bool ends_in_open_text(const Slot& slot) const;

 private:
  const YamlAlias* alias_at(std::size_t parent, std::size_t position) const;
  Slot slot_of(std::size_t parent, std::size_t position, std::size_t previous_end) const;
  void find_content(Slot& slot) const;

  text::TextIndex index_;
  bool is_valid_ = false;
  std::vector<YamlNode> nodes_;
  std::vector<text::Comment> comments_;
  /// The key is the parent node and the alias's index among its children.
  std::map<std::pair<std::size_t, std::size_t>, YamlAlias> aliases_;
  std::unordered_set<std::size_t> aliased_;
  /// Maps the end of each block scalar to its header, such as "|+".
  std::unordered_map<std::size_t, std::string_view> block_headers_;
};

}  // namespace planner::yaml
