#include "planner/base/toml_text/key_edits.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <utility>

#include "planner/base/text/list_edit.hpp"
#include "planner/base/text/text_lines.hpp"
#include "planner/base/text/text_position.hpp"
#include "planner/base/toml_text/notation.hpp"
#include "planner/base/toml_text/print_toml.hpp"
#include "planner/base/toml_text/toml_parser.hpp"

namespace planner::toml_text {
namespace {

constexpr int kWidestNewList = 72;

std::string dotted_key(std::span<const std::string> path) {
  std::string key;
  for (const std::string& name : path) key += (key.empty() ? "" : ".") + toml_key(name).text();
  return key;
}

/// Hashes a value. A string has the same hash in any kind of quotes.
std::size_t hash_of_value(std::string_view value) {
  const std::optional<toml::table> parsed = parse_toml("value = " + std::string(value));
  const toml::value<std::string>* string = parsed ? parsed->get_as<std::string>("value") : nullptr;
  return std::hash<std::string>()(string ? '"' + string->get() : std::string(value));
}

/// Returns the `key = value` texts of an inline table.
std::vector<std::string> keys_in(std::string_view table) {
  const std::string toml = "value = " + std::string(table);
  std::vector<std::string> keys;
  for (const Entry& entry : entries_of(toml))
    if (entry.form == Entry::Form::in_braces && entry.path.size() == entry.parts.size() + 1)
      keys.push_back(toml.substr(entry.start, entry.value.end - entry.start));
  return keys;
}

class KeyEditor {
 public:
  explicit KeyEditor(std::string_view toml);

  void change(const KeyChange& change);
  std::string finish();

 private:
  /// Says where the keys of a table are written.
  struct TableLocation {
    const Entry* container = nullptr;  // The container is a header or an inline table, or null at the top of the file.
    const Entry* last = nullptr;       // This key is the container's last one that belongs to the table.
  };
  /// Collects the changes to the members of an inline table or a list.
  struct Braces {
    std::set<const Entry*> removed;
    /// New keys go before the member with the given index.
    std::map<std::size_t, std::vector<std::string>> added;
  };

  std::string_view value_of(const Entry& entry) const {
    return text_.substr(entry.value.begin, entry.value.end - entry.value.begin);
  }
  bool is_zone(const Entry& entry) const { return entry.form == Entry::Form::line && value_of(entry).front() == ']'; }
  bool is_table(const Entry& entry) const { return is_zone(entry) || value_of(entry).front() == '{'; }
  const Entry* container_of(const Entry& entry) const {
    return containers_[static_cast<std::size_t>(&entry - entries_.data())];
  }
  void put(std::size_t begin, std::size_t end, std::string text) {
    edits_.push_back({begin, end - begin, std::move(text)});
  }

  void note_table_locations(const Entry& entry, const Entry* container);
  std::string list_text(const std::vector<std::string>& items, std::string_view before, bool may_wrap) const;
  std::string key_text(const KeyChange& change, std::size_t depth, std::string_view indent, bool may_wrap) const;
  std::string new_line_like(const Entry& entry) const {
    return line_break_ + std::string(text::indentation_at(text_, entry.start));
  }
  const Entry* first_within(const Path& path) const;
  void set_value(const Entry& entry, const std::string& value);
  void replace(const Entry& entry, const KeyChange& change);
  void append_tables(const KeyChange& change);
  void add_in_braces(const Entry& table, const Entry* above, const Entry* below, std::string key);
  void fill_braces(const Entry& table, const std::vector<std::string>& keys);
  void change_items(const Entry& list, const KeyChange& change);
  void add(const KeyChange& change);
  void remove(const Path& path);
  void remove_lines(const Entry& entry);
  void edit_braces(const Entry& table, const Braces& braces);

  std::string_view text_;
  std::string line_break_;
  std::vector<Entry> entries_;
  std::vector<const Entry*> containers_;  // Element i contains entry i.
  /// Maps headers, inline tables and lists to their entries.
  std::map<const Entry*, std::vector<const Entry*>> members_;
  std::multimap<Path, const Entry*> by_path_;
  std::map<Path, TableLocation> table_locations_;

  std::vector<text::TextEdit> edits_;
  std::map<const Entry*, Braces, std::greater<>> braces_;  // Inner tables come first.
  std::map<Path, std::size_t> new_table_positions_;
  std::vector<std::string> new_tables_;
  bool needs_last_line_break_ = false;
};

KeyEditor::KeyEditor(std::string_view toml)
    : text_(toml),
      line_break_(text::line_break_of(toml)),
      entries_(entries_of(toml)),
      table_locations_{{Path(), TableLocation()}} {
  const Entry* header = nullptr;
  std::vector<const Entry*> open;
  for (const Entry& entry : entries_) {
    while (!open.empty() && open.back()->value.end <= entry.start) open.pop_back();
    const bool is_header = entry.form == Entry::Form::header;
    const Entry* container = is_header ? nullptr : open.empty() ? header : open.back();
    containers_.push_back(container);
    by_path_.emplace(entry.path, &entry);
    if (is_header) {
      header = &entry;
      table_locations_[entry.path] = {&entry};
      continue;
    }
    members_[container].push_back(&entry);
    open.push_back(&entry);
    note_table_locations(entry, container);
  }
}

/// A dotted key belongs to several tables.
void KeyEditor::note_table_locations(const Entry& entry, const Entry* container) {
  Path table = entry.path;
  if (is_table(entry)) table_locations_[table] = {&entry};
  for (std::size_t i = 0; i < entry.parts.size(); ++i) {
    table.pop_back();
    table_locations_[table] = {container, &entry};
  }
}

/// `before` is what the line has before the list.
std::string KeyEditor::list_text(const std::vector<std::string>& items, std::string_view before, bool may_wrap) const {
  std::string list = fmt::format("[{}]", fmt::join(items, ", "));
  if (!may_wrap || items.empty() || text::code_points(before) + text::code_points(list) <= kWidestNewList) return list;
  const std::string new_line = line_break_ + std::string(text::indentation_at(before, 0));
  list = "[";
  for (const std::string& item : items) list += fmt::format("{}  {},", new_line, item);
  return list + new_line + "]";
}

/// Formats `key = value` without the first `depth` keys of the path, which the enclosing table supplies.
std::string KeyEditor::key_text(const KeyChange& change, std::size_t depth, std::string_view indent,
                                bool may_wrap) const {
  const std::string key = fmt::format("{}{} = ", indent, dotted_key(std::span(change.path).subspan(depth)));
  return key + (change.kind == KeyChange::Kind::set ? change.values.front() : list_text(change.values, key, may_wrap));
}

void KeyEditor::change(const KeyChange& change) {
  const auto found = by_path_.find(change.path);
  if (change.kind != KeyChange::Kind::remove && found != by_path_.end() && found->second->form != Entry::Form::header &&
      !is_zone(*found->second))
    return replace(*found->second, change);
  const auto is_inline_table = [](const std::string& value) { return value.starts_with('{'); };
  if (change.kind == KeyChange::Kind::append && !change.values.empty() &&
      std::ranges::all_of(change.values, is_inline_table))
    return append_tables(change);
  remove(change.path);
  if (change.kind != KeyChange::Kind::remove) add(change);
}

/// The comments inside the old value move above it, unless the new value has them.
void KeyEditor::set_value(const Entry& entry, const std::string& value) {
  const std::string old = "value = " + std::string(value_of(entry));
  for (const text::Comment& comment : rewrite_notation(old, "").comments)
    if (value.find(comment.text) == std::string::npos)
      put(entry.start, entry.start, std::string(comment.text) + new_line_like(entry));
  put(entry.value.begin, entry.value.end, value);
}

void KeyEditor::replace(const Entry& entry, const KeyChange& change) {
  if (change.kind == KeyChange::Kind::set) {
    const std::string comma = "," + (text::starts_line(text_, entry.start) ? new_line_like(entry) : " ");
    return set_value(entry, fmt::format("{}", fmt::join(change.values, comma)));
  }
  const std::string_view old = value_of(entry);
  const bool is_list = old.front() == '[';
  if (is_list && (members_.contains(&entry) || old.find('#') != std::string_view::npos))
    return change_items(entry, change);
  std::vector<std::string> items = change.values;
  if (change.kind == KeyChange::Kind::append && !is_list) items.emplace(items.begin(), old);
  const bool may_wrap = entry.form == Entry::Form::line;
  const std::size_t line = may_wrap ? text::line_begin(text_, entry.start) : entry.start;
  set_value(entry, list_text(items, text_.substr(line, entry.value.begin - line), may_wrap));
}

void KeyEditor::change_items(const Entry& list, const KeyChange& change) {
  const std::vector<const Entry*>& items = members_[&list];
  text::BracketList brackets{.begin = list.value.begin + 1, .end = list.value.end - 1};
  for (const Entry* item : items) brackets.items.push_back({item->start, item->value.end});
  brackets.added.resize(items.size() + 1);
  if (change.kind == KeyChange::Kind::append) {
    brackets.added.back() = change.values;
    return text::edit_in_brackets(text_, brackets, edits_);
  }
  std::vector<std::size_t> before, after;
  for (const Entry* item : items) before.push_back(hash_of_value(value_of(*item)));
  for (const std::string& value : change.values) after.push_back(hash_of_value(value));
  const text::ItemPairs pairs = text::pair_items(before, after);
  for (std::size_t i = 0; i < items.size(); ++i) {
    const std::optional<std::size_t> successor = pairs.successor[i];
    brackets.items[i].removed = !successor;
    if (successor && before[i] != after[*successor])
      put(items[i]->value.begin, items[i]->value.end, change.values[*successor]);
  }
  for (std::size_t i = 0; i < pairs.added.size(); ++i)
    for (const std::size_t item : pairs.added[i]) brackets.added[i].push_back(change.values[item]);
  text::edit_in_brackets(text_, brackets, edits_);
}

/// A single table with a header becomes the first item.
void KeyEditor::append_tables(const KeyChange& change) {
  if (const auto single = by_path_.find(change.path); single != by_path_.end())
    put(single->second->start, single->second->value.end, fmt::format("[{}]", value_of(*single->second)));
  for (const std::string& table : change.values) {
    new_tables_.push_back(fmt::format("{}[[{}]]", line_break_, dotted_key(change.path)));
    for (const std::string& key : keys_in(table)) new_tables_.back() += line_break_ + key;
  }
  needs_last_line_break_ = true;
}

/// Returns the first entry of the text that has this path or leads through it, or null.
const Entry* KeyEditor::first_within(const Path& path) const {
  const auto found = std::ranges::find_if(entries_, [&](const Entry& entry) { return is_within(entry.path, path); });
  return found == entries_.end() ? nullptr : &*found;
}

void KeyEditor::add_in_braces(const Entry& table, const Entry* above, const Entry* below, std::string key) {
  const std::vector<const Entry*>& keys = members_[&table];
  const auto next = below ? std::ranges::find(keys, below) : std::ranges::upper_bound(keys, above);
  braces_[&table].added[static_cast<std::size_t>(next - keys.begin())].push_back(std::move(key));
}

void KeyEditor::add(const KeyChange& change) {
  const Path table(change.path.begin(), change.path.end() - 1);
  Path known = table, next = table;
  while (!table_locations_.contains(known)) known.pop_back();
  next.push_back(change.before);
  const Entry* below = change.before.empty() ? nullptr : first_within(next);
  const bool is_above_key = below != nullptr && below->form != Entry::Form::header;
  const Entry* container = is_above_key ? container_of(*below) : table_locations_[known].container;
  const Entry* last = table_locations_[known].last;
  const std::size_t depth = container ? container->path.size() : 0;
  if (container != nullptr && container->form != Entry::Form::header) {
    add_in_braces(*container, last, below, key_text(change, depth, "", false));
  } else if (is_above_key) {
    put(below->start, below->start, key_text(change, depth, "", true) + new_line_like(*below));
  } else if (below != nullptr && known != table) {
    const std::string key = key_text(change, table.size(), "", true);
    put(below->start, below->start, fmt::format("[{0}]{1}{2}{1}{1}", dotted_key(table), line_break_, key));
  } else if (known.size() == depth && known != table) {
    const auto [position, is_new] = new_table_positions_.emplace(table, new_tables_.size());
    if (is_new) new_tables_.push_back(fmt::format("{}[{}]", line_break_, dotted_key(table)));
    new_tables_[position->second] += line_break_ + key_text(change, table.size(), "", true);
  } else {
    const Entry* above = last ? last : container;
    const std::size_t at = above ? text::end_of_line(text_, above->value.end) : 0;
    put(at, at, line_break_ + key_text(change, depth, above ? text::indentation_at(text_, above->start) : "", true));
  }
}

void KeyEditor::remove(const Path& path) {
  const auto is_inside = [&](const Entry* entry) { return entry && is_within(entry->path, path); };
  for (auto each = by_path_.lower_bound(path); each != by_path_.end() && is_inside(each->second); ++each) {
    const Entry& entry = *each->second;
    if (is_inside(container_of(entry))) continue;  // The entry is removed with its container.
    if (entry.form == Entry::Form::in_braces || entry.form == Entry::Form::item)
      braces_[container_of(entry)].removed.insert(&entry);
    else
      remove_lines(entry);
  }
}

/// A header takes its keys along, and the blank line above it. The comment after a key stays.
void KeyEditor::remove_lines(const Entry& entry) {
  std::size_t begin = text::end_of_line_above(text_, entry.start);
  if (entry.form == Entry::Form::header) {
    const std::vector<const Entry*>& keys = members_[&entry];
    const std::size_t end = text::end_of_line(text_, (keys.empty() ? &entry : keys.back())->value.end);
    const bool blank_below = text::is_end_of_line(text_, text::after_blanks(text_, text::next_line(text_, end)));
    if (blank_below && text::starts_line(text_, begin)) begin = text::end_of_line_above(text_, begin);
    return put(begin, end, "");
  }
  const std::size_t next = text::after_blanks(text_, entry.value.end);
  put(text::has_at(text_, next, '#') ? entry.start : begin, next, "");
}

/// Writes the first keys of an inline table.
void KeyEditor::fill_braces(const Entry& table, const std::vector<std::string>& keys) {
  if (value_of(table).find('\n') == std::string_view::npos)
    return put(table.value.begin, table.value.end, fmt::format("{{ {} }}", fmt::join(keys, ", ")));
  const std::size_t at = text::end_of_line_above(text_, table.value.end - 1);
  for (const std::string& key : keys) put(at, at, fmt::format("{}  {},", new_line_like(table), key));
}

void KeyEditor::edit_braces(const Entry& table, const Braces& braces) {
  const std::vector<const Entry*>& keys = members_[&table];
  if (keys.empty()) return fill_braces(table, braces.added.at(0));
  if (is_zone(table) && braces.added.empty() && braces.removed.size() == keys.size())
    return put(table.start, table.value.end, toml_key(table.path.back()).text() + " = {}");
  text::BracketList list{.begin = table.value.begin + 1, .end = table.value.end - (is_zone(table) ? 0 : 1)};
  const auto starts_line = [&](const Entry* key) { return text::starts_line(text_, key->start); };
  list.own_lines = std::ranges::any_of(keys, starts_line);
  for (const Entry* key : keys) list.items.push_back({key->start, key->value.end, braces.removed.contains(key)});
  list.added.resize(keys.size() + 1);
  for (const auto& [index, added] : braces.added) list.added[index] = added;
  text::edit_in_brackets(text_, list, edits_);
}

std::string KeyEditor::finish() {
  for (const auto& [table, braces] : braces_) edit_braces(*table, braces);
  std::string result = text::apply_edits(text_, std::move(edits_));
  const std::size_t end = text::end_of_line(result, result.find_last_not_of(" \t\r\n") + 1);
  std::string tables;
  for (const std::string& table : new_tables_) tables += (end == 0 && tables.empty() ? "" : line_break_) + table;
  if (needs_last_line_break_ && end == result.size()) tables += line_break_;
  return result.insert(end, tables);
}

}  // namespace

std::string edit_keys(std::string_view toml, std::span<const KeyChange> changes) {
  KeyEditor editor(toml);
  for (const KeyChange& change : changes) editor.change(change);
  return editor.finish();
}

}  // namespace planner::toml_text
