#include "planner/base/text/list_edit.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "planner/base/text/line_changes.hpp"
#include "planner/base/text/text_lines.hpp"

namespace planner::text {
namespace {

std::string one_per_line(std::span<const std::size_t> hashes) {
  std::string lines;
  for (const std::size_t hash : hashes) lines += std::to_string(hash) + '\n';
  return lines;
}

class BracketEditor {
 public:
  BracketEditor(std::string_view text, const BracketList& list, std::vector<TextEdit>& edits)
      : text_(text), list_(list), edits_(edits), erased_to_(list.begin) {}

  void run() {
    std::size_t left = 0;  // This many items of the result are still to come.
    for (const BracketItem& item : list_.items) left += item.removed ? 0 : 1;
    for (const std::vector<std::string>& added : list_.added) left += added.size();
    const std::string_view inside = text_.substr(list_.begin, list_.end - list_.begin);
    if (left == 0 && inside.find('#') == std::string_view::npos) return erase(list_.begin, list_.end);

    const bool last_comma = !list_.items.empty() && comma_after(list_.items.back());
    std::vector<std::string> waiting;  // New items wait for an item that stays and has room before it.
    for (std::size_t i = 0; i < list_.items.size(); ++i) {
      waiting.insert(waiting.end(), list_.added[i].begin(), list_.added[i].end());
      if (list_.items[i].removed) {
        remove(list_.items[i], left > 0);
        continue;
      }
      if (!list_.own_lines || starts_line(text_, list_.items[i].begin)) {
        left -= waiting.size();
        add_before(i, std::exchange(waiting, {}));
      }
      --left;
      set_comma(list_.items[i], left > 0 || last_comma);
    }
    waiting.insert(waiting.end(), list_.added.back().begin(), list_.added.back().end());
    if (!waiting.empty()) add_at_end(waiting, last_comma);
  }

 private:
  void insert(std::size_t at, std::string text) { edits_.push_back({at, 0, std::move(text)}); }

  void erase(std::size_t begin, std::size_t end) {
    begin = std::max(begin, erased_to_);  // Neighbours may both claim the blanks between them.
    edits_.push_back({begin, end - begin, ""});
    erased_to_ = end;
  }

  std::optional<std::size_t> comma_after(const BracketItem& item) const {
    const std::size_t next = next_token(text_, item.end);
    return next < list_.end && text_[next] == ',' ? std::optional(next) : std::nullopt;
  }

  std::size_t end_with_comma(const BracketItem& item) const {
    const std::optional<std::size_t> comma = comma_after(item);
    return comma ? *comma + 1 : item.end;
  }

  std::string new_line_like(const BracketItem& item) const {
    return std::string(line_break_of(text_)).append(indentation_at(text_, item.begin));
  }

  void set_comma(const BracketItem& item, bool wanted) {
    const std::optional<std::size_t> comma = comma_after(item);
    if (wanted && !comma) insert(item.end, ",");
    if (!wanted && comma) erase(*comma, *comma + 1);
  }

  void remove(const BracketItem& item, bool others_follow) {
    const std::size_t end = end_with_comma(item), next = after_blanks(text_, end);
    const bool first = starts_line(text_, item.begin), last = is_end_of_line(text_, next);
    const bool before_item = others_follow && end > item.end && !last && next < list_.end && text_[next] != '#';
    if (first && last)
      erase(end_of_line_above(text_, item.begin), next);
    else if (first || before_item)
      erase(item.begin, next);
    else
      erase(others_follow && end == item.end ? item.begin : before_blanks(text_, item.begin), end);
  }

  /// Inserts `items` before item i. If they get lines of their own, they go above that item's leading comments.
  void add_before(std::size_t i, const std::vector<std::string>& items) {
    const BracketItem& item = list_.items[i];
    const std::size_t previous = i == 0 ? list_.begin : end_with_comma(list_.items[i - 1]);
    for (const std::string& added : items) {
      if (starts_line(text_, item.begin))
        insert(end_of_line(text_, previous), new_line_like(item) + added + ",");
      else
        insert(item.begin, added + ", ");
    }
  }

  void add_at_end(const std::vector<std::string>& added, bool last_comma) {
    if (list_.items.empty()) return insert(list_.begin, fmt::format("{}", fmt::join(added, ", ")));
    const BracketItem& last = list_.items.back();
    const std::size_t end = end_with_comma(last), line_end = end_of_line(text_, end);
    const bool below_last = (list_.own_lines || starts_line(text_, last.begin)) && line_end < list_.end;
    std::string gap = " ";
    for (const BracketItem& item : list_.items)
      if ((below_last || list_.own_lines) && starts_line(text_, item.begin)) gap = new_line_like(item);
    const bool in_its_place = last.removed && !below_last && !last_comma;
    insert(below_last ? line_end : std::max(end, erased_to_),
           fmt::format("{}{}{}", in_its_place ? "" : gap, fmt::join(added, "," + gap), last_comma ? "," : ""));
  }

  std::string_view text_;
  const BracketList& list_;
  std::vector<TextEdit>& edits_;
  std::size_t erased_to_;
};

}  // namespace

ItemPairs pair_items(std::span<const std::size_t> before, std::span<const std::size_t> after) {
  ItemPairs pairs;
  pairs.added.resize(before.size() + 1);
  std::size_t next = 0;
  const auto pair_up_to = [&](std::size_t end) {
    while (pairs.successor.size() < end) pairs.successor.emplace_back(next++);
  };
  if (!std::ranges::equal(before, after))
    for (const LineChange& change : line_changes(one_per_line(before), one_per_line(after))) {
      pair_up_to(change.old_line + std::min(change.removed, change.added));
      pairs.successor.resize(change.old_line + change.removed);
      while (next < change.new_line + change.added) pairs.added[pairs.successor.size()].push_back(next++);
    }
  pair_up_to(before.size());
  return pairs;
}

void edit_in_brackets(std::string_view text, const BracketList& list, std::vector<TextEdit>& edits) {
  const auto has_items = [](const std::vector<std::string>& added) { return !added.empty(); };
  if (std::ranges::any_of(list.items, &BracketItem::removed) || std::ranges::any_of(list.added, has_items))
    BracketEditor(text, list, edits).run();
}

}  // namespace planner::text
