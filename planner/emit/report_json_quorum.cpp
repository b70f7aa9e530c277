// "quorum" of the JSON report. Order and meaning of the keys are documented and must not change.
#include <nlohmann/json.hpp>

#include "planner/emit/report_json.hpp"

namespace planner::emit {
namespace {

constexpr std::size_t kNamedPicks = 100;

bool beyond_doubles(const std::string& decimal) {
  const std::string limit = "9007199254740992";  // 2^53
  return decimal.size() > limit.size() || (decimal.size() == limit.size() && decimal > limit);
}

Json json_cut_sets(const quorum::CutSets& cuts) {
  Json json;
  json["smallest"] = cuts.smallest ? Json(*cuts.smallest) : Json(nullptr);
  if (cuts.count.exact) {
    json["count"] = json_count(cuts.count.decimal);
  } else {
    json["count"] = nullptr;
    json["at_least"] = json_count(cuts.count.decimal);
  }
  json["sets"] = cuts.sets;
  json["truncated"] = cuts.truncated;
  if (cuts.within) json["within"] = *cuts.within;
  return json;
}

Json json_patterns(const quorum::CutSets& cuts) {
  Json json = Json::array();
  for (const quorum::CutPattern& pattern : cuts.patterns) {
    Json picks = Json::array();
    for (const quorum::CutPick& pick : pattern.picks) {
      picks.push_back({{"any", pick.count}, {"of", pick.of.size()}});
      if (pick.of.size() <= kNamedPicks) picks.back()["ids"] = pick.of;
    }
    json.push_back(std::move(picks));
  }
  return json;
}

Json json_domains(const model::Cluster& cluster, const quorum::Quorum& quorum) {
  Json json = Json::array();
  for (const quorum::DomainQuorum& entry : quorum.domains) {
    const model::FailureDomain& domain = cluster.topology.domains[entry.domain];
    json.push_back({{"id", domain.id},
                    {"level", domain.level},
                    {"managers", entry.managers},
                    {"left", entry.left},
                    {"quorum", entry.side >= quorum.majority}});
    if (entry.side < entry.left) json.back()["side"] = entry.side;
  }
  return json;
}

/// Adds the latency and downtime goals that could be judged.
void add_time_goals(const failure::Limits& limits, Json& json) {
  if (const auto& latency = limits.commit_latency)
    json.push_back({{"goal", "commit_latency"},
                    {"most_ms", latency->allowed},
                    {"met", latency->met},
                    {"worst_ms", latency->found}});
  if (const auto& downtime = limits.downtime)
    json.push_back({{"goal", "downtime"},
                    {"most_minutes_per_year", downtime->allowed},
                    {"met", downtime->met},
                    {"minutes_per_year", downtime->found}});
}

Json json_goals(const rules::Facts& facts) {
  const model::Cluster& cluster = facts.cluster;
  const quorum::Quorum& quorum = *facts.quorum;
  Json json = Json::array();
  const std::vector<model::SurvivalGoal>& goals = cluster.goals.survive;
  for (std::size_t i = 0; i < goals.size() && i < quorum.goals.size(); ++i) {
    Json losses = Json::array();
    for (const auto& [level, count] : goals[i].losses) losses.push_back({{"level", level}, {"count", count}});
    const std::string name =
        goals[i].together || goals[i].losses.empty() ? "survive_together" : "survive." + goals[i].losses[0].first;
    json.push_back({{"goal", name},
                    {"losses", losses},
                    {"met", quorum.goals[i].met},
                    {"proved", quorum.goals[i].proved},
                    {"witness", quorum.goals[i].witness},
                    {"left", quorum.goals[i].left}});
    if (quorum.goals[i].parted) json.back()["parted"] = true;
  }
  if (const auto& managers = facts.limits.max_managers)
    json.push_back({{"goal", "max_managers"}, {"most", static_cast<int>(managers->allowed)}, {"met", managers->met}});
  add_time_goals(facts.limits, json);
  return json;
}

}  // namespace

Json json_count(const std::string& decimal) {
  if (beyond_doubles(decimal)) return decimal;
  return std::stoull(decimal);
}

Json json_quorum(const rules::Facts& facts) {
  const model::Cluster& cluster = facts.cluster;
  const quorum::Quorum& quorum = facts.now ? *facts.now : *facts.quorum;
  Json json = {
      {"managers", quorum.managers}, {"majority", quorum.majority}, {"tolerated", quorum.managers - quorum.majority}};
  json["survives"] = Json::object();
  for (const quorum::LevelQuorum& level : quorum.levels) json["survives"][level.level] = level.survives;
  Json unproved = Json::array();
  for (const quorum::LevelQuorum& level : quorum.levels)
    if (!level.survives_proved) unproved.push_back(level.level);
  if (!unproved.empty()) json["survives_unproved"] = std::move(unproved);
  if (!quorum.parting_proved) json["domains_unproved"] = true;
  json["spare"] = Json::object();
  for (const quorum::LevelQuorum& level : quorum.levels)
    json["spare"][level.level] = level.spare ? Json(*level.spare) : Json(nullptr);
  json["domains"] = json_domains(cluster, quorum);
  json["cut_sets"] = Json::object();
  for (const quorum::LevelQuorum& level : quorum.levels) json["cut_sets"][level.level] = json_cut_sets(level.cut_sets);
  json["mixed"] = json_cut_sets(quorum.mixed);
  json["patterns"] = Json::object();
  for (const quorum::LevelQuorum& level : quorum.levels)
    if (!level.cut_sets.patterns.empty()) json["patterns"][level.level] = json_patterns(level.cut_sets);
  json["one_away"] = {{"fatal", facts.one_away.fatal},
                      {"last_straw", facts.one_away.last_straw},
                      {"buys_nothing", facts.one_away.buys_nothing}};
  add_survival(facts, json);
  json["goals"] = json_goals(facts);
  return json;
}

}  // namespace planner::emit
