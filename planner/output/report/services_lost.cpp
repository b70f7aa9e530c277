// Reports what the worst loss of each level does to the services, and what to do afterwards.
#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "planner/base/text/visible_text.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/output/report/simulation_report.hpp"
#include "planner/output/report/story.hpp"

namespace planner::report {
namespace {

constexpr std::size_t kLostRowsAtMost = 4;
constexpr int kServiceNameAtMost = 18;

/// Services with the same numbers after one loss.
struct LostRow {
  std::vector<std::string> names;
  std::vector<std::string> cells;  // from "replicas" on
  std::pair<int, double> left;     // after all, then the share that runs on at once: the worst come first
  bool skewed = false;
};

LostRow row_of(const failure::ServiceForecast& service) {
  const int least = std::min(service.after.running.min, service.after_staggered.running.min);
  const int most = std::max(service.after.running.max, service.after_staggered.running.max);
  const int at_once = std::max(0, service.before.running.min - service.lost.max);
  LostRow row{{service.name}, {}, {std::min(least, 1), 1.0 * at_once / std::max(1, service.replicas)}};
  row.skewed = service.returned.uneven > 0;
  row.cells = {std::to_string(service.replicas),
               text::range(at_once, std::max(at_once, service.before.running.max - service.lost.min)),
               text::range(least, most) + (service.pending == 0 ? "" : fmt::format(", {} wait", service.pending)),
               row.skewed ? "skewed" : "even"};
  return row;
}

std::vector<LostRow> rows_of(const failure::Forecast& forecast) {
  std::vector<LostRow> rows;
  for (const failure::ServiceForecast& service : forecast.services) {
    LostRow row = row_of(service);
    const auto alike = std::ranges::find(rows, row.cells, &LostRow::cells);
    if (alike == rows.end())
      rows.push_back(std::move(row));
    else
      alike->names.push_back(service.name);
  }
  std::ranges::stable_sort(rows, {}, &LostRow::left);
  return rows;
}

/// Returns how many rows each level shows: one, and more while there is room.
std::vector<std::size_t> rows_shown(const std::vector<std::vector<LostRow>>& levels) {
  std::vector<std::size_t> shown(levels.size(), 0);
  std::size_t total = 0;
  for (bool more = true; more && total < kLostRowsAtMost;) {
    more = false;
    for (std::size_t level = 0; level < levels.size() && total < kLostRowsAtMost; ++level) {
      if (shown[level] == levels[level].size()) continue;
      ++shown[level];
      ++total;
      more = true;
    }
  }
  return shown;
}

/// Returns the name, or as much as fits followed by "...".
std::string clipped(const std::string& name) {
  if (text::width_of(name) <= kServiceNameAtMost) return name;
  std::size_t end = kServiceNameAtMost - 3;
  while (end > 0 && (static_cast<unsigned char>(name[end]) & 0xC0U) == 0x80U) --end;  // not inside a character
  return name.substr(0, end) + "...";
}

/// "api", "api +3"
std::string names_of(const LostRow& row) {
  const std::string first = clipped(row.names.front());
  return row.names.size() == 1 ? first : fmt::format("{} +{}", first, row.names.size() - 1);
}

bool leaves_skew(const failure::ServiceLoss& loss) { return !loss.forecast.mend.empty(); }

}  // namespace

Section service_losses_section(const std::vector<failure::ServiceLoss>& losses) {
  Section section;
  if (losses.empty()) return section;
  std::vector<std::vector<LostRow>> levels;
  for (const failure::ServiceLoss& loss : losses) levels.push_back(rows_of(loss.forecast));
  const std::vector<std::size_t> shown = rows_shown(levels);
  Table table{{"worst loss", "service", "replicas", "at once", "after", "when back"}, {}, {}};
  bool all = true;
  for (std::size_t level = 0; level < levels.size(); ++level) {
    all = all && shown[level] == levels[level].size() &&
          std::ranges::all_of(levels[level], [](const LostRow& row) { return row.names.size() == 1; });
    for (std::size_t i = 0; i < shown[level]; ++i) {
      const LostRow& row = levels[level][i];
      table.rows.push_back({i == 0 ? losses[level].id : "", names_of(row)});
      table.rows.back().insert(table.rows.back().end(), row.cells.begin(), row.cells.end());
      const bool skewed = level == 0 && row.skewed;  // the line below the table speaks of it
      table.ranks.push_back(table.ranks.empty() ? 2 : skewed ? 4 : i == 0 ? 5 : 6);
      table.subjects.push_back({table.rows.back().front(), ""});
    }
  }
  section.blocks.emplace_back(std::move(table));
  std::string text =
      std::ranges::any_of(losses, leaves_skew) ? "Skewed: docker service update --force NAME once all is back." : "";
  std::set<std::string> risky;
  for (const failure::ServiceLoss& loss : losses)
    for (const failure::ForceUpdate& update : loss.forecast.mend)
      if (!update.risk.empty()) risky.insert(update.service);
  if (!risky.empty())
    text += fmt::format(" Not {}: a task that moves leaves its data.", text::enumerate({risky.begin(), risky.end()}));
  if (!all) text += text.empty() ? "All services: report --format json" : " All: --format json";
  if (!text.empty()) section.blocks.emplace_back(Paragraph{text, "", "", 0});
  if (const std::string words = assumed_to_start(losses.front().forecast); !words.empty())
    section.blocks.emplace_back(Paragraph{words, "", "", 0});
  return section;
}

}  // namespace planner::report
