// The table of losses: what dies, how many managers are left, whether the quorum holds, how many more may fail. Inner
// levels come first, so that the rows get worse from top to bottom. A level with many domains shows only the losses at
// which the result changes.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/text/wording.hpp"
#include "planner/output/report/outlook.hpp"
#include "planner/output/report/story.hpp"

namespace planner::report {
namespace {

constexpr std::size_t kRowsOfALevel = 4;  // domains of a level that get a row each
constexpr std::size_t kRowsOfTheTable = 13;
constexpr std::size_t kRowsALevel = 7;
constexpr std::size_t kNameAtMost = 28;
constexpr std::size_t kSharedNameAtMost = 24;
constexpr std::size_t kDigitsAtMost = 6;  // longer counts are not printed

/// If there are too many rows, those with the highest rank are dropped first. Rank 0 always stays.
struct Row {
  std::vector<std::string> cells;
  int rank = 0;
  std::optional<RowSubject> counted = {};  // set if the first cell has a count
};

std::string more_may_fail(const quorum::Quorum& quorum, int left) {
  return left < quorum.majority ? "-" : std::to_string(left - quorum.majority);
}

Row domain_row(const Outlook& outlook, const quorum::DomainQuorum& entry, std::string name, int rank) {
  if (entry.parts(outlook.quorum.majority))
    return {{std::move(name), fmt::format("{}, {} on a side", entry.left, entry.side), "LOST, parted", "-"}, 0};
  return {{std::move(name), std::to_string(entry.left), entry.kept ? "kept" : "LOST",
           more_may_fail(outlook.quorum, entry.side)},
          rank};
}

std::string verdict_of(const quorum::LossOfSome& loss) {
  if (loss.fatal.decimal == "0") return "kept";
  if (loss.fatal.decimal.size() > kDigitsAtMost || loss.total.decimal.size() > kDigitsAtMost)
    return loss.fatal.exact && loss.fatal.decimal == loss.total.decimal ? "LOST in all" : "LOST in some";
  return fmt::format("LOST in {}{} of {}", loss.fatal.exact ? "" : "at least ", loss.fatal.decimal, loss.total.decimal);
}

Row some_row(const Outlook& outlook, const quorum::LevelQuorum& of, const quorum::LossOfSome& loss, int rank) {
  const std::string& level = of.level;
  const bool known = loss.exact;
  if (of.parted_from && loss.lost >= *of.parted_from && known) {
    // The counts do not include losses that partition the managers, so they are a lower bound.
    const bool all = loss.fatal.exact && loss.fatal.decimal == loss.total.decimal;
    const std::string some = loss.fatal.decimal == "0" || loss.fatal.decimal.size() > kDigitsAtMost
                                 ? std::string("LOST in some")
                                 : fmt::format("LOST in {} or more of {}", loss.fatal.decimal, loss.total.decimal);
    return {{fmt::format("any {}", text::counted(loss.lost, level)), text::range(loss.least_left, loss.most_left),
             all ? verdict_of(loss) : some, "-"},
            rank};
  }
  return {{fmt::format("any {}", text::counted(loss.lost, level)),
           known ? text::range(loss.least_left, loss.most_left) : "not known", verdict_of(loss),
           known ? more_may_fail(outlook.quorum, loss.least_left) : "-"},
          rank};
}

bool is_fatal(const quorum::LossOfSome& loss) { return loss.fatal.decimal != "0"; }

/// Rows for a single loss, the largest number of losses that is always survived, and the smallest that can be fatal.
std::vector<Row> turning_points(const Outlook& outlook, const quorum::LevelQuorum& level, bool named) {
  std::vector<Row> rows;
  for (std::size_t i = named ? 1 : 0; i < level.losses.size(); ++i) {
    const quorum::LossOfSome& loss = level.losses[i];
    const bool last_kept = i + 1 == level.losses.size() || is_fatal(level.losses[i + 1]);
    if (i > 0 && !last_kept && !is_fatal(loss)) continue;
    rows.push_back(some_row(outlook, level, loss, is_fatal(loss) ? 1 : last_kept ? 2 : 3));
  }
  return rows;
}

bool contains(const std::vector<const quorum::DomainQuorum*>& entries, const quorum::DomainQuorum& entry) {
  return std::find(entries.begin(), entries.end(), &entry) != entries.end();
}

/// Adds the row "us.west.az-1 + 1 manager" if no further manager may fail after the loss of the domain.
void add_second_blow(const Outlook& outlook, const quorum::DomainQuorum& entry, std::vector<Row>& rows) {
  if (!entry.kept || entry.managers == 0 || entry.left != outlook.quorum.majority) return;
  rows.push_back(
      {{fmt::format("{} + 1 manager", domain_of(outlook, entry).id), std::to_string(entry.left - 1), "LOST", "-"}, 4});
}

std::vector<const quorum::DomainQuorum*> with_managers(const Outlook& outlook, const std::string& level) {
  std::vector<const quorum::DomainQuorum*> result;
  for (const quorum::DomainQuorum& entry : outlook.quorum.domains)
    if (entry.managers > 0 && domain_of(outlook, entry).level == level && !contains(outlook.whole, entry))
      result.push_back(&entry);
  return result;
}

/// One row per domain, with its number of managers if there is room. Two domains with equally many managers share a
/// row.
std::vector<Row> named_rows(const Outlook& outlook, const std::vector<const quorum::DomainQuorum*>& entries) {
  const quorum::DomainQuorum& first = *entries.front();
  if (entries.size() == 2 && first.managers == entries[1]->managers) {
    const std::string either = domain_of(outlook, first).id + " or " + domain_of(outlook, *entries[1]).id;
    const std::string both = fmt::format("{} ({} each)", either, first.managers);
    if (both.size() <= kSharedNameAtMost) {
      Row row = domain_row(outlook, first, both, 1);
      row.counted = RowSubject{either, std::to_string(first.managers)};
      return {row};
    }
  }
  std::vector<Row> rows;
  for (const quorum::DomainQuorum* entry : entries) {
    const std::string& id = domain_of(outlook, *entry).id;
    const std::string count = text::counted(entry->managers, "manager");
    const std::string full = fmt::format("{} ({})", id, count);
    rows.push_back(domain_row(outlook, *entry, full.size() <= kNameAtMost ? full : id, entry->kept ? 3 : 1));
    if (full.size() <= kNameAtMost) rows.back().counted = RowSubject{id, count};
  }
  return rows;
}

/// Adds places whose loss partitions the managers, because traffic passes through them. They may hold no manager.
void add_parting(const Outlook& outlook, const std::string& level, std::vector<Row>& rows) {
  for (const quorum::DomainQuorum* entry : outlook.parting)
    if (domain_of(outlook, *entry).level == level && rows.size() < kRowsALevel)
      rows.push_back(domain_row(outlook, *entry, domain_of(outlook, *entry).id, 0));
}

std::vector<Row> level_rows(const Outlook& outlook, const quorum::LevelQuorum& level) {
  const std::vector<const quorum::DomainQuorum*> entries = with_managers(outlook, level.level);
  if (entries.empty()) return {};
  const bool named = level.level == outlook.level || is_declared(domain_of(outlook, *entries.front()));
  if (entries.size() > kRowsOfALevel || !named) {
    std::vector<Row> rows = turning_points(outlook, level, false);
    for (const quorum::DomainQuorum* entry : fatal_at(outlook, level.level))
      if (rows.size() < kRowsALevel) rows.push_back(domain_row(outlook, *entry, domain_of(outlook, *entry).id, 1));
    add_parting(outlook, level.level, rows);
    return rows;
  }
  std::vector<Row> rows = named_rows(outlook, entries);
  if (std::ranges::none_of(entries,
                           [&](const quorum::DomainQuorum* entry) { return entry->parts(outlook.quorum.majority); }))
    add_parting(outlook, level.level, rows);
  const std::vector<Row> points = turning_points(outlook, level, true);
  rows.insert(rows.end(), points.begin(), points.end());
  std::vector<Row> second;
  for (const quorum::DomainQuorum* entry : entries) add_second_blow(outlook, *entry, second);
  if (second.size() == 1 && level.survives > 0) rows.push_back(second.front());
  return rows;
}

/// If exactly two outermost places hold all managers: a row for a cut between them.
std::vector<Row> cut_apart(const Outlook& outlook) {
  std::vector<const quorum::DomainQuorum*> sides;
  for (const quorum::DomainQuorum& entry : outlook.quorum.domains)
    if (entry.managers > 0 && domain_of(outlook, entry).level == outlook.level) sides.push_back(&entry);
  if (outlook.level.empty() || sides.size() != 2) return {};
  const int first = sides[0]->managers;
  const int second = sides[1]->managers;
  if (first + second != outlook.quorum.up) return {};
  const std::string& a = domain_of(outlook, *sides[0]).id;
  const std::string& b = domain_of(outlook, *sides[1]).id;
  const int larger = std::max(first, second);
  const std::string verdict = larger < outlook.quorum.majority ? std::string("LOST, both sides")
                                                               : fmt::format("kept in {}", first > second ? a : b);
  return {{{fmt::format("{} and {} cut apart", a, b), fmt::format("{} | {}", first, second), verdict,
            more_may_fail(outlook.quorum, larger)},
           1}};
}

Row single_managers(const quorum::Quorum& quorum) {
  if (quorum.managers == 1) return {{"the only manager", "0", "LOST", "-"}, 0};
  if (quorum.tolerated == 0) return {{"any 1 manager", std::to_string(quorum.up - 1), "LOST", "-"}, 0};
  return {{fmt::format("any {} / any {} managers", quorum.tolerated, quorum.tolerated + 1),
           fmt::format("{} / {}", quorum.majority, quorum.majority - 1), "kept / LOST", "0 / -"},
          0};
}

void drop_least_telling(std::vector<Row>& rows) {
  while (rows.size() > kRowsOfTheTable) {
    const auto worst =
        std::max_element(rows.begin(), rows.end(), [](const Row& a, const Row& b) { return a.rank < b.rank; });
    if (worst->rank == 0) return;
    rows.erase(worst);
  }
}

/// Names the smallest fatal sets of the outermost level at which only some sets of that size are fatal.
std::string smallest_sets(const Outlook& outlook) {
  for (const quorum::LevelQuorum& level : outlook.quorum.levels) {
    if (level.level == "node" || level.losses.empty()) continue;
    const quorum::LossOfSome& loss = level.losses.back();
    if (loss.lost < 2 || !is_fatal(loss) || !loss.fatal.exact || loss.fatal.decimal == loss.total.decimal) continue;
    std::vector<std::string> members;
    std::vector<std::string> sets;
    for (const std::vector<std::string>& set : level.cut_sets.sets) {
      if (static_cast<int>(set.size()) != loss.lost) continue;
      sets.push_back(text::join(set, " + "));
      for (const std::string& id : set)
        if (std::find(members.begin(), members.end(), id) == members.end()) members.push_back(id);
    }
    if (std::to_string(sets.size()) != loss.fatal.decimal) continue;
    if (sets.size() <= 2) return fmt::format("LOST by {}.", text::join(sets, ", and by "));
    const std::size_t size = members.size();
    const bool all_but_one = static_cast<std::size_t>(loss.lost) + 1 == size && sets.size() == size;
    const bool all_pairs = loss.lost == 2 && sets.size() == size * (size - 1) / 2;
    if (size <= 6 && (all_but_one || all_pairs))
      return fmt::format("LOST by any {} of {}.", text::number_word(loss.lost), text::join(members, ", "));
  }
  return "";
}

}  // namespace

Section losses_section(const Outlook& outlook) {
  std::vector<Row> rows;
  const std::vector<quorum::LevelQuorum>& levels = outlook.quorum.levels;
  const auto append = [&](const std::vector<Row>& more) { rows.insert(rows.end(), more.begin(), more.end()); };
  for (const std::string_view place : {"rack", "zone", "region", "group"})
    for (const quorum::LevelQuorum& level : levels)
      if (level.level == place) append(level_rows(outlook, level));
  append(cut_apart(outlook));
  for (const quorum::LevelQuorum& level : levels)
    if (level.level != "rack" && level.level != "zone" && level.level != "region" && level.level != "group" &&
        level.level != "node")
      append(level_rows(outlook, level));
  if (!outlook.whole.empty())
    append({domain_row(outlook, *outlook.whole.front(),
                       domain_of(outlook, *outlook.whole.front()).id + ", all there is", 5)});
  append({single_managers(outlook.quorum)});
  const std::size_t all = rows.size();
  drop_least_telling(rows);
  Table table{{"dies", "managers left", "quorum", "more may fail then"}, {}, {}, static_cast<int>(all - rows.size())};
  for (Row& row : rows) {
    table.subjects.push_back(row.counted.value_or(RowSubject{row.cells.front(), ""}));
    table.rows.push_back(std::move(row.cells));
    table.ranks.push_back(row.rank);
  }
  Section section{"", {table}};
  if (const std::string sets = smallest_sets(outlook); !sets.empty())
    section.blocks.emplace_back(Paragraph{sets, "", "", 0});
  return section;
}

}  // namespace planner::report
