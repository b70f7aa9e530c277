// Writes what is known about the data of a part as JSON for judge_data.js. See page_types.js.
#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>

#include "planner/analysis/application/lost_data.hpp"
#include "planner/analysis/application/member_hosts.hpp"
#include "planner/analysis/application/part_data.hpp"
#include "planner/base/catalogue/database_engines.hpp"
#include "planner/input/systems/known_systems.hpp"
#include "planner/output/page/page_parts.hpp"
#include "planner/output/report/story/lost_data_words.hpp"

namespace planner::page {
namespace {

Json quorum_data_facts(const model::DataQuorum& quorum, const application::Part& part) {
  constexpr std::pair<model::Replication, const char*> kKinds[] = {{model::Replication::asynchronous, "asynchronous"},
                                                                   {model::Replication::majority, "majority"},
                                                                   {model::Replication::standbys, "standbys"}};
  const auto* const kind = std::ranges::find(kKinds, quorum.replication, [](const auto& each) { return each.first; });
  const auto is_arbiter = [&](const std::string& name) { return std::ranges::count(quorum.arbiters, name) > 0; };
  std::vector<std::size_t> arbiters;
  for (std::size_t i = 0; i < part.members.groups.size(); ++i)
    if (std::ranges::any_of(part.members.groups[i].services, is_arbiter)) arbiters.push_back(i);
  const auto& doubt = part.uncertainties.if_lost;
  return {{"replication", kind == std::end(kKinds) ? "unknown" : kind->second},
          {"copies", quorum.copies},
          {"standbys", quorum.synchronous_standbys},
          {"assumed", quorum.relies_on_assumption},
          {"emptyPrimary", doubt && doubt->cause == application::Cause::empty_primary},
          {"arbiters", arbiters}};
}

/// A volume of a zone or a region is in one of the returned places.
std::set<int> places_of_volumes(const rules::Facts& facts, const application::Part& part, stackfile::DataReach reach) {
  std::set<int> places;
  if (reach != stackfile::DataReach::zone && reach != stackfile::DataReach::region) return places;
  const model::Level level = reach == stackfile::DataReach::zone ? model::Level::zone : model::Level::region;
  for (const auto& [host, members] : application::most_on_hosts(facts.application, part)) {
    const model::PlaceIndex place = facts.application.hosts[host].place;
    places.insert(model::ancestor(facts.cluster.topology, place, level).value_or(place).value());
  }
  return places;
}

/// Returns the clause of `simulate` for each amount of lost data.
Json lost_data_facts(const application::Part& part) {
  Json words;
  for (const auto lost : {application::DataLost::recent, application::DataLost::unknown, application::DataLost::all})
    words[std::string(name_of(lost))] = report::lost_data_clauses({{&part, lost}});
  return words;
}

}  // namespace

Json data_facts(const rules::Facts& facts, const application::Part& part) {
  const model::Cluster& cluster = facts.cluster;
  if (!application::has_data(cluster, part)) return nullptr;
  const auto& groups = part.members.groups;
  using stackfile::DataReach;
  const DataReach reach =
      groups.empty() ? DataReach::node : std::ranges::max_element(groups, {}, &application::Group::reach)->reach;
  std::vector<std::size_t> replicas;
  const bool is_cache = part.importance == application::Importance::cache;
  for (const std::size_t replica : part.dependencies.replicas)
    if (!facts.application.parts[replica].service.data.unmounted && !(is_cache && application::may_start_empty(part)))
      replicas.push_back(replica);
  const bool database = part.kind == application::PartKind::database;
  return {{"reach", reach == DataReach::all       ? "all"
                    : reach == DataReach::unknown ? "unknown"
                    : reach == DataReach::node    ? "node"
                                                  : "place"},
          {"places", places_of_volumes(facts, part, reach)},
          {"uncertain", !part.service.data.uncertainty.empty()},
          {"suspected", part.uncertainties.suspected.has_value()},
          {"cache", is_cache},
          {"replicas", replicas},
          {"standby",
           database && part.members.failover == model::Failover::manual && cluster.database->regions.size() != 1},
          {"votes", database && catalogue::find_database_engine(cluster.database->engine)->votes},
          {"quorum", part.kind == application::PartKind::quorum ? quorum_data_facts(cluster.quorums[*part.quorum], part)
                                                                : Json(nullptr)},
          {"words", lost_data_facts(part)}};
}

Json pause_facts(const rules::Facts& facts, const application::Part& part) {
  Json sentences = Json::array();
  if (part.kind != application::PartKind::quorum) return sentences;
  const model::DataQuorum& quorum = facts.cluster.quorums[*part.quorum];
  if (quorum.has_primary) sentences.push_back("Writes pause if " + part.id + " has to fail over.");
  if (systems::waits_for_all_members(quorum))
    sentences.push_back("Writes pause until " + part.id + " has noticed the loss.");
  return sentences;
}

}  // namespace planner::page
