// Writes the hosts and the parts of the application as JSON for the page's script. See page_types.js.
#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

#include "planner/output/page/page_parts.hpp"
#include "planner/output/report/story/application_words.hpp"
#include "planner/output/report/story/input_words.hpp"
#include "planner/output/report/story/outlook.hpp"
#include "planner/output/report/verdict/verdict_sections.hpp"
#include "planner/output/report/verdict/workers_column.hpp"

namespace planner::page {
namespace {

template <class Number>
int number_or_none(const std::optional<Number>& index) {
  return index ? index->value() : -1;
}

/// Encodes consecutive hosts as half-open ranges in one flat list. A repeated host begins a new range.
std::vector<int> runs_of(const std::vector<application::HostIndex>& hosts) {
  std::vector<int> runs;
  for (const application::HostIndex host : hosts) {
    if (runs.empty() || runs.back() != host.value()) runs.insert(runs.end(), 2, host.value());
    ++runs.back();
  }
  return runs;
}

Json group_facts(const application::Group& group) {
  Json branches = Json::array();
  for (const application::Branch& branch : group.branches)
    branches.push_back(std::vector{branch.hosts.value(), branch.per_host, branch.least, branch.most});
  const std::optional<application::FreeCapacity>& free_capacity = group.free_capacity;
  return {{"count", group.count},
          {"fixed", runs_of(group.fixed)},
          {"branches", std::move(branches)},
          {"restartsOn", number_or_none(group.restarts_on)},
          {"capacity", free_capacity ? Json(std::vector{free_capacity->open.value(), free_capacity->safe.value(),
                                                        free_capacity->full, free_capacity->at_deploy ? 1 : 0})
                                     : Json(nullptr)},
          {"attempts", group.attempts},
          {"locked", group.waits.lease_s > 0},
          {"waits", std::vector{group.waits.after(1, false), group.waits.after(2, false)}},
          {"holdsVolume", group.holds_volume},
          {"servers", runs_of(group.servers)}};
}

/// Returns the report's explanation of the one cause that depends on the part. The script explains the other causes.
std::string why_it_stays_down(const application::Part& part) {
  if (!part.checked()) return part.basis.not_checked;
  if (part.members.failover == model::Failover::manual) return "no standby takes over from its primary by itself";
  if (part.kind != application::PartKind::service) return "";
  const bool movable = part.service.restart_blocker == application::RestartBlocker::none ||
                       part.service.restart_blocker == application::RestartBlocker::global ||
                       part.service.restart_blocker == application::RestartBlocker::label;
  const application::Cause cause = part.service.restart_blocker == application::RestartBlocker::data
                                       ? application::Cause::data
                                   : movable ? application::Cause::pinned
                                             : application::Cause::too_few;
  return application::why_it_stops({&part, {application::State::stops, cause}});
}

Json part_facts(const application::Part& part) {
  constexpr const char* kWhyUnchecked[] = {"", "absent", "idle", "unknown"};
  constexpr const char* kOptional[] = {"", "tool", "job", "off", "declared", "stack"};
  static_assert(std::size(kOptional) == static_cast<std::size_t>(model::Optional::stack) + 1);
  const auto why = [](const std::optional<application::Uncertainty>& uncertainty) {
    return uncertainty ? uncertainty->why : "";
  };
  Json groups = Json::array();
  for (const application::Group& group : part.members.groups) groups.push_back(group_facts(group));
  return {{"id", part.id},
          {"kind", std::string(name_of(part.kind))},
          {"unchecked", kWhyUnchecked[static_cast<std::size_t>(part.basis.coverage)]},
          {"required", part.required},
          {"optional", kOptional[static_cast<std::size_t>(part.optional)]},
          {"member", part.is_member()},
          {"importance", static_cast<int>(part.importance)},

          {"uses", part.dependencies.uses},
          {"routes", part.dependencies.routes},
          {"includes", part.dependencies.includes},
          {"members", part.members.total},
          {"up", part.members.up},
          {"needs", part.members.needs},
          {"needsAtBest", part.members.needs_at_best > 0 ? part.members.needs_at_best : part.members.needs},
          {"failsOver", part.fails_over()},
          {"unseen", part.members.unseen},
          {"unsure", number_or_none(part.uncertainties.unsure)},
          {"always", why(part.uncertainties.always)},
          {"ifLost", why(part.uncertainties.if_lost)},
          {"ifRestarted", why(part.uncertainties.if_restarted)},
          {"nearData", part.service.restart_blocker == application::RestartBlocker::data &&
                           part.service.data.reach != stackfile::DataReach::node},
          {"leavesData", part.service.leaves_data && part.service.restart_blocker == application::RestartBlocker::data},
          {"note", part.basis.note},
          {"why", why_it_stays_down(part)},
          {"groups", std::move(groups)}};
}

/// Encodes each run of identical hosts as [place, role, nodes that each host counts for, 1 if down, length of the run].
Json host_facts(const rules::Facts& facts) {
  const model::Topology& topology = facts.cluster.topology;
  std::vector<std::vector<int>> runs;
  std::optional<model::PoolIndex> scaling;
  for (const application::MemberHost& host : facts.application.hosts) {
    const model::Pool* pool = host.pool ? &topology.pools[*host.pool] : nullptr;
    const int nodes = host.node ? 1 : pool != nullptr && host.pool != scaling ? pool->count : 0;
    if (!host.node) scaling = host.pool;
    const std::array same{host.place.value(), pool == nullptr ? -1 : static_cast<int>(pool->role), nodes,
                          host.down ? 1 : 0};
    if (runs.empty() || !std::equal(same.begin(), same.end(), runs.back().begin()))
      runs.push_back({same[0], same[1], same[2], same[3], 0});
    ++runs.back().back();
  }
  return runs;
}

Json domain_facts(const rules::Facts& facts) {
  const model::Topology& topology = facts.cluster.topology;
  Json domains = Json::object();
  for (const model::DomainIndex index : topology.domains.indices()) {
    if (topology.domains[index].place) continue;
    std::vector<int> hosts, places;
    for (const application::HostRun& run : facts.application.in_domain[index])
      hosts.insert(hosts.end(), {run.first.value(), run.end.value()});
    for (const model::PlaceIndex place : topology.domains[index].whole_places) places.push_back(place.value());
    domains[std::to_string(index.value())] = {{"hosts", hosts}, {"places", places}};
  }
  return domains;
}

Json suggestion_facts(const Suggestion& suggestion) {
  Json managers = Json::array();
  for (const SuggestedManager& manager : suggestion.managers)
    managers.push_back({{"host", number_or_none(manager.node)},
                        {"place", number_or_none(manager.place)},
                        {"domains", manager.declared}});
  return {{"title", suggestion.title}, {"needs", suggestion.needs}, {"managers", std::move(managers)}};
}

/// Lists, for each level of places, the nodes of a running Swarm that lack a label and so may be in a failed place.
Json unplaced_facts(const rules::Facts& facts) {
  Json by_level = Json::object();
  for (const model::PlaceIndex place : facts.application.maybe_in.indices()) {
    Json& hosts = by_level[std::to_string(static_cast<int>(facts.cluster.topology.places[place].level))];
    if (!hosts.is_null()) continue;
    hosts = Json::array();
    for (const application::HostRun& run : *facts.application.maybe_in[place])
      for (const application::HostIndex host : {run.first, run.end}) hosts.push_back(host.value());
  }
  return by_level;
}

}  // namespace

JsonText script_facts(const rules::Facts& facts, const std::vector<Suggestion>& suggestions) {
  const application::Application& application = facts.application;
  Json json = {{"input", report::input_words(facts)},
               {"restartSeconds", application.restart_s},
               {"newLeaderSeconds", application.restart_new_leader_s},
               {"heartbeatNote", report::heartbeat_note(facts.cluster)},
               {"failoverSeconds", application.failover_s.value_or(0)},
               {"decentralized", facts.cluster.control == model::Control::decentralized},
               {"hasLayout", facts.cluster.has_layout()},
               {"hasApplication", report::has_application(facts.cluster)},
               {"hosts", host_facts(facts)},
               {"workers", report::has_workers_column(facts) ? runs_of(facts.workers.hosts) : std::vector<int>()},
               {"domains", domain_facts(facts)},
               {"unplaced", unplaced_facts(facts)}};
  for (const char* list : {"parents", "levels", "sets", "parts", "suggestions"}) json[list] = Json::array();
  for (const application::StateWords& words : application::kStateWords)
    json["states"].push_back({{"id", words.id},
                              {"one", words.one},
                              {"many", words.many},
                              {"verb", words.verb},
                              {"verbs", words.verb_of_many}});
  for (const model::Place& place : facts.cluster.topology.places) {
    json["parents"].push_back(number_or_none(place.parent));
    json["levels"].push_back(static_cast<int>(place.level));
  }
  for (const std::vector<application::HostIndex>& set : application.sets) json["sets"].push_back(runs_of(set));
  for (const application::Part& part : application.parts) {
    json["parts"].push_back(part_facts(part));
    json["parts"].back()["data"] = data_facts(facts, part);
    json["parts"].back()["pauses"] = pause_facts(facts, part);
  }
  for (const Suggestion& suggestion : suggestions) json["suggestions"].push_back(suggestion_facts(suggestion));
  add_network_facts(facts, json);
  add_promise_facts(facts, json);
  return json_text(json, -1);
}

}  // namespace planner::page
