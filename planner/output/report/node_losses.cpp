// The table of losses for a layout without places: what the loss of each node does to the application, and why.
#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <set>

#include "planner/analysis/application/spots.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/output/report/loss_survey.hpp"

namespace planner::report {
namespace {

using application::Cause;

constexpr std::size_t kNodesInARow = 6, kRowsOfNodes = 8;

/// Losses that have the same name, with what each does to its part.
using Rows = std::vector<std::pair<std::string, Hits>>;

bool hits_only_managers(const model::Topology& topology, const application::Part& part) {
  const auto is_manager = [&](model::NodeIndex node) { return model::role_of(topology, node) == model::Role::manager; };
  return part.fatal_nodes.size() == model::managers_up(topology).size() &&
         std::ranges::all_of(part.fatal_nodes, is_manager);
}

Rows weak_rows(const Survey& survey) {
  Rows rows;
  std::map<std::string, std::size_t> known;
  for (const Weakness& weak : survey.verdict.weaknesses) {
    const bool named = weak.hit.outcome.stops() && weak.lost.size() <= kNodesInARow;
    const bool managers = weak.hit.outcome.stops() && weak.lost.size() > 1 &&
                          hits_only_managers(survey.facts.cluster.topology, *weak.hit.part);
    std::string loss = managers ? "any one manager" : named ? text::join(weak.lost, " or ") : "any one node";
    const bool some = weak.hit.outcome.stops() && !managers &&
                      weak.hit.part->fatal_nodes.size() < survey.facts.cluster.topology.nodes.size();
    if (some && (!named || (rows.size() >= kRowsOfNodes && !known.contains(loss)))) loss = "some other node";
    const auto [found, fresh] = known.try_emplace(loss, rows.size());
    if (fresh) rows.emplace_back(loss, Hits());
    rows[found->second].second.push_back(weak.hit);
  }
  if (!rows.empty() && rows.front().first == "some other node") rows.front().first = "one of some nodes";
  return rows;
}

std::string short_reason(const Hit& hit) {
  const std::string name = part_name(*hit.part);
  if (hit.outcome.state == State::unknown) return name + ": see above";
  if (hit.part->is_member()) return fmt::format("a client names only {}", name);
  if (hit.outcome.cause == Cause::data)
    return fmt::format("{} {} its data there", name, hit.outcome.by_choice() ? "may have" : "has");
  if (hit.outcome.cause == Cause::pinned) return name + " cannot move";
  return fmt::format("{}: {}", name, why_it_stops(hit));
}

void add_row(std::string loss, State state, std::string word, std::string why, Table& table) {
  table.rows.push_back({std::move(loss), std::move(word), std::move(why)});
  table.fates.push_back({state});
}

/// What is left when no weak part is hit.
void add_other_nodes(const Survey& survey, Table& table) {
  const application::Application& all = survey.facts.application;
  std::set<model::NodeIndex> fatal;
  for (const Weakness& weak : survey.verdict.weaknesses)
    fatal.insert(weak.hit.part->fatal_nodes.begin(), weak.hit.part->fatal_nodes.end());
  if (fatal.size() == survey.facts.cluster.topology.nodes.size()) return;
  const auto is_other = [&](const std::pair<application::SpotIndex, int>& each) {
    return !all.spots[each.first].node || !fatal.contains(*all.spots[each.first].node);
  };
  std::vector<std::string> names;
  double seconds = 0;
  for (const auto& [part, longest] : interrupted_parts(survey.verdict)) {
    if (!fatal.empty() && std::ranges::none_of(application::most_on_spots(all, *part), is_other)) continue;
    names.push_back(part->id);
    seconds = std::max(seconds, longest);
  }
  const std::string loss = table.rows.empty() ? "any one node" : "any other node";
  if (!survey.verdict.stopped.empty())
    add_row(loss, State::stops, "STOPS", survey.verdict.stopped.front()->id + " does not work even now", table);
  else if (survey.verdict.unknown_with_a_node())
    add_row(loss, State::unknown, "not known", "see above", table);
  else if (names.empty())
    add_row(loss, State::works, "works", "every part has enough tasks elsewhere", table);
  else
    add_row(loss, State::recovers, fmt::format("back within {:.0f} s", std::ceil(seconds)),
            "Swarm restarts " + any_of_names(names, " and "), table);
}

}  // namespace

std::string_view word_for(State state) {
  constexpr std::string_view kWords[] = {"works", "recovers", "not known", "may stop", "STOPS"};
  return kWords[static_cast<std::size_t>(state)];
}

Table node_loss_table(const Survey& survey) {
  constexpr std::size_t kReasonsInARow = 2;
  Table table{{survey.facts.now ? "if you also lose" : "if you lose", "application", "why"}, {}};
  bool all_nodes = false;
  for (const auto& [loss, hits] : weak_rows(survey)) {
    std::vector<std::string> reasons;
    State state = State::works;
    for (const Hit& hit : hits) {
      state = std::max(state, hit.outcome.state);
      if (reasons.size() < kReasonsInARow) reasons.push_back(short_reason(hit));
    }
    if (hits.size() > kReasonsInARow)
      reasons.push_back(text::counted(static_cast<int>(hits.size() - kReasonsInARow), "more part"));
    add_row(loss, state, std::string(word_for(state)), fmt::to_string(fmt::join(reasons, "; ")), table);
    all_nodes = all_nodes || loss == "any one node";
  }
  if (!all_nodes) add_other_nodes(survey, table);
  if (!survey.managers || survey.managers->quorum.tolerated == 0) return table;
  const quorum::Quorum& quorum = survey.managers->quorum;
  add_row(fmt::format("any {} managers", text::number_word(quorum.tolerated + 1)), State::stops, "STOPS",
          fmt::format("the Swarm needs {} of its {} managers", quorum.majority, quorum.managers), table);
  return table;
}

}  // namespace planner::report
