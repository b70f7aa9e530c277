#include "planner/input/live/place_table.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <optional>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"

namespace planner::live {
namespace {

using Cells = std::vector<std::string>;

std::string without_blanks_around(std::string_view cell) {
  constexpr std::string_view around = " \t\r\"";  // spreadsheets write quotes
  cell.remove_prefix(std::min(cell.find_first_not_of(around), cell.size()));
  return std::string(cell.substr(0, cell.find_last_not_of(around) + 1));
}

/// Between commas, semicolons or tabs a cell may be empty; blanks alone separate too.
Cells cells_of(std::string_view line) {
  const std::size_t first = line.find_first_of(",;\t");
  const char separator = first == std::string_view::npos ? ' ' : line[first];
  Cells cells;
  for (std::size_t at = 0; at <= line.size();) {
    const std::size_t end = std::min(line.find(separator, at), line.size());
    cells.push_back(without_blanks_around(line.substr(at, end - at)));
    if (separator == ' ' && cells.back().empty()) cells.pop_back();
    at = end + 1;
  }
  return cells;
}

/// Returns the end of kPlaceLevels for other words.
auto level_named(const std::string& cell) {
  const std::string name = text::lower_case(cell);
  return std::ranges::find_if(kPlaceLevels, [&](model::Level each) { return model::name_of(each) == name; });
}

/// Reads "host,region,zone" into the levels of the columns after the first. Returns what is wrong.
std::string read_header(const Cells& cells, std::vector<std::size_t>& levels, std::vector<PlaceSource>& sources) {
  const bool has_hosts = level_named(cells.front()) == kPlaceLevels.end();
  for (std::size_t column = 1; column < cells.size(); ++column) {
    const auto level = level_named(cells[column]);
    if (level == kPlaceLevels.end() || std::ranges::find(sources, *level, &PlaceSource::level) != sources.end()) break;
    levels.push_back(static_cast<std::size_t>(level - kPlaceLevels.begin()));
    sources.push_back({*level, std::string(model::kFromPlaceTable)});
  }
  std::ranges::sort(sources, {}, &PlaceSource::level);
  if (has_hosts && !levels.empty() && levels.size() + 1 == cells.size()) return {};
  return "the first line must name the columns: host, and then one or more of group, region, zone, rack";
}

}  // namespace

PlaceTable read_place_table(std::string_view text) {
  if (text.starts_with("\xEF\xBB\xBF")) text.remove_prefix(3);
  PlaceTable table;
  std::vector<std::size_t> levels;
  for (int number = 1; !text.empty(); ++number) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    const Cells cells = cells_of(line);
    if (without_blanks_around(line).empty() || line.starts_with('#')) continue;
    if (levels.empty()) {
      table.error = read_header(cells, levels, table.sources);
      if (!table.error.empty()) return table;
      continue;
    }
    Location location;
    for (std::size_t column = 1; column < std::min(cells.size(), levels.size() + 1); ++column)
      location[levels[column - 1]] = cells[column];
    if (cells.size() != levels.size() + 1)
      table.error = fmt::format("line {} has {}, and the first line names {}", number,
                                text::counted(static_cast<int>(cells.size()), "value"), levels.size() + 1);
    else if (!table.rows.emplace(cells[0], location).second)
      table.error = fmt::format("line {}: {} has a line already", number, cells[0]);
    if (!table.error.empty()) return table;
  }
  if (levels.empty()) table.error = "it has no line that names the columns";
  return table;
}

}  // namespace planner::live
