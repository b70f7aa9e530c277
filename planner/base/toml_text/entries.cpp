#include "planner/base/toml_text/entries.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "planner/base/toml_text/notation.hpp"

namespace planner::toml_text {
namespace {

class EntryWalk {
 public:
  explicit EntryWalk(std::string_view toml) { scan_.text = toml; }

  std::vector<Entry> run() {
    while (scan_.at < scan_.text.size()) {
      const std::size_t before = scan_.at;
      scan_next(scan_);
      if (scan_.token.begin == before && scan_.token.end > before) take(scan_.last, scan_.token);
    }
    return std::move(entries_);
  }

 private:
  void take(Token token, ByteRange where) {
    if (token == Token::header_start) header_at_ = where.begin;
    if (token == Token::name) add_name(where);
    if (token == Token::header_end) add_header(where);
    if (token == Token::value || token == Token::opening) add_value(where, token == Token::opening);
    if (token != Token::closing) return;
    entries_[open_.back()].value.end = where.end;
    open_.pop_back();
  }

  void add_name(ByteRange where) {
    const std::string_view name = text_in(scan_, where);
    names_.emplace_back(name.front() == '"' || name.front() == '\'' ? name.substr(1, name.size() - 2) : name);
    parts_.push_back(where.begin);
  }

  void add_item(Path& list) { list.push_back(item_key(items_[list]++)); }

  /// A header that leads through a list of tables means the latest item of that list.
  void add_header(ByteRange end) {
    header_.clear();
    for (std::string& name : std::exchange(names_, {})) {
      if (const auto list = items_.find(header_); list != items_.end()) header_.push_back(item_key(list->second - 1));
      header_.push_back(std::move(name));
    }
    if (end.end - end.begin > 1) add_item(header_);
    entries_.push_back({Entry::Form::header, header_, header_at_, std::exchange(parts_, {}), {header_at_, end.end}});
  }

  void add_value(ByteRange where, bool opens) {
    Entry entry{open_.empty() ? Entry::Form::line : Entry::Form::in_braces,
                open_.empty() ? header_ : entries_[open_.back()].path, parts_.empty() ? where.begin : parts_.front(),
                std::exchange(parts_, {}), where};
    if (names_.empty()) {
      entry.form = Entry::Form::item;
      add_item(entry.path);
    }
    for (std::string& name : std::exchange(names_, {})) entry.path.push_back(std::move(name));
    if (opens) open_.push_back(entries_.size());
    entries_.push_back(std::move(entry));
  }

  TokenScan scan_;
  std::vector<Entry> entries_;
  std::vector<std::size_t> open_;  // These entries are the lists and tables that are still open.
  // Counts the items that each list has so far.
  std::map<Path, std::size_t> items_;
  Path header_, names_;
  std::vector<std::size_t> parts_;
  std::size_t header_at_ = 0;
};

}  // namespace

std::vector<Entry> entries_of(std::string_view text) {
  const Notation notation = rewrite_notation(text, "");
  std::vector<Entry> entries = EntryWalk(notation.toml).run();
  // Each one-line zone has gained one byte, its closing brace.
  const auto restore = [&](std::size_t& offset) {
    offset -=
        static_cast<std::size_t>(std::ranges::lower_bound(notation.zone_ends, offset) - notation.zone_ends.begin());
  };
  for (Entry& entry : entries) {
    for (std::size_t* offset : {&entry.start, &entry.value.begin, &entry.value.end}) restore(*offset);
    for (std::size_t& offset : entry.parts) restore(offset);
  }
  return entries;
}

}  // namespace planner::toml_text
