// Question: which words of a line are which cell? Pasting does not keep columns, and a cell may be empty or have
// several words. Model: each column says what it can hold. Idea: count the ways to deal the words to the columns,
// column by column, and accept exactly one. Example: under HOSTNAME, MANAGER STATUS and STATUS, "w1 Unknown" has one
// way, because STATUS cannot be empty. Cost: columns times words times the words of the longest cell.
#include "planner/input/tables/table.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/text_position.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/base/toml_text/character.hpp"

namespace planner::tables {
namespace {

/// Holds a set of bytes as a lookup table.
class Bytes {
 public:
  constexpr explicit Bytes(std::string_view some) {
    for (const char each : some) has_[static_cast<unsigned char>(each)] = true;
  }
  constexpr bool has(char byte) const { return has_[static_cast<unsigned char>(byte)]; }

 private:
  std::array<bool, 256> has_{};
};

constexpr Bytes kSeparators(" \t\r\n|`");

/// Marks are punctuation and, recognized by their first byte, arrows, box lines, curly quotes and emoji.
constexpr Bytes kMarks("*_<>()[]{}\"'!?\\+-=,.^#\xE2\xF0");

bool is_ascii(char byte) { return static_cast<unsigned char>(byte) < 0x80; }

std::size_t separator_bytes(std::string_view rest) {
  if (kSeparators.has(rest[0])) return 1;
  if (is_ascii(rest[0])) return rest.starts_with("\\n") || rest.starts_with("\\t") ? 2 : 0;
  const auto blank = toml_text::pasted_blank_at(rest, 0);
  return blank ? blank->bytes : 0;
}

/// Returns the end of the word that begins at `at`, or `at` itself if a separator is there.
std::size_t end_of_word(std::string_view line, std::size_t at) {
  while (at < line.size() && (text::is_ascii_alnum(line[at]) || separator_bytes(line.substr(at)) == 0)) ++at;
  return at;
}

std::string_view without_marks(std::string_view word) {
  if (text::is_ascii_alnum(word.front()) && text::is_ascii_alnum(word.back())) return word;
  std::size_t begin = word.size(), end = word.size();
  for (std::size_t at = 0; at < word.size();) {
    // The bytes EF B8 begin the variation selector of an emoji.
    const bool kept = !kMarks.has(word[at]) && !word.substr(at).starts_with("\xEF\xB8");
    if (kept) begin = std::min(begin, at);
    at += std::max<std::size_t>(toml_text::character_bytes(word, at), 1);
    if (kept) end = at;
  }
  word = word.substr(begin, end - begin);
  return word.find_first_not_of(":-+") == std::string_view::npos ? std::string_view() : word;
}

bool can_hold(const Column& column, Words cell) {
  return cell.empty() ? column.may_be_empty : column.holds == nullptr || column.holds(cell);
}

/// Records how the first words of a row can fill the first columns.
struct PartialFit {
  int ways = 0;           // The possible assignments are counted up to two.
  std::size_t taken = 0;  // The last of these columns takes this many words.
};

/// Blames the word that no assignment gets past.
std::string why_no_fit(Words row, std::span<const Column> columns,
                       const std::vector<std::vector<PartialFit>>& partial_fits) {
  for (std::size_t used = row.size() + 1; used-- > 0;)
    for (std::size_t column = 0; column <= columns.size(); ++column) {
      if (partial_fits[column][used].ways == 0) continue;
      if (column == columns.size())
        return fmt::format("\"{}\" follows its last column", text::shortened(row[used].raw));
      const std::string& heading = columns[column].heading;
      const std::string word = used < row.size() ? text::shortened(row[used].raw) : "";
      if (!columns[column].may_be_empty)
        return fmt::format("it lacks its {}{}", heading,
                           word.empty() ? "" : fmt::format(", and has \"{}\" there", word));
      if (!word.empty()) return fmt::format("\"{}\" cannot be its {}", word, heading);
    }
  return {};
}

}  // namespace

std::vector<Word> words_of(std::string_view line) {
  constexpr std::size_t kUsualWords = 10;
  std::vector<Word> words;
  words.reserve(kUsualWords);
  int start = 0;
  for (std::size_t at = 0, gap = 0; at < line.size();) {
    for (; at < line.size() && line[at] == ' '; ++at, ++start) ++gap;
    if (at == line.size()) break;
    const std::size_t end = end_of_word(line, at);
    const std::string_view part = line.substr(at, end > at ? end - at : separator_bytes(line.substr(at)));
    if (end > at) words.push_back({std::string(without_marks(part)), part, start, gap > 1});
    gap = end > at ? 0 : gap + (part == "\t" ? 2 : 1);
    start += text::code_points(part);
    at += part.size();
  }
  return words;
}

std::vector<Word> bare_words_of(std::string_view line) {
  std::vector<Word> words = words_of(line);
  std::erase_if(words, [](const Word& word) { return word.text.empty(); });
  return words;
}

std::string_view first_raw_word(std::string_view line) { return line.substr(0, end_of_word(line, 0)); }

std::string text_of(Words words) {
  std::string joined;
  for (const Word& word : words)
    if (!word.text.empty()) joined.append(joined.empty() ? "" : " ").append(word.text);
  return joined;
}

std::string heading_key(std::string_view heading) {
  std::string key;
  for (const char c : heading)
    if (text::is_ascii_alnum(c)) key += text::lower_case(c);
  return key;
}

std::vector<Column> columns_of(Words heading, std::span<const Column> known, const Column& other) {
  const bool has_gaps = !heading.empty() && std::ranges::any_of(heading.subspan(1), &Word::after_gap);
  const auto find = [&](Words words) {
    const std::string key = heading_key(text_of(words));
    return std::ranges::find_if(known, [&](const Column& column) {
      return text::lower_case(column.heading[0]) == key[0] && heading_key(column.heading) == key;
    });
  };
  std::vector<Column> columns;
  while (!heading.empty()) {
    const bool pair = heading.size() > 1 && !heading[1].after_gap && find(heading.first(2)) != known.end();
    const Words words = heading.first(pair ? 2 : 1);
    const auto found = find(words);
    if (found == known.end() && has_gaps && !words[0].after_gap && !columns.empty() && columns.back().meaning < 0) {
      columns.back().heading += " " + words[0].text;
    } else {
      columns.push_back(found == known.end() ? other : *found);
      columns.back().heading = text_of(words);
      columns.back().start = words[0].start;
    }
    heading = heading.subspan(words.size());
  }
  return columns;
}

std::vector<Words> cells_by_position(Words row, std::span<const Column> columns) {
  const bool has_gaps = !row.empty() && std::ranges::any_of(row.subspan(1), &Word::after_gap);
  std::vector<Words> cells;
  cells.reserve(columns.size());
  for (std::size_t column = 0; column < columns.size(); ++column) {
    std::size_t count = !row.empty() && row[0].start == columns[column].start ? 1 : 0;
    const auto goes_on = [&](const Word& word) {
      return has_gaps && !word.after_gap && (column + 1 == columns.size() || word.start < columns[column + 1].start);
    };
    while (count > 0 && count < row.size() && goes_on(row[count])) ++count;
    if (!can_hold(columns[column], row.first(count))) return {};
    cells.push_back(row.first(count));
    row = row.subspan(count);
  }
  return row.empty() ? cells : std::vector<Words>();
}

RowFit fit_row(Words row, std::span<const Column> columns) {
  constexpr std::size_t kMostWords = 400;
  if (std::vector<Words> cells = cells_by_position(row, columns); !cells.empty()) return {std::move(cells)};
  if (row.size() > kMostWords || columns.size() > kMostWords) return {{}, "it has too many words"};
  std::vector<std::vector<PartialFit>> partial_fits(columns.size() + 1, std::vector<PartialFit>(row.size() + 1));
  partial_fits[0][0].ways = 1;
  for (std::size_t column = 0; column < columns.size(); ++column)
    for (std::size_t used = 0; used <= row.size(); ++used) {
      const int ways = partial_fits[column][used].ways;
      for (std::size_t count = 0; ways > 0 && count <= std::min(columns[column].most_words, row.size() - used); ++count)
        if (PartialFit& next = partial_fits[column + 1][used + count];
            can_hold(columns[column], row.subspan(used, count)))
          next = {std::min(next.ways + ways, 2), count};
    }
  if (partial_fits.back().back().ways == 0) return {{}, why_no_fit(row, columns, partial_fits)};
  if (partial_fits.back().back().ways > 1) return {{}, "its words fit them in more than one way"};
  std::vector<Words> cells(columns.size());
  for (std::size_t column = columns.size(); column > 0; --column) {
    cells[column - 1] = row.last(partial_fits[column][row.size()].taken);
    row = row.first(row.size() - cells[column - 1].size());
  }
  return {std::move(cells)};
}

}  // namespace planner::tables
