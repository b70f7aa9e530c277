// Builds the object `application` of the JSON report. A part that is not checked is not in `parts`, where an empty
// `fatal` would read as survival.
#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>

#include "planner/analysis/application/conditions.hpp"
#include "planner/analysis/failure/promise.hpp"
#include "planner/base/docker/heartbeat.hpp"
#include "planner/output/report/json/report_json.hpp"
#include "planner/output/report/steps/fix_lines.hpp"
#include "planner/output/report/story/story.hpp"
#include "planner/output/report/verdict/availability_gaps.hpp"
#include "planner/output/report/verdict/verdict_limits.hpp"
#include "planner/rules/wording/goal_results.hpp"

namespace planner::report {
namespace {

Json json_ids(const application::Application& all, const std::set<std::size_t>& parts) {
  Json ids = Json::array();
  for (const std::size_t part : parts) ids.push_back(all.parts[part].id);
  return ids;
}

Json json_part(const model::Topology& topology, const application::Application& all, const application::Part& part) {
  std::vector<std::string> domains, nodes;
  for (const model::DomainIndex domain : part.fatal.domains) domains.push_back(topology.domains[domain].id);
  for (const model::NodeIndex node : part.fatal.nodes) nodes.push_back(topology.nodes[node].id);
  std::ranges::sort(domains);
  std::ranges::sort(nodes);
  Json json = {{"id", part.id},
               {"kind", std::string(application::name_of(part.kind))},
               {"assumed", part.basis.assumed},
               {"fatal", domains},
               {"fatal_nodes", nodes},
               {"members", part.members.total},
               {"up", part.members.up},
               {"needs", part.members.needs}};
  std::set<std::size_t> uses(part.dependencies.routes.begin(), part.dependencies.routes.end());
  if (!uses.empty()) json["routes"] = json_ids(all, uses);
  uses.insert(part.dependencies.uses.begin(), part.dependencies.uses.end());
  json["optional"] = part.optional != model::Optional::no;
  json["uses"] = json_ids(all, uses);
  json["restarts_empty"] = part.service.restarts_empty;
  if (part.service.data.unmounted || part.keeps_data_in_memory()) json["data_without_volume"] = true;
  if (!part.basis.note.empty()) json["note"] = part.basis.note;
  return json;
}

/// Adds the state of the part after a loss on each level, so that a later report can be compared with this one.
void add_states(const rules::Facts& facts, const application::Part& part, Json& json) {
  const std::size_t number = at(&part - facts.application.parts.data());
  json["required"] = part.required;
  for (std::size_t level = 0; level < facts.verdict.states.size(); ++level)
    json["states"][facts.verdict.states[level].first] = name_of(facts.verdict.states_of_parts[level][number]);
}

void add_lost_data(const model::Cluster& cluster, const application::DataLostByLevel& lost, Json& json) {
  for (const auto& [level, what] : lost.levels) json["data_lost"][level] = name_of(what);
  const auto loses_some = [](const auto& level) { return level.second != application::DataLost::none; };
  if (std::ranges::any_of(lost.levels, loses_some)) json["data_lost_because"] = why_data_is_lost(cluster, *lost.part);
}

Json json_availability(const rules::Facts& facts) {
  const availability::Availability& found = *facts.availability;
  Json by_part = Json::array();
  std::set<std::pair<application::PartKind, std::string_view>> listed;
  for (const std::vector<availability::PartDowntime>* parts : {&found.never_guaranteed, &found.by_part})
    for (const availability::PartDowntime& part : *parts)
      if (listed.emplace(part.kind, part.id).second)
        by_part.push_back({{"id", part.id}, {"kind", name_of(part.kind)}, {"minutes_per_year", part.minutes_per_year}});
  Json json = {{"percent", availability::percent_without(found.guaranteed_minutes())},
               {"minutes_per_year", found.guaranteed_minutes()},
               {"by_part", std::move(by_part)}};
  for (const AvailabilityGap& gap : availability_gaps(facts))
    json["leaves_out"].push_back({{"kind", gap.kind}, {"subject", gap.subject}});
  for (const model::StatedRate& rate : facts.cluster.rates)
    if (!rate.of.empty()) json["rates"].push_back({{"of", rate.of}, {"p", rate.p}});
  if (facts.after_fixes) json["minutes_per_year_after_fixes"] = facts.after_fixes->availability.guaranteed_minutes();
  return json;
}

Json json_backups(const model::Cluster& cluster) {
  Json services = Json::array();
  for (std::size_t i = 0; i < cluster.roles.size(); ++i)
    if (cluster.roles[i].makes_backups) services.push_back(cluster.services[i].name);
  return {{"database", cluster.database ? cluster.database->backups : std::vector<std::string>()},
          {"services", std::move(services)}};
}

/// Returns the services of this kind with 0 replicas. They are not parts, so without this list a comparison could not
/// tell them from deleted services.
std::vector<std::string> scaled_to_zero(const model::Cluster& cluster, model::Optional kind) {
  std::vector<std::string> names;
  for (std::size_t i = 0; i < cluster.roles.size(); ++i)
    if (const model::Service& service = cluster.services[i];
        cluster.roles[i].optional == kind && !service.is_global() && service.count() == 0)
      names.push_back(service.name);
  return names;
}

/// Returns the worst state of a required part while nothing has failed.
application::State state_before_loss(const application::Verdict& verdict) {
  const auto is_unknown = [](const application::Part* part) { return part->uncertainties.always.has_value(); };
  if (!verdict.stopped.empty()) return application::State::stops;
  return verdict.unchecked.empty() && std::ranges::none_of(verdict.parts, is_unknown) ? application::State::works
                                                                                      : application::State::unknown;
}

Json json_fixes(const rules::Facts& facts) {
  Json all = Json::array();
  const file_edits::WrittenInput input(facts);
  for (const auto& [id, fix] : facts.fixes) {
    Json changes = Json::array();
    for (const FixLines& each : lines_of(input, fix.tested.edit))
      changes.push_back({{"file", each.file.empty() ? Json() : Json(each.file)},
                         {"language", each.language},
                         {"where", each.lead},
                         {"lines", each.lines}});
    all.push_back({{"id", id.second},
                   {"advice", fix.words(facts.cluster)},
                   {"changes", std::move(changes)},
                   {"complete", fix.rest.action.empty() && fix.finding.empty()}});
    if (facts.after_fixes)
      all.back()["minutes_per_year"] = facts.after_fixes->availability.minutes_of(id.first, id.second);
  }
  return all;
}

}  // namespace

Json json_application(const rules::Facts& facts) {
  const application::Application& all = facts.application;
  Json parts = Json::array(), not_checked = Json::array(), missed = Json::array();
  std::map<const application::Part*, Json> reasons = json_reasons(facts);
  auto lost = facts.lost_data.begin();
  for (const application::Part& part : all.parts) {
    if (part.kind == application::PartKind::swarm && !facts.cluster.has_layout()) {
      not_checked.push_back({{"id", part.id}, {"kind", "swarm"}, {"why", "stack files do not show the managers"}});
      continue;
    }
    if (!part.checked()) {
      not_checked.push_back(
          {{"id", part.id}, {"kind", std::string(application::name_of(part.kind))}, {"why", part.basis.not_checked}});
      if (part.required) add_states(facts, part, not_checked.back());
      if (part.basis.coverage == application::Coverage::idle) not_checked.back()["runs"] = false;
      if (part.stands_for_all && !part.is_hosts()) not_checked.back()["unread"] = true;
      continue;
    }
    parts.push_back(json_part(facts.cluster.topology, all, part));
    if (part.is_member()) parts.back()["member_of"] = facts.cluster.quorums[*part.quorum].id;
    add_states(facts, part, parts.back());
    if (lost != facts.lost_data.end() && lost->part == &part) add_lost_data(facts.cluster, *lost++, parts.back());
    if (auto own = reasons.extract(&part)) parts.back()["reasons"] = std::move(own.mapped());
  }
  for (const application::MissedGoal& goal : facts.verdict.missed_survival)
    missed.push_back({{"goal", failure::name_of(facts.cluster.goals.survive[goal.goal])},
                      {"quorum", goal.hit.part->id},
                      {"lost", goal.lost},
                      {"proved", goal.hit.outcome.stops() && goal.hit.part->checked()}});
  Json verdict = Json::object(), goals = Json::array();
  for (const auto& [level, state] : facts.verdict.states) verdict[level] = std::string(name_of(state));
  for (const rules::GoalResult& result : rules::goal_results(facts)) {
    if (!result.of_application) continue;
    goals.push_back(
        {{"goal", result.name}, {"met", result.state == rules::GoalState::met}, {"because", Json::array()}});
    if (rules::loss_of_all_workers(facts, *result.survival)) goals.back()["because"].push_back("workers");
  }
  for (const application::MissedGoal& goal : facts.verdict.missed_application)
    goals[goal.goal]["because"].push_back(goal.hit.part->id);
  Json assumed = Json::array();
  const Section section = assumed_section(facts.cluster, all, facts.quorum ? &facts.stack : nullptr);
  for (const Block& block : section.blocks) assumed.push_back(std::get<Paragraph>(block).text);
  if (const std::optional<model::AvailabilityGoal>& goal = facts.cluster.goals.availability) {
    const bool met = availability::meets(facts.availability, *goal);
    goals.push_back({{"goal", "availability"}, {"met", met}, {"because", Json::array()}});
    const availability::PartDowntime* cause = met || !facts.availability ? nullptr : facts.availability->main_cause();
    if (cause != nullptr) goals.back()["because"].push_back(cause->id);
  }
  Json json = {{"verdict", std::move(verdict)},
               {"before_loss", std::string(name_of(state_before_loss(facts.verdict)))},
               {"weakest", facts.verdict.weakest == nullptr ? Json(nullptr) : Json(facts.verdict.weakest->id)},
               {"parts", std::move(parts)},
               {"not_checked", std::move(not_checked)},
               {"missed_goals", std::move(missed)},
               {"goals", std::move(goals)},
               {"assumed", std::move(assumed)},
               {"only_if", json_conditions(application::conditions_of(facts.cluster, all))},
               {"checks_revision", kChecksRevision},
               {"heartbeat", json_heartbeat(facts.cluster)},
               {"unless_shared", facts.unless_shared.paths},
               {"fixes", json_fixes(facts)},
               {"backups", json_backups(facts.cluster)},
               {"stored_data", json_stored_data(facts)}};
  if (std::vector<std::string> jobs = scaled_to_zero(facts.cluster, model::Optional::job); !jobs.empty())
    json["jobs_without_replicas"] = jobs;
  if (std::vector<std::string> off = scaled_to_zero(facts.cluster, model::Optional::off); !off.empty())
    json["turned_off"] = off;
  if (facts.availability) json["availability"] = json_availability(facts);
  return json;
}

Json json_conditions(const std::vector<application::OnlyIf>& conditions) {
  Json all = Json::array();
  for (const auto& [part, condition] : conditions) {
    const std::vector<std::string>& named = condition.subject.empty() ? condition.things : condition.subject;
    std::set<std::string> subject(named.begin(), named.end());
    subject.erase("");
    all.push_back({{"part", part.empty() ? Json() : Json(part)},
                   {"text", application::clause_of(condition)},
                   {"kind", condition.kind},
                   {"subject", subject}});
    if (condition.amount > 0) all.back()["amount"] = condition.amount;
  }
  return all;
}

Json json_heartbeat(const model::Cluster& cluster) {
  return {{"seconds", docker::heartbeat_of(cluster)}, {"assumed", docker::heartbeat_is_assumed(cluster)}};
}

}  // namespace planner::report
