// The table of losses against the parts of the application, from small losses to large ones.
// Every single loss is in it: those with the same effect share a row.
// On one screen, an application has a column for all its parts together, and one for the data that may be lost.
// The columns of the workers and the data come last, and have no state.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "planner/base/text/wording.hpp"
#include "planner/output/report/story/lost_data_words.hpp"
#include "planner/output/report/verdict/goal_headlines.hpp"
#include "planner/output/report/verdict/verdict_sections.hpp"
#include "planner/output/report/verdict/workers_column.hpp"

namespace planner::report {
namespace {

constexpr std::size_t kOwnColumnsAtMost = 2;  // data quorums
constexpr int kNamesInACell = 24;             // columns of text
constexpr int kLongCell = 32;                 // it is not repeated
constexpr std::size_t kDigitsOfCases = 6;
constexpr std::size_t kRowsOnScreen = 6;  // A longer table leaves out a first row that the second one implies.

struct PartColumn {
  std::string head;
  application::PartKind kind = application::PartKind::service;
  const application::Part* part = nullptr;  // null: all parts of the kind
};

bool sums_up(const ReportContext& survey) { return survey.is_short() && has_application(survey.facts.cluster); }

std::string head_of(const application::Part& part) {
  if (part.kind == application::PartKind::swarm) return "managers";
  return part.kind == application::PartKind::entry ? application::common_noun(part.id) : part.id;
}

std::vector<PartColumn> part_columns(const ReportContext& survey) {
  std::size_t quorums = 0;
  bool short_names = true;
  for (const application::Part* part : survey.verdict.parts)
    if (part->kind == application::PartKind::quorum) {
      ++quorums;
      short_names = short_names && text::width_of(part->id) <= kNamesInACell;
    }
  const bool own_columns = short_names && quorums <= kOwnColumnsAtMost;
  std::vector<PartColumn> columns;
  for (const application::Part* part : survey.verdict.parts) {
    const bool quorum = part->kind == application::PartKind::quorum;
    if (part->kind == application::PartKind::entry && part->members.total == 0) continue;  // it is only its proxies
    if (quorum ? own_columns : part->kind != application::PartKind::service || part->is_hosts())
      columns.push_back({head_of(*part), part->kind, part});
    else if (columns.empty() || columns.back().kind != part->kind)
      columns.push_back({quorum ? "data quorums" : "services", part->kind});
  }
  return columns;
}

std::string word_of_part(application::PartKind kind, State state) {
  return kind == application::PartKind::swarm ? std::string(state_words(state, kind).one) : cell_word(state);
}

/// "ok, 2 of 3"
std::string cell_of_one(const PartOutcome& hit, bool numbers) {
  const application::Part& part = *hit.part;
  const application::Outcome& outcome = hit.outcome;
  if (outcome.through != nullptr && outcome.stops())
    return fmt::format("{} with {}", cell_word(outcome.state), outcome.through->id);
  numbers = numbers && part.kind != application::PartKind::database && part.kind != application::PartKind::storage;
  const std::string verb = word_of_part(part.kind, outcome.state);
  if (outcome.state == State::works && numbers)
    return fmt::format("{}, {}{} of {}", verb, outcome.left < outcome.left_at_best ? "at least " : "", outcome.left,
                       part.members.total);
  if (outcome.state != State::stops) return verb;
  if (outcome.cause == application::Cause::partition) return verb + ", partitioned";
  if (outcome.cause == application::Cause::no_home) return verb + " at an edge";
  if (outcome.cause > application::Cause::no_home && outcome.cause <= application::Cause::name_servers)
    return verb + " in DNS";
  return numbers
             ? fmt::format("{}, {} of {}", verb, text::range(outcome.left, outcome.left_at_best), part.members.total)
             : verb;
}

/// "redis STOPS, 4 services may stop"
std::string cell_of_many(const std::map<State, std::vector<std::string>>& names, std::string_view noun) {
  std::vector<std::string> clauses;
  for (const auto& [fate, ids] : names) {
    if (fate == State::works || (fate == State::recovers && names.rbegin()->first != fate)) continue;
    std::string who = text::join(ids, " and ");
    if (text::width_of(who) > kNamesInACell) who = text::counted(static_cast<int>(ids.size()), noun);
    clauses.insert(clauses.begin(), fmt::format("{} {}", who, cell_word(fate, ids.size())));
  }
  return clauses.empty() ? cell_word(State::works) : fmt::to_string(fmt::join(clauses, ", "));
}

void add_row(std::string loss, const PartOutcomes& hits, const std::vector<PartColumn>& columns, bool numbers,
             Table& table) {
  std::vector<std::string>& cells = table.rows.emplace_back(1, std::move(loss));
  std::vector<State>& fates = table.fates.emplace_back();
  for (const PartColumn& column : columns) {
    if (column.part != nullptr) {
      const PartOutcome& hit = *std::ranges::find(hits, column.part, &PartOutcome::part);
      cells.push_back(cell_of_one(hit, numbers));
      fates.push_back(hit.outcome.state);
      continue;
    }
    std::map<State, std::vector<std::string>> names{{State::works, {}}};
    for (const PartOutcome& hit : hits)
      if (hit.part->kind == column.kind) names[hit.outcome.state].push_back(hit.part->id);
    cells.push_back(cell_of_many(names, column.kind == application::PartKind::quorum ? "quorum" : "service"));
    fates.push_back(names.rbegin()->first);
  }
}

/// Single losses of one level that have the same effect on every part that has a column.
struct EqualLosses {
  std::vector<model::DomainIndex> domains;
  PartOutcomes hits;  // with the fewest and the most members that any of them leaves
};

using LossEffect = std::vector<std::tuple<const application::Part*, State, application::Cause>>;

LossEffect effect_of(const ReportContext& survey, model::DomainIndex domain, const PartOutcomes& hits) {
  LossEffect effect;
  State worst = State::works;
  for (const PartOutcome& hit : hits) {
    if (!sums_up(survey) || hit.part->kind == application::PartKind::swarm)
      effect.emplace_back(hit.part, hit.outcome.state, hit.outcome.cause);
    else
      worst = std::max(worst, hit.outcome.state);
  }
  const bool no_worker = std::ranges::binary_search(survey.facts.workers.fatal, domain);
  effect.emplace_back(nullptr, worst, no_worker ? application::Cause::pinned : application::Cause::none);
  return effect;
}

std::vector<EqualLosses> equal_losses(const ReportContext& survey, const LevelLosses& level) {
  std::vector<EqualLosses> groups;
  std::map<LossEffect, std::size_t> known;
  for (const auto& [domain, hits] : level.domains) {
    const auto [found, fresh] = known.try_emplace(effect_of(survey, domain, hits), groups.size());
    if (fresh) groups.push_back({{}, hits});
    EqualLosses& group = groups[found->second];
    group.domains.push_back(domain);
    for (std::size_t i = 0; i < std::min(hits.size(), group.hits.size()); ++i) {
      if (hits[i].part != group.hits[i].part) break;
      application::Outcome& all = group.hits[i].outcome;
      all.left = std::min(all.left, hits[i].outcome.left);
      all.left_at_best = std::max(all.left_at_best, hits[i].outcome.left_at_best);
    }
  }
  return groups;
}

void add_single_losses(const ReportContext& survey, const LevelLosses& level, const std::vector<PartColumn>& columns,
                       Table& table) {
  std::vector<EqualLosses> groups = equal_losses(survey, level);
  const auto most = std::ranges::max_element(groups, {}, [](const auto& each) { return each.domains.size(); });
  const bool whole = groups.size() == 1, rest = most->domains.size() > (whole ? 2 : 3);
  if (rest) std::rotate(most, most + 1, groups.end());
  for (const EqualLosses& group : groups) {
    std::vector<std::string> ids;
    for (const model::DomainIndex domain : group.domains)
      ids.push_back(survey.facts.cluster.topology.domains[domain].id);
    add_row(rest && &group == &groups.back() ? fmt::format("any {} {}", whole ? "one" : "other", level.level)
                                             : text::join(ids, " or "),
            group.hits, columns, true, table);
    if (has_workers_column(survey.facts)) table.rows.back().push_back(workers_cell(survey.facts, group.domains));
    if (sums_up(survey))
      table.rows.back().push_back(lost_data_cell(whole ? parts_at_risk(survey.facts, level.level)
                                                       : parts_at_risk(survey.facts, group.domains)));
  }
}

/// The quorum analysis counts the fatal cases, and knows the partitions that several losses cause.
void correct_managers(const quorum::LevelQuorum& level, const quorum::LossOfSome& loss, bool limit, Table& table) {
  const bool partitioned = level.parted_from && loss.lost >= *level.parted_from;
  const bool all = loss.fatal.exact && loss.fatal.decimal == loss.total.decimal;
  std::string& cell = table.rows.back()[1];
  State& fate = table.fates.back().front();
  if (all || (loss.fatal.decimal == "0" && !partitioned)) {
    const bool survives = level.survives >= loss.lost;
    if (survives ? fate != State::unknown || !limit : fate != State::works) return;
    fate = survives ? State::works : State::unknown;
    cell = word_of_part(application::PartKind::swarm, fate);
    return;
  }
  const bool counted = !partitioned && loss.fatal.exact && loss.total.decimal.size() <= kDigitsOfCases;
  fate = State::may_stop;
  cell = word_of_part(application::PartKind::swarm, counted ? State::stops : fate);
  if (counted) cell += fmt::format(" in {} of {} cases", loss.fatal.decimal, loss.total.decimal);
}

/// The most domains that the managers always survive, and the fewest that can stop them.
void add_joint_losses(const ReportContext& survey, const LevelLosses& level, const std::vector<PartColumn>& columns,
                      Table& table) {
  const quorum::LevelQuorum* counted =
      survey.managers ? quorum::find_level(survey.managers->quorum, level.level) : nullptr;
  const int survived = counted == nullptr ? 1 : counted->survives;
  for (const int count : {survived, survived + 1}) {
    if (count < 2 || count >= std::ssize(level.domains)) continue;
    const PartOutcomes hits =
        application::hits_of_any(survey.facts.application, survey.facts.cluster.topology, level.level, count);
    add_row(fmt::format("any {} {}", text::number_word(count), text::plural(level.level)), hits, columns, true, table);
    if (has_workers_column(survey.facts)) table.rows.back().push_back(workers_cell(survey.facts, level.level, count));
    if (sums_up(survey)) table.rows.back().push_back(joint_data_cell(survey.facts, level.level));
    if (counted == nullptr) continue;
    if (const auto loss = std::ranges::find(counted->losses, count, &quorum::LossOfSome::lost);
        loss != counted->losses.end())
      correct_managers(*counted, *loss, hits.front().outcome.cause == application::Cause::limit, table);
  }
}

/// True if the levels differ only in name, as where every region has one zone.
bool repeats(const LevelLosses& inner, const LevelLosses& outer, const model::Topology& topology) {
  const auto same = [](const PartOutcome& a, const PartOutcome& b) {
    return a.part == b.part && a.outcome.state == b.outcome.state && a.outcome.left == b.outcome.left;
  };
  return std::ranges::equal(inner.domains, outer.domains, [&](const auto& a, const auto& b) {
    return topology.domains[a.first].place && topology.domains[b.first].place &&
           std::ranges::equal(a.second, b.second, same);
  });
}

/// Of two levels that differ only in name, the table has the one that a goal names, or else the inner one.
bool is_left_out(const ReportContext& survey, std::size_t at) {
  const std::vector<LevelLosses>& levels = survey.verdict.levels;
  const model::Topology& topology = survey.facts.cluster.topology;
  const auto has_goal = [&](const LevelLosses& level) {
    return std::ranges::any_of(survey.goals, [&](const rules::GoalResult& goal) {
      return goal.survival != nullptr &&
             std::ranges::count(goal.survival->losses, level.level, [](const auto& loss) { return loss.first; }) > 0;
    });
  };
  if (has_goal(levels[at])) return false;
  return (at > 0 && repeats(levels[at - 1], levels[at], topology)) ||
         (at + 1 < levels.size() && has_goal(levels[at + 1]) && repeats(levels[at], levels[at + 1], topology));
}

/// In the row of nodes, "STOPS if db-1 fails" says more than "may stop".
void name_fatal_nodes(const ReportContext& survey, const std::vector<PartColumn>& columns, Table& table) {
  for (const Weakness& weak : survey.verdict.weaknesses) {
    const auto column = std::ranges::find(columns, weak.hit.part, &PartColumn::part);
    const std::string nodes = text::join(weak.lost, " or ");
    if (weak.level != "node" || column == columns.end() || weak.lost.size() != weak.hit.part->fatal.nodes.size() ||
        weak.hit.outcome.state != State::stops || text::width_of(nodes) > kNamesInACell ||
        !has_node_names(survey, weak))
      continue;
    table.rows.back()[static_cast<std::size_t>(column - columns.begin()) + 1] =
        fmt::format("{} if {} fails", word_of_part(weak.hit.part->kind, State::stops), nodes);
    table.fates.back()[static_cast<std::size_t>(column - columns.begin())] = State::stops;
  }
}

Table loss_table(const ReportContext& survey) {
  const std::vector<PartColumn> columns = part_columns(survey);
  Table table{{survey.facts.now ? "if you also lose" : "if you lose"}, {}};
  for (const PartColumn& column : columns) table.head.push_back(column.head);
  add_row("any one node", survey.verdict.any_node, columns, false, table);
  if (has_workers_column(survey.facts)) {
    table.head.emplace_back("workers left");
    table.rows.back().push_back(workers_cell(survey.facts, "node", 1));
  }
  if (sums_up(survey)) table.rows.back().push_back(lost_data_cell(parts_at_risk(survey.facts, "node")));
  name_fatal_nodes(survey, columns, table);
  for (std::size_t i = 0; i < survey.verdict.levels.size(); ++i) {
    if (is_left_out(survey, i)) continue;
    add_single_losses(survey, survey.verdict.levels[i], columns, table);
    add_joint_losses(survey, survey.verdict.levels[i], columns, table);
  }
  return table;
}

/// The worst of each row, and of the parts that have no column. The managers have their own column, and tasks keep
/// running without them.
void add_application_column(const ReportContext& survey, Table& table) {
  const application::Verdict& verdict = survey.verdict;
  const bool has_managers = verdict.parts.front()->kind == application::PartKind::swarm;
  table.head.insert(table.head.begin() + 1, "application");
  for (std::size_t row = 0; row < table.rows.size(); ++row) {
    State state = !verdict.stopped.empty() ? State::stops : !verdict.unchecked.empty() ? State::unknown : State::works;
    const std::span<const State> fates = table.fates[row];
    for (const State each : fates.subspan(has_managers ? 1 : 0)) state = std::max(state, each);
    const bool no_quorum = has_managers && fates.front() >= State::may_stop;
    const State of_tasks = state;
    if (has_managers) state = std::max(state, fates.front());
    table.rows[row].emplace(table.rows[row].begin() + 1, no_quorum ? cell_without_quorum(of_tasks) : cell_word(state));
    table.fates[row].insert(table.fates[row].begin(), state);
  }
  std::set<std::string> nodes;
  bool named = true;
  for (const Weakness& weak : verdict.weaknesses) {
    if (weak.level != "node" || !weak.hit.outcome.stops() || weak.hit.part->kind == application::PartKind::swarm)
      continue;
    if (weak.hit.outcome.state == State::stops) nodes.insert(weak.lost.begin(), weak.lost.end());
    named = named && names_the_loss(survey, weak);
  }
  if (nodes.empty() || !verdict.stopped.empty()) return;
  const std::string names = text::join({nodes.begin(), nodes.end()}, " or ");
  const bool fits = text::width_of(names) <= kNamesInACell;
  if (survey.is_short() && !(named && fits)) return;
  table.rows.front()[1] = cell_word(State::stops) + (fits ? " if " + names + " fails" : " for some nodes");
  table.fates.front().front() = State::stops;
}

/// Keeps the application, the managers, the workers, and the data if any may be lost.
void drop_columns_of_parts(const ReportContext& survey, Table& table) {
  const auto is_swarm = [](const application::Part* part) { return part->kind == application::PartKind::swarm; };
  const std::ptrdiff_t kept = 2 + std::ranges::count_if(survey.verdict.parts, is_swarm);
  const auto is_at_risk = [&](const auto& level) { return !parts_at_risk(survey.facts, level.first).empty(); };
  const bool data = std::ranges::any_of(survey.verdict.states, is_at_risk);
  const auto drop = [&, last = has_workers_column(survey.facts) ? 2 : 1](std::vector<std::string>& row) {
    row.erase(row.begin() + kept, row.end() - last);
    if (!data) row.pop_back();
  };
  table.head.emplace_back("data at risk");
  drop(table.head);
  std::ranges::for_each(table.rows, drop);
  for (std::size_t row = table.rows.size() - 1; data && row > 0; --row)
    if (std::string& cell = table.rows[row].back();
        cell == table.rows[row - 1].back() && text::width_of(cell) > kLongCell)
      cell = "the same";
  for (std::vector<State>& row : table.fates) row.resize(static_cast<std::size_t>(kept) - 1);
}

/// The conditions of a verdict that is a promise stand right below it, and not here.
std::vector<Block> conditions_of_rows(const ReportContext& survey, bool with_heartbeat = true) {
  if (survey.has_no_weak_part() || has_conditions_in_headline(survey) || !survey.facts.unless_shared.paths.empty())
    return {};
  return condition_blocks(goals_promise_application(survey) ? "Beyond the goals, the rows above hold only if"
                          : has_application(survey.facts.cluster)
                              ? "In the rows above, the application survives only if"
                              : "The rows above hold only if",
                          conditions_beyond_goals(survey, with_heartbeat));
}

/// What survives the loss of any one zone also survives that of a node.
void drop_implied_row(Table& table) {
  const auto works = [](const std::vector<State>& row) {
    return std::ranges::all_of(row, [](State each) { return each == State::works; });
  };
  if (table.rows.size() <= kRowsOnScreen || !table.rows[1].front().starts_with("any one") || !works(table.fates[0]) ||
      !works(table.fates[1]))
    return;
  table.rows.erase(table.rows.begin());
  table.fates.erase(table.fates.begin());
}

Section short_losses_section(const ReportContext& survey, bool heartbeat_in_steps) {
  Table table = loss_table(survey);
  if (sums_up(survey)) {
    add_application_column(survey, table);
    drop_columns_of_parts(survey, table);
  } else {
    drop_implied_row(table);
  }
  const auto is_promise = [](const std::vector<State>& row) {
    return !row.empty() && std::ranges::max(row) <= State::recovers;
  };
  const bool promises = std::ranges::any_of(table.fates, is_promise);
  Section section{"", {std::move(table)}, Purpose::losses};
  if (promises) std::ranges::move(conditions_of_rows(survey, !heartbeat_in_steps), std::back_inserter(section.blocks));
  return section;
}

}  // namespace

Section losses_section(const ReportContext& survey, bool heartbeat_in_steps) {
  if (survey.verdict.parts.empty() || model::count_roles(survey.facts.cluster.topology).total() == 1) return {};
  if (survey.is_short()) return short_losses_section(survey, heartbeat_in_steps);
  const bool whole = has_application(survey.facts.cluster), by_node = whole && survey.verdict.levels.empty();
  Table table = by_node ? node_loss_table(survey) : loss_table(survey);
  const std::vector<std::string> notes = loss_notes(survey, table);
  if (whole && !by_node) add_application_column(survey, table);
  Section section{"", {std::move(table)}, Purpose::losses};
  for (const std::string& note : notes) section.blocks.emplace_back(plain(note));
  std::ranges::move(conditions_of_rows(survey), std::back_inserter(section.blocks));
  return section;
}

}  // namespace planner::report
