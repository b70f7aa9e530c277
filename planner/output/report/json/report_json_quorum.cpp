// "quorum" of the JSON report. Order and meaning of the keys are documented and must not change.
#include <nlohmann/json.hpp>

#include "planner/analysis/failure/failover.hpp"
#include "planner/analysis/links/change_times.hpp"
#include "planner/base/docker/heartbeat.hpp"
#include "planner/output/report/json/report_json.hpp"

namespace planner::report {
namespace {

constexpr std::size_t kNamedPicks = 100;

bool beyond_doubles(const std::string& decimal) {
  const std::string limit = "9007199254740992";  // 2^53
  return decimal.size() > limit.size() || (decimal.size() == limit.size() && decimal > limit);
}

Json json_cut_sets(const quorum::CutSets& cuts) {
  constexpr std::size_t kMostKeys = 6;
  Json json = json_object_for(kMostKeys);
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

Json json_loss(const chance::QuorumLoss& loss) {
  Json json = {{"probability", loss.total.probability},
               {"error_bound", loss.total.error_bound},
               {"minutes_per_year", loss.total.probability * chance::kMinutesPerYear},
               {"if_independent", loss.if_independent}};
  if (!loss.total.complete) json["complete"] = false;
  if (loss.with_links) json["with_links"] = *loss.with_links;
  if (!loss.no_links_reason.empty()) json["with_links_absent"] = loss.no_links_reason;
  if (loss.importance.empty()) json["importance_absent"] = "too many managers or crossing failure domains";
  json["importance"] = Json::array();
  for (const chance::Weight& weight : loss.importance)
    json["importance"].push_back({{"id", weight.id}, {"level", weight.level}, {"birnbaum", weight.birnbaum}});
  if (const std::optional<chance::OneMoreZone>& more = loss.one_more_zone)
    json["one_more_zone"] = {{"moved_from", more->moved_from.empty() ? Json(nullptr) : Json(more->moved_from)},
                             {"managers", more->managers},
                             {"probability", more->probability},
                             {"minutes_per_year", more->probability * chance::kMinutesPerYear}};
  return json;
}

Json json_element(const links::NamedPartitions& partitions, const links::RoutingElement& element) {
  const auto index = static_cast<std::size_t>(element.index);
  if (element.kind == links::ElementKind::site) return partitions.sites[index];
  return partitions.links[index];
}

Json json_cuts(const links::NamedPartitions& partitions, const links::PartitionCuts& cuts) {
  Json json;
  json["smallest"] = cuts.smallest ? Json(*cuts.smallest) : Json(nullptr);
  json["count"] = cuts.count.exact ? json_count(cuts.count.decimal) : Json(nullptr);
  if (!cuts.count.exact) json["at_least"] = json_count(cuts.count.decimal);
  json["sets"] = Json::array();
  for (const std::vector<links::RoutingElement>& set : cuts.sets) {
    Json elements = Json::array();
    for (const links::RoutingElement& element : set) elements.push_back(json_element(partitions, element));
    json["sets"].push_back(std::move(elements));
  }
  json["truncated"] = cuts.truncated;
  if (cuts.within) json["within"] = *cuts.within;
  return json;
}

Json json_partitions(const links::NamedPartitions& partitions) {
  Json json;
  json["articulation"] = Json::array();
  for (const int site : partitions.found.single.articulation)
    json["articulation"].push_back(partitions.sites[static_cast<std::size_t>(site)]);
  json["bridges"] = Json::array();
  for (const int link : partitions.found.single.bridges)
    json["bridges"].push_back(Json(partitions.links[static_cast<std::size_t>(link)]));
  if (!partitions.found.single.bridges_complete) json["bridges_complete"] = false;
  json["link_cuts"] = json_cuts(partitions, partitions.found.link_cuts);
  json["mixed_cuts"] = json_cuts(partitions, partitions.found.mixed_cuts);
  return json;
}

Json json_latency(const model::Cluster& cluster, const links::LatencyJudged& judged) {
  const links::Latency& latency = *judged.latency;
  const auto id = [&](model::PlaceIndex place) { return cluster.topology.places[place].id; };
  Json json = {{"estimated", latency.estimated}, {"leaders", Json::array()}};
  for (const links::Leader& leader : latency.leaders) {
    const links::ChangeTimes times = links::change_times(leader.commit_ms, 0);
    json["leaders"].push_back({{"place", id(leader.place)},
                               {"commit_ms", leader.commit_ms},
                               {"slow_ms", times.slow_ms},
                               {"in_a_row_ms", times.in_a_row_ms ? Json(*times.in_a_row_ms) : Json(nullptr)}});
  }
  json["operators"] = Json::array();
  for (const links::Operator& each : latency.operators)
    json["operators"].push_back(
        {{"place", id(each.place)},
         {"change_ms", {{"best", each.best_ms}, {"typical", each.typical_ms}, {"slow", each.slow_ms}}},
         {"service_update_ms",
          {{"best", each.update_best_ms}, {"mean", each.update_mean_ms}, {"worst", each.update_worst_ms}}}});
  for (const auto& [key, time] : {std::pair("form_s", latency.form), std::pair("elect_s", latency.elect)})
    json[key] = time ? Json::array({time->least, time->most}) : Json(nullptr);
  json["best_ms"] = latency.best_ms;
  json["mean_ms"] = latency.mean_ms;
  json["worst_ms"] = latency.worst_ms;
  if (latency.worst_after_loss) {
    json["worst_after_loss_ms"] = latency.worst_after_loss->commit_ms;
    json["worst_after_loss"] = {{"lost", latency.worst_after_loss->lost},
                                {"leader", id(latency.worst_after_loss->place)}};
  } else {
    json["worst_after_loss_ms"] = nullptr;
    if (!judged.reason.empty()) json["worst_after_loss_absent"] = judged.reason;
  }
  json["longest_rtt"] = {{"between", {id(latency.longest_from), id(latency.longest_to)}},
                         {"ms", latency.longest_rtt_ms}};
  return json;
}

Json json_span(const failure::Span& span) { return Json::array({span.least, span.most}); }

/// Adds loss, partitions, latency and failover, each if the spec has the figures for it.
void add_survival(const rules::Facts& facts, Json& quorum) {
  if (facts.loss) quorum["loss"] = json_loss(*facts.loss);
  if (facts.partitions) quorum["partitions"] = json_partitions(*facts.partitions);
  if (facts.latency.latency) quorum["latency"] = json_latency(facts.cluster, facts.latency);
  const double heartbeat = docker::heartbeat_of(facts.cluster);
  const failure::Failover times = failure::failover_times(heartbeat);
  quorum["failover"] = {{"dispatcher_heartbeat_s", heartbeat},
                        {"down_s",
                         {{"leader_outside", json_span(times.down_leader_outside)},
                          {"leader_inside", json_span(times.down_leader_inside)}}},
                        {"replaced_s",
                         {{"leader_outside", json_span(times.replaced_leader_outside)},
                          {"leader_inside", json_span(times.replaced_leader_inside)}}}};
}

}  // namespace

Json json_count(const std::string& decimal) {
  if (beyond_doubles(decimal)) return decimal;
  return std::stoull(decimal);
}

Json json_quorum(const rules::Facts& facts) {
  const model::Cluster& cluster = facts.cluster;
  const quorum::Quorum& quorum = facts.now ? *facts.now : *facts.quorum;
  constexpr std::size_t kMostKeys = 30;
  Json json = json_object_for(kMostKeys);
  json["managers"] = quorum.managers;
  json["majority"] = quorum.majority;
  json["tolerated"] = quorum.managers - quorum.majority;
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
  json["cut_sets"] = json_object_for(quorum.levels.size());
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

}  // namespace planner::report
