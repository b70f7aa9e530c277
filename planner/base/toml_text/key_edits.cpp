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
  /// Collects the changes to the keys of an inline table.
  struct Braces {
    std::set<const Entry*> removed;
    /// New keys follow the given key, which is null in an empty table.
    std::map<const Entry*, std::vector<std::string>> added;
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
  void replace(const Entry& entry, const KeyChange& change);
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
      if (!value_of(entry).starts_with("[[")) table_locations_[entry.path] = {&entry};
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
  remove(change.path);
  if (change.kind != KeyChange::Kind::remove) add(change);
}

void KeyEditor::replace(const Entry& entry, const KeyChange& change) {
  if (change.kind == KeyChange::Kind::set) return put(entry.value.begin, entry.value.end, change.values.front());
  const std::string_view old = value_of(entry);
  const bool is_list = old.front() == '[';
  if (is_list && (members_.contains(&entry) || old.find('#') != std::string_view::npos))
    return change_items(entry, change);
  std::vector<std::string> items = change.values;
  if (change.kind == KeyChange::Kind::append && !is_list) items.emplace(items.begin(), old);
  const bool may_wrap = entry.form == Entry::Form::line;
  const std::size_t line = may_wrap ? text::line_begin(text_, entry.start) : entry.start;
  put(entry.value.begin, entry.value.end, list_text(items, text_.substr(line, entry.value.begin - line), may_wrap));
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

void KeyEditor::add(const KeyChange& change) {
  const Path table(change.path.begin(), change.path.end() - 1);
  Path known = table;
  while (!table_locations_.contains(known)) known.pop_back();
  const TableLocation& table_location = table_locations_[known];
  const std::size_t depth = table_location.container ? table_location.container->path.size() : 0;
  if (table_location.container != nullptr && table_location.container->form != Entry::Form::header) {
    braces_[table_location.container].added[table_location.last].push_back(key_text(change, depth, "", false));
  } else if (known.size() == depth && known != table) {
    const auto [position, is_new] = new_table_positions_.emplace(table, new_tables_.size());
    if (is_new) new_tables_.push_back(fmt::format("{}[{}]", line_break_, dotted_key(table)));
    new_tables_[position->second] += line_break_ + key_text(change, table.size(), "", true);
  } else {
    const Entry* above = table_location.last ? table_location.last : table_location.container;
    const std::size_t at = above ? text::end_of_line(text_, above->value.end) : 0;
    put(at, at, line_break_ + key_text(change, depth, above ? text::indentation_at(text_, above->start) : "", true));
  }
}

void KeyEditor::remove(const Path& path) {
  const auto is_inside = [&](const Entry* entry) {
    return entry && entry->path.size() >= path.size() && std::equal(path.begin(), path.end(), entry->path.begin());
  };
  for (auto each = by_path_.lower_bound(path); each != by_path_.end() && is_inside(each->second); ++each) {
    const Entry& entry = *each->second;
    if (is_inside(container_of(entry))) continue;  // The entry is removed with its container.
    if (entry.form == Entry::Form::in_braces)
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

void KeyEditor::edit_braces(const Entry& table, const Braces& braces) {
  const std::vector<const Entry*>& keys = members_[&table];
  if (keys.empty())
    return put(table.value.begin, table.value.end, fmt::format("{{ {} }}", fmt::join(braces.added.at(nullptr), ", ")));
  if (is_zone(table) && braces.added.empty() && braces.removed.size() == keys.size())
    return put(table.start, table.value.end, toml_key(table.path.back()).text() + " = {}");
  text::BracketList list{.begin = table.value.begin + 1, .end = table.value.end - (is_zone(table) ? 0 : 1)};
  list.added.resize(keys.size() + 1);
  for (const Entry* key : keys) {
    list.items.push_back({key->start, key->value.end, braces.removed.contains(key)});
    if (const auto added = braces.added.find(key); added != braces.added.end())
      list.added[list.items.size()] = added->second;
  }
  text::edit_in_brackets(text_, list, edits_);
}

std::string KeyEditor::finish() {
  for (const auto& [table, braces] : braces_) edit_braces(*table, braces);
  std::string result = text::apply_edits(text_, std::move(edits_));
  const std::size_t end = text::end_of_line(result, result.find_last_not_of(" \t\r\n") + 1);
  std::string tables;
  for (const std::string& table : new_tables_) tables += (end == 0 && tables.empty() ? "" : line_break_) + table;
  return result.insert(end, tables);
}

}  // namespace

std::string edit_keys(std::string_view toml, std::span<const KeyChange> changes) {
  KeyEditor editor(toml);
  for (const KeyChange& change : changes) editor.change(change);
  return editor.finish();
}

}  // namespace planner::toml_text
