// The headings name the levels. The hosts are in the column that names the most nodes of the Swarm, whatever its
// heading is. Any word may be a place, so in a table with blanks the position or the number of the words must tell its
// column.
#include "planner/input/live/place_table.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <utility>

#include "planner/base/text/trim.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/live/place_spelling.hpp"
#include "planner/input/tables/csv_rows.hpp"

namespace planner::live {
namespace {

using tables::Column, tables::Word;

constexpr std::size_t kRegionLevel = 1, kZoneLevel = 2, kMostColumns = 200;

enum Meaning { kHostColumn, kPlaceColumn };

struct TableHead {
  tables::CsvReader rows;  // The reader stands after the line that names the columns.
  std::vector<Column> columns{};
  std::array<std::optional<std::size_t>, kPlaceLevels.size()> of{};  // Maps each level to its column.
  std::vector<std::size_t> others{};  // Among the remaining columns, those with a heading for hosts come first.
  bool names_hosts = false, repeats = false, has_guessed_region = false;
  bool is_aligned = false;  // The heading has separators, or runs of blanks.
};

std::vector<Column> known_columns() {
  std::vector<Column> known;
  for (const char* host : {"host", "host name", "node", "node name", "name", "server", "machine", "id"})
    known.push_back({host, kHostColumn});
  for (const model::Level level : kPlaceLevels)
    for (const std::string_view name : common_place_labels(level)) known.push_back({std::string(name), kPlaceColumn});
  for (const char* place : {"data centre", "provider", "cloud", "country", "city", "campus", "facility", "building",
                            "floor", "hall", "room", "row", "cage", "cabinet", "chassis", "hypervisor", "power", "pdu"})
    known.push_back({place, kPlaceColumn});
  return known;
}

std::optional<TableHead> head_of(std::vector<Word> words, const tables::CsvReader& rows) {
  static const std::vector<Column> known = known_columns();
  if (words.size() > kMostColumns || (rows.has_separator && std::cmp_greater(rows.width, kMostColumns)))
    return std::nullopt;
  for (Word& word : words)
    if (std::ranges::any_of(word.text, [](char c) { return (c & 0x80) != 0; })) word.text = name_key(word.text);
  for (int field = 0; rows.has_separator && field < rows.width; ++field)  // A field without a heading is a column too.
    if (const auto at = words.begin() + field; at == words.end() || at->start != field)
      words.insert(at, {"", "", field, true});
  TableHead head{rows, tables::columns_of(words, known, {})};
  head.is_aligned = words.size() > 1 && std::any_of(words.begin() + 1, words.end(), std::mem_fn(&Word::after_gap));
  std::vector<std::string> keys;
  for (const Column& column : head.columns) keys.push_back(tables::heading_key(column.heading));
  const auto take = [&](std::size_t level, std::string_view name) {
    const auto found = std::ranges::find(keys, tables::heading_key(name));
    const std::optional column = static_cast<std::size_t>(found - keys.begin());
    if (head.of[level] || found == keys.end() || std::ranges::count(head.of, column) > 0) return;
    head.of[level] = column;
    head.repeats = head.repeats || std::ranges::count(keys, *found) > 1;
  };
  for (std::size_t level = 0; level < kPlaceLevels.size(); ++level) take(level, model::name_of(kPlaceLevels[level]));
  for (const std::string_view name : common_place_labels(model::Level::zone)) take(kZoneLevel, name);
  take(kZoneLevel, "data centre");
  head.has_guessed_region = !head.of[kRegionLevel];
  for (const char* name : {"data center", "data centre", "dc", "site"}) take(kRegionLevel, name);
  for (std::size_t column = 0; column < keys.size(); ++column)
    if (std::ranges::count(head.of, std::optional(column)) == 0) head.others.push_back(column);
  // Groups contain regions, so without regions the heading "group" means something else.
  if (!head.of[kRegionLevel]) head.of[0].reset();
  if (head.others.empty() || std::ranges::count(head.of, std::optional<std::size_t>()) == std::ssize(head.of))
    return std::nullopt;
  const auto for_hosts = [&](std::size_t column) { return head.columns[column].meaning == kHostColumn; };
  std::stable_partition(head.others.begin(), head.others.end(), for_hosts);
  head.names_hosts = for_hosts(head.others.front());
  return head;
}

/// A title may look like a heading, so a line that also has a heading for hosts is preferred, and one that is a comment
/// counts last.
std::optional<TableHead> best_head(std::string_view table) {
  constexpr int kMostLinesAbove = 50;
  const auto rank = [](const TableHead& head) { return (head.rows.is_comment ? 0 : 2) + (head.names_hosts ? 1 : 0); };
  std::optional<TableHead> found;
  // Excel's first line names the separator, and may be in quotes.
  const std::size_t said = table.substr(0, 5).find("sep=");
  const std::string_view separators = said == std::string_view::npos ? ",;\t| " : table.substr(said + 4, 1);
  for (const char separator : separators)
    for (tables::CsvReader rows{table, separator}; !rows.rest.empty() && rows.line < kMostLinesAbove;) {
      std::vector<Word> words = rows.take_row();
      if ((rows.line == 1 && said != std::string_view::npos) || (separator != ' ' && !rows.has_separator)) continue;
      if (separator == ' ' && words.size() > 1 && words[0].text == "#" && !words[1].after_gap)
        words.erase(words.begin());
      std::optional<TableHead> head = head_of(words, rows);
      if (head && (!found || rank(*head) > rank(*found))) found = std::move(head);
    }
  return found;
}

/// Words between gaps are one value.
std::vector<Word> values_between_gaps(const std::vector<Word>& words) {
  std::vector<Word> values;
  for (const Word& word : words)
    if (values.empty() || word.after_gap)
      values.push_back(word);
    else
      values.back().text += " " + word.text;
  return values.size() > 1 ? values : words;
}

/// Returns the value without a remark after it, and without Markdown marks or arrows that point at it.
std::string unmarked(const std::string& cell) {
  constexpr std::string_view kMarks = "*`_!<>-= ";
  const std::string whole = without_blanks_around(cell);
  std::string_view value = whole;
  value = value.substr(0, std::min({value.find(" #"), value.find("<-"), value.find("<="), value.find("←")}));
  value = text::trim(value, kMarks);
  if (value.starts_with('[') && value.ends_with(']')) value = value.substr(1, value.size() - 2);
  return value.empty() ? whole : std::string(value);
}

/// In a row that is not aligned, only the number of values tells their columns.
std::vector<Word> counted_values(const std::vector<Word>& words, const TableHead& head) {
  const std::vector<Word> between_gaps = values_between_gaps(words);
  const std::size_t columns = head.columns.size(), last = **std::ranges::max_element(head.of);
  // Else a value with several words could push the others to the right.
  const bool only_host_first = std::ranges::count_if(head.others, [&](std::size_t other) { return other < last; }) == 1;
  if (between_gaps.size() == columns) return between_gaps;
  const bool last_are_empty = words.size() > last && words.size() < columns && between_gaps.size() == words.size();
  return only_host_first && (words.size() == columns || last_are_empty) ? words : std::vector<Word>();
}

/// "a 10.0.0.2" may be a place with two words before an empty cell, or a place and a value that is not aligned.
bool may_have_next_value(const std::vector<std::string>& cells, const TableHead& head, std::size_t words) {
  return words == cells.size() && std::ranges::any_of(head.of, [&](const std::optional<std::size_t>& column) {
           return column && *column + 1 < cells.size() && cells[*column + 1].empty() &&
                  cells[*column].find(' ') != std::string::npos;
         });
}

/// Returns the cells of the next row that is not a comment or a ruler, or nothing at the end. If the row does not fit
/// the columns, it returns the row's words and sets `why_not`.
std::vector<std::string> take_cells(tables::CsvReader& rows, const TableHead& head, std::string& why_not) {
  const auto is_ruler = [](const Word& word) { return word.text.find_first_not_of("-=:+") == std::string::npos; };
  std::vector<Word> words = rows.take_row();
  while (!words.empty() && (rows.is_comment || std::ranges::all_of(words, is_ruler))) words = rows.take_row();
  if (words.empty()) return {};
  std::vector<std::string> cells;
  if (rows.has_separator == head.rows.has_separator && head.is_aligned)
    for (const tables::Words cell : tables::cells_by_position(words, head.columns))
      cells.push_back(unmarked(tables::text_of(cell)));
  if (!rows.has_separator && may_have_next_value(cells, head, words.size()))
    cells.clear();
  else if (cells.empty() && !rows.has_separator)
    for (const Word& value : counted_values(words, head)) cells.push_back(unmarked(value.text));
  why_not = rows.unclosed ? "has a quote that is never closed" : "";
  if (cells.empty()) {
    why_not = rows.has_separator ? fmt::format("has {}, and the first line names {}",
                                               text::counted(words.back().start + 1, "value"), head.columns.size())
                                 : "does not show which value is in which column; align the values with the headings, "
                                   "or separate them with commas";
    for (const Word& word : words) cells.push_back(unmarked(word.text));
  }
  cells.resize(std::max(cells.size(), head.columns.size()));
  return cells;
}

/// A data centre or a site may lie inside a zone, or mean something else. It is the region if each zone is in one.
std::optional<TableHead> find_head(std::string_view table) {
  std::optional<TableHead> head = best_head(table);
  if (!head || !head->has_guessed_region || !head->of[kRegionLevel] || !head->of[kZoneLevel]) return head;
  std::map<std::string, std::string> around;
  tables::CsvReader rows = head->rows;
  std::string why_not;
  for (std::vector<std::string> cells; !(cells = take_cells(rows, *head, why_not)).empty();) {
    const std::string zone = place_key(cells[*head->of[kZoneLevel]]), site = place_key(cells[*head->of[kRegionLevel]]);
    if (!why_not.empty() || zone.empty() || (!site.empty() && around.emplace(zone, site).first->second == site))
      continue;
    head->of[0] = head->of[kRegionLevel] = std::nullopt;
    break;
  }
  return head;
}

/// Finds the nodes by id or host name, else by the host name in any case, else with or without its domain.
class NodesByName {
 public:
  explicit NodesByName(const Swarm& dump) {
    for (std::size_t node = 0; node < dump.nodes.size(); ++node) {
      exact_[dump.nodes[node].hostname].push_back(node);
      exact_[dump.nodes[node].id].push_back(node);
      folded_[name_key(dump.nodes[node].hostname)].push_back(node);
    }
    for (const auto& [name, nodes] : folded_)
      if (const std::string first = first_label(name); first != name)
        short_[first].insert(short_[first].end(), nodes.begin(), nodes.end());
    exact_.erase("");
    folded_.erase("");
  }
  std::span<const std::size_t> find(const std::string& name) const {
    if (const auto found = exact_.find(name); found != exact_.end()) return found->second;
    const std::string key = name_key(name);
    for (const std::string& each : {key, first_label(key)})
      if (const auto found = folded_.find(each); found != folded_.end()) return found->second;
    const auto found = short_.find(key);
    return found == short_.end() || found->second.size() > 1 ? std::span<const std::size_t>() : found->second;
  }

 private:
  static std::string first_label(const std::string& name) {
    return name.find_first_not_of("0123456789.") == std::string::npos ? name : name.substr(0, name.find('.'));
  }

  std::map<std::string, std::vector<std::size_t>> exact_, folded_, short_;
};

std::size_t column_of_hosts(const TableHead& head, const NodesByName& nodes) {
  if (head.others.size() == 1) return head.others.front();
  std::vector<int> named(head.columns.size());
  tables::CsvReader rows = head.rows;
  std::string why_not;
  for (std::vector<std::string> cells; !(cells = take_cells(rows, head, why_not)).empty();)
    for (std::size_t column = 0; why_not.empty() && column < cells.size(); ++column)
      named[column] += nodes.find(cells[column]).empty() ? 0 : 1;
  return *std::ranges::max_element(head.others, {}, [&](std::size_t column) { return named[column]; });
}

struct TableReader {
  const Swarm& dump;
  const TableHead& head;
  NodesByName nodes{dump};
  std::size_t hosts = column_of_hosts(head, nodes);
  std::vector<std::optional<Location>> locations = std::vector<std::optional<Location>>(dump.nodes.size());
  std::string unknown_host{};  // Remembers the first host name that no node has.
  int unknown_host_line = 0;

  /// Returns what is wrong. A line that names no node may be a total, or a machine outside the Swarm.
  std::string add(const std::vector<std::string>& cells, const std::string& why_not, const tables::CsvReader& rows) {
    const auto names_node = [&](const std::string& cell) { return !nodes.find(cell).empty(); };
    if (!why_not.empty() && (rows.unclosed || std::ranges::any_of(cells, names_node)))
      return fmt::format("line {} {}", rows.line, why_not);
    const std::string& host = cells[why_not.empty() ? hosts : 0];
    if (!names_node(host) && unknown_host.empty() && !host.empty()) {
      unknown_host = host;
      unknown_host_line = rows.line;
    }
    if (!names_node(host)) return {};
    Location location;
    for (std::size_t level = 0; level < location.size(); ++level)
      if (head.of[level]) location[level] = cells[*head.of[level]];
    for (const std::size_t node : nodes.find(host)) {
      if (locations[node] && !std::ranges::equal(*locations[node], location, {}, place_key, place_key))
        return fmt::format("line {}: {} has a line already", rows.line, host);
      locations[node] = location;
    }
    return {};
  }
};

}  // namespace

bool names_places(std::string_view table) { return find_head(table).has_value(); }

std::vector<std::string> notes_on_places(std::string_view table) {
  constexpr std::size_t kMostPlaceNotes = 10;
  const std::optional<TableHead> head = find_head(table);
  if (!head) return {};
  std::vector<std::string> notes;
  for (std::size_t at = 0; at < head->columns.size(); ++at)
    if (head->columns[at].meaning == kPlaceColumn && std::ranges::count(head->of, std::optional(at)) == 0)
      notes.push_back(
          fmt::format("line {}: the column {} was not used, so the loss of such a location was not judged; the known "
                      "columns are group, region, zone and rack, and a group needs regions",
                      head->rows.line, text::shortened(head->columns[at].heading)));
  tables::CsvReader rows = head->rows;
  std::string why_not;
  for (std::vector<std::string> cells;
       notes.size() < kMostPlaceNotes && !(cells = take_cells(rows, *head, why_not)).empty();)
    for (std::size_t level = 0; why_not.empty() && level < kPlaceLevels.size(); ++level) {
      if (!head->of[level]) continue;
      const std::string& cell = cells[*head->of[level]];
      const std::string_view name = model::name_of(kPlaceLevels[level]);
      if (is_placeholder(cell, kPlaceLevels[level]))
        notes.push_back(fmt::format("line {}: \"{}\" is not the name of a {}, so it counts as unknown", rows.line,
                                    text::shortened(cell), name));
      else if (cell.empty() && (level == kZoneLevel || level == kRegionLevel))
        notes.push_back(fmt::format("line {}: the {} is empty, so it counts as unknown", rows.line, name));
    }
  return notes;
}

Places places_in_table(const Swarm& dump, const model::PlaceLabels& request) {
  const auto refused = [&](int line, std::string_view why) {
    return Places{{}, {}, fmt::format("--places {}: {}", request.file, why), line};
  };
  const std::optional<TableHead> head = find_head(request.table);
  if (!head) return refused(1, "the first line must name the columns: host, and one or more of region, zone and rack");
  if (head->repeats) return refused(head->rows.line, "two columns name the same kind of location; rename one");
  TableReader reader{dump, *head};
  for (tables::CsvReader above{request.table, head->rows.separator}; above.next_line < head->rows.line;) {
    const std::vector<Word> words = above.take_row();
    const bool is_row = above.line < head->rows.line && !above.is_comment && words.size() > 1 &&
                        words.size() <= 2 * head->columns.size() && above.has_separator == head->rows.has_separator;
    if (is_row && std::ranges::any_of(words, [&](const Word& word) { return !reader.nodes.find(word.text).empty(); }))
      return refused(above.line,
                     fmt::format("line {} names a node, but the names of the columns must come first", above.line));
  }
  tables::CsvReader rows = head->rows;
  std::string why_not;
  for (std::vector<std::string> cells; !(cells = take_cells(rows, *head, why_not)).empty();)
    if (const std::string why = reader.add(cells, why_not, rows); !why.empty()) return refused(rows.line, why);
  Places places;
  for (std::size_t level = 0; level < kPlaceLevels.size(); ++level)
    if (head->of[level]) places.sources.push_back({kPlaceLevels[level], std::string(model::kFromPlaceTable)});
  for (std::size_t node = 0; node < dump.nodes.size(); ++node) {
    if (!reader.locations[node] && !reader.unknown_host.empty())  // The unknown name may be a typo for this node.
      return refused(reader.unknown_host_line,
                     fmt::format("no node is called {}, and {} has no line", text::shortened(reader.unknown_host),
                                 text::shortened(name_of(dump.nodes[node]))));
    places.locations.push_back(reader.locations[node].value_or(Location()));
  }
  if (std::ranges::count(reader.locations, std::optional<Location>()) == std::ssize(dump.nodes))
    return refused(head->rows.line, "no line after the names of the columns names a node");
  return places;
}

}  // namespace planner::live
