// `application` of the JSON report. A part that is not checked is not in `parts`, where an empty `fatal` would read as
// survival.
#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>

#include "planner/analysis/application/conditions.hpp"
#include "planner/analysis/failure/promise.hpp"
#include "planner/base/docker/heartbeat.hpp"
#include "planner/output/report/fix_lines.hpp"
#include "planner/output/report/report_json.hpp"
#include "planner/output/report/story.hpp"

namespace planner::report {
namespace {

Json json_ids(const application::Application& all, const std::set<std::size_t>& parts) {
  Json ids = Json::array();
  for (const std::size_t part : parts) ids.push_back(all.parts[part].id);
  return ids;
}

Json json_part(const model::Topology& topology, const application::Application& all, const application::Part& part) {
  std::vector<std::string> domains, nodes;
  for (const model::DomainIndex domain : part.fatal) domains.push_back(topology.domains[domain].id);
  for (const model::NodeIndex node : part.fatal_nodes) nodes.push_back(topology.nodes[node].id);
  std::ranges::sort(domains);
  std::ranges::sort(nodes);
  Json json = {{"id", part.id},           {"kind", std::string(application::name_of(part.kind))},
               {"assumed", part.assumed}, {"fatal", domains},
               {"fatal_nodes", nodes},    {"members", part.members},
               {"up", part.up},           {"needs", part.needs}};
  std::set<std::size_t> uses(part.routes.begin(), part.routes.end());
  if (!uses.empty()) json["routes"] = json_ids(all, uses);
  uses.insert(part.uses.begin(), part.uses.end());
  json["optional"] = part.optional != model::Optional::no;
  json["uses"] = json_ids(all, uses);
  json["restarts_empty"] = part.restarts_empty;
  if (!part.note.empty()) json["note"] = part.note;
  return json;
}

Json json_fixes(const rules::Facts& facts) {
  Json all = Json::array();
  for (const auto& [id, fix] : facts.fixes) {
    Json changes = Json::array();
    for (const FixLines& each : lines_of(facts, fix.edit))
      changes.push_back({{"file", each.file.empty() ? Json() : Json(each.file)},
                         {"language", each.language},
                         {"where", each.lead},
                         {"lines", each.lines}});
    all.push_back({{"id", id.second},
                   {"advice", fix.advice(facts.cluster)},
                   {"changes", std::move(changes)},
                   {"complete", fix.rest.empty() && fix.finding.empty()}});
  }
  return all;
}

}  // namespace

Json json_application(const rules::Facts& facts) {
  const application::Application& all = facts.application;
  Json parts = Json::array(), not_checked = Json::array(), missed = Json::array();
  for (const application::Part& part : all.parts) {
    if (part.kind == application::Kind::swarm && !facts.cluster.has_layout()) {
      not_checked.push_back({{"id", part.id}, {"kind", "swarm"}, {"why", "stack files do not show the managers"}});
      continue;
    }
    if (!part.checked()) {
      not_checked.push_back(
          {{"id", part.id}, {"kind", std::string(application::name_of(part.kind))}, {"why", part.not_checked}});
      continue;
    }
    parts.push_back(json_part(facts.cluster.topology, all, part));
    if (part.is_member()) parts.back()["member_of"] = facts.cluster.quorums[*part.quorum].id;
  }
  for (const application::MissedGoal& goal : facts.verdict.missed_survival)
    missed.push_back({{"goal", failure::name_of(facts.cluster.goals.survive[goal.goal])},
                      {"quorum", goal.hit.part->id},
                      {"lost", goal.lost},
                      {"proved", goal.hit.outcome.stops() && goal.hit.part->checked()}});
  Json verdict = Json::object(), goals = Json::array();
  for (const auto& [level, state] : facts.verdict.states) verdict[level] = std::string(name_of(state));
  for (const model::SurvivalGoal& goal : facts.cluster.goals.application)
    goals.push_back({{"goal", failure::application_goal_name(goal)}, {"met", true}, {"because", Json::array()}});
  for (const application::MissedGoal& goal : facts.verdict.missed_application) {
    goals[goal.goal]["met"] = false;
    goals[goal.goal]["because"].push_back(goal.hit.part->id);
  }
  Json assumed = Json::array();
  const Section section = assumed_section(facts.cluster, all, facts.quorum ? &facts.stack : nullptr);
  for (const Block& block : section.blocks) assumed.push_back(std::get<Paragraph>(block).text);
  return {{"verdict", std::move(verdict)},
          {"weakest", facts.verdict.weakest == nullptr ? Json(nullptr) : Json(facts.verdict.weakest->id)},
          {"parts", std::move(parts)},
          {"not_checked", std::move(not_checked)},
          {"missed_goals", std::move(missed)},
          {"goals", std::move(goals)},
          {"assumed", std::move(assumed)},
          {"only_if", json_conditions(application::conditions_of(facts.cluster, all))},
          {"heartbeat", json_heartbeat(facts.cluster)},
          {"unless_shared", facts.unless_shared.paths},
          {"fixes", json_fixes(facts)}};
}

Json json_conditions(const std::vector<application::OnlyIf>& conditions) {
  Json all = Json::array();
  for (const auto& [part, condition] : conditions)
    all.push_back({{"part", part.empty() ? Json() : Json(part)}, {"text", application::clause_of(condition)}});
  return all;
}

Json json_heartbeat(const model::Cluster& cluster) {
  return {{"seconds", docker::heartbeat_of(cluster)}, {"assumed", docker::heartbeat_is_assumed(cluster)}};
}

}  // namespace planner::report
