#include "planner/output/report/story/lost_data_words.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <cstdint>

#include "planner/analysis/application/part_words.hpp"
#include "planner/base/text/wording.hpp"

namespace planner::report {
namespace {

using application::DataLost;
using application::Part;

/// Holds a verb phrase for one part and for several.
struct Predicate {
  std::string_view singular, plural;
};

enum Clause : std::uint8_t { kAll, kAllOfTasks, kRecent, kAsStorage, kNone, kUnknown };

constexpr std::array<Predicate, kUnknown> kPredicates{{
    {"can lose all its data", "can lose all their data"},
    {"loses the data that it stored there", "lose the data that they stored there"},
    {"can lose its last writes", "can lose their last writes"},
    {"is as safe as its network storage", "are as safe as their network storage"},
    {"loses nothing", "lose nothing"},
}};

Clause clause_for(const Part& part, DataLost lost) {
  const bool has_server =
      std::ranges::any_of(part.members.groups, [](const auto& group) { return !group.servers.empty(); });
  const bool several_tasks = part.members.total > 1 && !has_server &&
                             (part.kind == application::PartKind::service || !part.members.needs_all.empty());
  if (lost == DataLost::all) return several_tasks ? kAllOfTasks : kAll;
  if (lost == DataLost::none) return part.service.data.storage.empty() || has_server ? kNone : kAsStorage;
  return lost == DataLost::recent ? kRecent : kUnknown;
}

}  // namespace

std::string lost_data_clauses(const PartsLosing& parts) {
  std::array<std::vector<std::string>, kUnknown + 1> names;
  for (const auto& [part, what] : parts) names.at(clause_for(*part, what)).push_back(application::part_name(*part));
  std::vector<std::string> clauses;
  for (std::size_t clause = 0; clause < kPredicates.size(); ++clause)
    if (const std::vector<std::string>& own = names.at(clause); !own.empty())
      clauses.push_back(fmt::format("{} {}", application::any_of_names(own, " and "),
                                    own.size() == 1 ? kPredicates.at(clause).singular : kPredicates.at(clause).plural));
  if (const std::vector<std::string>& own = names.back(); !own.empty())
    clauses.push_back(
        fmt::format("it is unknown what {} {}, because the input does not show how the data is replicated",
                    application::any_of_names(own, " and "), own.size() == 1 ? "loses" : "lose"));
  return fmt::to_string(fmt::join(clauses, "; "));
}

std::string lost_data_sentence(const std::string& lost, const PartsLosing& parts) {
  return fmt::format("if {}, {}.", lost, lost_data_clauses(parts));
}

PartsLosing parts_at_risk(const rules::Facts& facts, std::string_view level) {
  const std::string& only = facts.cluster.only_stack;
  const auto is_shown = [&](const Part& part) { return only.empty() || part.required || part.stack == only; };
  PartsLosing parts;
  for (const application::DataLostByLevel& each : facts.lost_data)
    for (const auto& [name, lost] : each.levels)
      if (name == level && lost != DataLost::none && is_shown(*each.part)) parts.emplace_back(each.part, lost);
  return parts;
}

PartsLosing parts_at_risk(const rules::Facts& facts, const std::vector<model::DomainIndex>& domains) {
  std::vector<application::HostLoss> losses;
  losses.reserve(domains.size());
  for (const model::DomainIndex domain : domains) losses.push_back(application::loss_of(facts.application, domain));
  PartsLosing parts;
  for (const auto& [part, most] : parts_at_risk(facts, facts.cluster.topology.domains[domains.front()].level)) {
    DataLost worst = DataLost::none;
    for (std::size_t i = 0; i < losses.size() && worst < most; ++i)
      worst = std::max(worst, application::data_lost(facts.cluster, facts.application, *part, losses[i]));
    if (worst != DataLost::none) parts.emplace_back(part, worst);
  }
  return parts;
}

std::string joint_data_cell(const rules::Facts& facts, std::string_view level) {
  const PartsLosing parts = parts_at_risk(facts, level);
  const auto loses_all = [](const auto& each) { return clause_for(*each.first, each.second) == kAll; };
  const bool no_more_to_lose = parts.size() == facts.lost_data.size() && std::ranges::all_of(parts, loses_all);
  return no_more_to_lose ? lost_data_cell(parts) : "not checked";
}

std::string lost_data_cell(const PartsLosing& parts) {
  constexpr std::pair<Clause, std::string_view> kAmounts[] = {{kAll, "all data in"},
                                                              {kAllOfTasks, "part of the data of"},
                                                              {kRecent, "the last writes of"},
                                                              {kUnknown, "unknown for"}};
  std::vector<std::string> clauses;
  for (const auto& [clause, amount] : kAmounts) {
    std::vector<std::string> names;
    for (const auto& [part, lost] : parts)
      if (clause_for(*part, lost) == clause) names.push_back(application::part_name(*part));
    if (!names.empty()) clauses.push_back(fmt::format("{} {}", amount, application::any_of_names(names, " and ")));
  }
  return clauses.empty() ? "none" : fmt::to_string(fmt::join(clauses, "; "));
}

std::vector<Block> lost_data_blocks(const rules::Facts& facts) {
  if (facts.lost_data.empty()) return {};
  std::vector<std::pair<std::vector<std::string>, PartsLosing>> by_levels;
  for (std::size_t level = 0; level < facts.verdict.states.size(); ++level) {
    PartsLosing parts;
    for (const application::DataLostByLevel& each : facts.lost_data)
      parts.emplace_back(each.part, each.levels[level].second);
    if (by_levels.empty() || by_levels.back().second != parts) by_levels.emplace_back().second = std::move(parts);
    by_levels.back().first.push_back("one " + facts.verdict.states[level].first);
  }
  std::string words;
  for (const auto& [levels, parts] : by_levels) {
    const std::string sentence = lost_data_sentence(text::join(levels, " or ") + " never returns", parts);
    words += words.empty() ? sentence : " I" + sentence.substr(1);
  }
  return {Paragraph{words + backups_words(facts.cluster), "Data:", "", 0}};
}

std::string backups_words(const model::Cluster& cluster) {
  std::vector<std::string> backups;
  if (cluster.database && !cluster.database->backups.empty())
    backups.push_back("of the database in " + text::enumerate(cluster.database->backups));
  for (std::size_t i = 0; i < cluster.roles.size(); ++i)
    if (cluster.roles[i].makes_backups) backups.push_back("that " + cluster.services[i].name + " makes");
  return backups.empty() ? "" : fmt::format(" This does not count the backups {}.", text::enumerate(backups));
}

}  // namespace planner::report
