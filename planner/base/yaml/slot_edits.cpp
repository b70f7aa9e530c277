#include "planner/base/yaml/slot_edits.hpp"

#include <algorithm>
#include <unordered_set>
#include <utility>

#include "planner/base/text/list_edit.hpp"
#include "planner/base/text/text_lines.hpp"
#include "planner/base/yaml/print_yaml.hpp"

namespace planner::yaml {

void SlotEdits::put(std::size_t begin, std::size_t end, std::string text) {
  if (begin < end || !text.empty()) edits_.push_back({begin, end - begin, std::move(text)});
}

std::string SlotEdits::comment_lines(std::size_t begin, std::size_t end, std::size_t indent) const {
  std::string lines;
  for (const text::Comment& comment : source_.comments_in(begin, end))
    lines += style_.new_line(indent).append(comment.text);
  return lines;
}

void SlotEdits::drop_comments(std::size_t begin, std::size_t end) {
  for (const text::Comment& comment : source_.comments_in(begin, end)) dropped_.push_back(&comment);
}

std::vector<std::string_view> SlotEdits::kept_comments() const {
  const std::unordered_set<const text::Comment*> dropped(dropped_.begin(), dropped_.end());
  std::vector<std::string_view> kept;
  for (const text::Comment& comment : source_.comments_in(0, text_.size()))
    if (!dropped.contains(&comment)) kept.push_back(comment.text);
  return kept;
}

void SlotEdits::replace_in_brackets(const Slot& slot, const std::string& value) {
  if (slot.content == slot.end) return insert(slot.lead, (slot.lacks_colon ? ": " : " ") + value);
  if (source_.comments_in(slot.content, slot.end).empty()) return put(slot.content, slot.end, value);
  const std::size_t indent = text::indentation_at(text_, slot.content).size() + style_.step();
  put(slot.content, slot.end, comment_lines(slot.content, slot.end, indent) + style_.new_line(indent) + value);
}

void SlotEdits::replace(const Slot& slot, const YamlValue& value, std::string_view anchor) {
  if (slot.role == Slot::Role::root)  // The file has no value yet.
    return insert(text::end_of_line(text_, text_.find_last_not_of("\r\n") + 1), style_.lines(value, 0));
  const std::string named = anchor.empty() ? "" : '&' + std::string(anchor);
  const bool is_item = slot.role == Slot::Role::item;
  const std::size_t line_end = text::end_of_line(text_, slot.end);
  if (slot.in_brackets || !has_content(value)) {
    const std::string_view old = source_.part(slot.content, slot.end);
    const std::string written = named + (named.empty() ? "" : " ") + style_.on_one_line(value, slot.in_brackets, old);
    if (slot.in_brackets) return replace_in_brackets(slot, written);
    const bool on_its_line = !old.empty() && slot.content < text::end_of_line(text_, slot.lead);
    if (value.is_scalar() && !on_its_line && !old.empty()) {  // Only the comment of the key stays on its line.
      const std::size_t key_line_end = text::end_of_line(text_, slot.lead);
      insert(slot.lead, " " + written);
      return put(key_line_end, line_end, comment_lines(key_line_end, line_end, slot.indent));
    }
    const std::size_t begin = on_its_line ? slot.content : slot.lead;
    put(begin, slot.end, (on_its_line ? "" : " ") + written);
    insert(line_end, comment_lines(begin, slot.end, slot.indent));
  } else if (is_item && named.empty() && slot.lead == slot.begin + 1) {
    put(slot.lead, slot.end, style_.after_dash(value, slot.indent));
    insert(line_end, comment_lines(slot.lead, slot.end, slot.indent));
  } else {
    put(slot.lead, slot.end, (named.empty() ? "" : " ") + named);
    insert(line_end, comment_lines(slot.lead, slot.end, slot.indent));
    insert(line_end, is_item ? style_.lines(value, slot.indent + 2) : style_.after_colon(value, slot.indent));
  }
}

void SlotEdits::extend_alias(const Slot& slot, std::span<const YamlField* const> added) {
  std::string entries = "<<: " + std::string(source_.part(slot.content, slot.end));
  if (slot.in_brackets) {
    for (const YamlField* entry : added) entries += ", " + style_.entry_in_brackets(*entry);
    return put(slot.content, slot.end, '{' + entries + '}');
  }
  const std::size_t indent = slot.indent + style_.step();
  for (const YamlField* entry : added) entries += style_.entry_lines(*entry, indent);
  put(slot.lead, slot.end, "");
  insert(text::end_of_line(text_, slot.end),
         comment_lines(slot.lead, slot.end, indent) + style_.new_line(indent) + entries);
}

void SlotEdits::remove_comment(std::size_t at) {
  const std::size_t end = text::end_of_line(text_, at);
  drop_comments(at, end);
  put(text::starts_line(text_, at) ? text::end_of_line_above(text_, at) : text::before_blanks(text_, at), end, "");
}

void SlotEdits::remove_lines(const Member& member, const Member* next) {
  const Slot& slot = member.slot;
  const bool whole = member.with_comments && text::end_of_line(text_, slot.begin) < slot.end;
  const std::size_t end = whole ? source_.end_of_lines(slot) : text::end_of_line(text_, slot.end);
  std::string left = member.comment.empty() ? "" : style_.new_line(slot.indent) + "# " + yaml_comment(member.comment);
  if (whole)
    drop_comments(slot.begin, end);
  else
    left += comment_lines(slot.begin, end, slot.indent);

  if (text::starts_line(text_, slot.begin)) return put(text::end_of_line_above(text_, slot.begin), end, left);
  // The member shares its line with a dash. The next entry moves up if nothing is between them.
  if (next != nullptr && !next->removed && left.empty() && source_.comments_in(end, next->slot.begin).empty())
    return put(slot.begin, next->slot.begin, "");
  put(text::before_blanks(text_, slot.begin), end, left);
}

/// A block cannot be empty, so it becomes {} or [] if nothing is left.
void SlotEdits::write_empty(const Slot& collection) {
  const std::string brackets = source_.nodes()[collection.node].is_mapping() ? "{}" : "[]";
  if (collection.role == Slot::Role::root)
    insert(text::end_of_line_above(text_, collection.content), style_.new_line(0) + brackets);
  else
    insert(collection.lead, ' ' + brackets);
}

/// Removes members of a block collection.
void SlotEdits::remove_members(const Slot& collection, std::span<const Member> members, bool gains) {
  if (!gains && std::ranges::all_of(members, &Member::removed)) write_empty(collection);
  for (std::size_t i = 0; i < members.size(); ++i)
    if (members[i].removed) remove_lines(members[i], i + 1 < members.size() ? &members[i + 1] : nullptr);
}

void SlotEdits::change_in_brackets(const Slot& collection, std::span<const Member> members,
                                   std::vector<std::vector<std::string>> added) {
  text::BracketList list{.begin = collection.content + 1, .end = collection.end - 1, .added = std::move(added)};
  for (const Member& member : members) {
    const Slot& slot = member.slot;
    list.items.push_back({slot.begin, slot.end, member.removed});
    if (!member.removed) continue;
    const bool has_comment = !member.comment.empty() && !style_.is_json();
    if (member.with_comments) drop_comments(slot.begin, slot.end);
    if (!has_comment && (member.with_comments || source_.comments_in(slot.begin, slot.end).empty())) continue;
    const std::size_t indent = text::indentation_at(text_, slot.begin).size();
    const std::string lines = has_comment ? style_.new_line(indent) + "# " + yaml_comment(member.comment)
                                          : comment_lines(slot.begin, slot.end, indent);
    const std::size_t above = text::end_of_line_above(text_, slot.begin);
    if (text::starts_line(text_, slot.begin) || above < list.begin)
      insert(above, lines);
    else  // That line break may be inside an earlier member.
      insert(list.begin, lines + style_.new_line(indent));
  }
  text::edit_in_brackets(text_, list, edits_);
}

void SlotEdits::change_entries(const Slot& map, std::span<const Member> entries,
                               std::span<const YamlField* const> added) {
  if (added.empty() && std::ranges::none_of(entries, &Member::removed)) return;
  if (source_.nodes()[map.node].in_brackets) {
    std::vector<std::vector<std::string>> texts(entries.size() + 1);
    for (const YamlField* entry : added) texts.back().push_back(style_.entry_in_brackets(*entry));
    return change_in_brackets(map, entries, std::move(texts));
  }
  remove_members(map, entries, !added.empty());
  const Slot& last = entries.back().slot;
  const bool above_last = source_.ends_in_open_text(last) && !entries.back().removed;
  const std::size_t at = above_last ? text::end_of_line_above(text_, last.begin) : source_.end_of_lines(last);
  for (const YamlField* entry : added) insert(at, style_.entry_lines(*entry, last.indent));
}

void SlotEdits::change_items(const Slot& list, std::span<const Member> items,
                             const std::vector<std::vector<const YamlValue*>>& added) {
  const bool gains = std::ranges::any_of(added, [](const auto& values) { return !values.empty(); });
  if (!gains && std::ranges::none_of(items, &Member::removed)) return;
  if (source_.nodes()[list.node].in_brackets) {
    const std::string_view model = items.empty() ? "" : source_.part(items[0].slot.content, items[0].slot.end);
    std::vector<std::vector<std::string>> texts(added.size());
    for (std::size_t i = 0; i < added.size(); ++i)
      for (const YamlValue* item : added[i]) texts[i].push_back(style_.on_one_line(*item, true, model));
    return change_in_brackets(list, items, std::move(texts));
  }
  remove_members(list, items, gains);
  for (std::size_t i = 0; i < added.size(); ++i)
    for (const YamlValue* item : added[i])
      insert(i == 0 ? text::end_of_line(text_, list.lead) : source_.end_of_lines(items[i - 1].slot),
             style_.item_lines(*item, items.front().slot.indent));
}

std::size_t SlotEdits::end_of_block(const Slot& collection) const {
  if (collection.role != Slot::Role::root) return source_.end_of_lines(collection);
  return text_.ends_with('\n') ? text::end_of_line_above(text_, text_.size()) : text_.size();
}

void SlotEdits::splice(const Slot& collection, std::size_t first, std::size_t count,
                       std::span<const std::string> written) {
  const YamlNode& node = source_.nodes()[collection.node];
  const std::vector<Slot> slots = source_.slots_in(collection);
  if (node.in_brackets) {
    std::vector<Member> members;
    for (std::size_t i = 0; i < slots.size(); ++i) members.push_back({slots[i], i >= first && i < first + count, true});
    std::vector<std::vector<std::string>> added(slots.size() + 1);
    added[first].assign(written.begin(), written.end());
    return change_in_brackets(collection, members, std::move(added));
  }
  if (written.empty() && count == slots.size()) write_empty(collection);
  const bool appends = first == slots.size();
  const std::size_t begin = appends ? end_of_block(collection) : text::end_of_line_above(text_, slots[first].begin);
  const std::size_t end = count == 0 ? begin : source_.end_of_lines(slots[first + count - 1]);
  // A blank line sets off a new section of the file.
  std::string lines = appends && collection.role == Slot::Role::root && !written.empty() ? style_.new_line(0) : "";
  for (const std::string& member : written)
    lines += style_.indented(node.is_mapping() ? member : item_text(member), slots.front().indent);
  drop_comments(begin, end);
  put(begin, end, std::move(lines));
}

}  // namespace planner::yaml
