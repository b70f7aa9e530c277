#include "planner/input/tables/csv_rows.hpp"

#include <algorithm>
#include <string>

#include "planner/base/text/text_position.hpp"
#include "planner/input/tables/surroundings.hpp"

namespace planner::tables {
namespace {

std::string take_field(CsvReader& records, std::string_view ends) {
  std::string_view& rest = records.rest;
  std::string field;
  if (ends[0] != ' ') rest.remove_prefix(std::min(rest.find_first_not_of(' '), rest.size()));
  while (rest.starts_with('"')) {  // A quote inside a field is doubled.
    const std::size_t end = rest.find('"', 1);
    records.unclosed = end == std::string_view::npos;
    field += rest.substr(1, end - 1);
    rest.remove_prefix(records.unclosed ? rest.size() : end + 1);
    if (rest.starts_with('"')) field += '"';
  }
  records.next_line += static_cast<int>(std::ranges::count(field, '\n'));
  const std::size_t end = std::min(rest.find_first_of(ends), rest.size());
  field += rest.substr(0, end);
  rest.remove_prefix(end);
  return std::string(trimmed(field));
}

}  // namespace

std::vector<Word> CsvReader::take_row() {
  std::vector<Word> fields;
  while (fields.empty() && !rest.empty()) {
    line = next_line++;
    const std::string_view text = rest.substr(0, rest.find('\n'));
    is_comment = text.starts_with('#');
    has_separator = separator != ' ' && text.find(separator) != std::string_view::npos;
    const std::string ends = has_separator ? std::string{separator, '\n'} : " \t\n";
    bool gap = false;
    for (int start = 0;;) {
      const std::string_view before = rest;
      std::string field = take_field(*this, ends);
      const std::string_view raw = before.substr(0, before.size() - rest.size());
      const bool is_empty = field.empty() && (has_separator || !raw.starts_with('"'));
      if (!is_empty) fields.push_back({std::move(field), raw, start, gap || has_separator});
      start += has_separator ? 1 : text::code_points(raw) + 1;
      width = start;
      gap = is_empty || rest.starts_with('\t');
      const bool last = rest.empty() || rest.starts_with('\n') || (is_comment && unclosed);
      rest.remove_prefix(std::min<std::size_t>(rest.size(), 1));
      if (last) break;
    }
    if (!is_comment || !unclosed) continue;
    // A comment may have an unpaired quote.
    rest = std::string_view(text.data() + text.size(), rest.data() + rest.size());
    next_line = line;
    unclosed = false;
    fields.clear();
  }
  return fields;
}

}  // namespace planner::tables
