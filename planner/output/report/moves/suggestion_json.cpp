// Builds the output of `suggest --format json`, which schemas/suggest.schema.json describes.
#include <algorithm>
#include <nlohmann/json.hpp>

#include "planner/output/languages/json_text.hpp"
#include "planner/output/report/json/report_json.hpp"
#include "planner/output/report/moves/suggestion.hpp"
#include "planner/output/report/story/outlook.hpp"

namespace planner::report {
namespace {

Json arrangement_json(const model::Topology& topology, const distribution::Arrangement& arrangement,
                      const char* members) {
  Json zones = Json::object();
  for (const auto& [id, count] : arrangement.zones) zones[id] = count;
  std::vector<std::string> fatal;
  for (const model::DomainIndex domain : arrangement.fatal) fatal.push_back(topology.domains[domain].id);
  std::ranges::sort(fatal);
  return {{members, std::move(zones)}, {"fatal", fatal}, {"missed_goals", arrangement.missed_goals}};
}

void add_advice(Json& json, const model::Topology& topology, const distribution::Advice& advice, const char* members) {
  const auto changed = [&](const distribution::Arrangement& arrangement) {
    Json result = arrangement_json(topology, arrangement, members);
    result["changes"] = arrangement.changes;
    result["worse"] = arrangement.worse;
    return result;
  };
  json["now"] = arrangement_json(topology, advice.now, members);
  json["best"] = changed(advice.best);
  json["with_new_site"] = advice.with_new_site ? changed(*advice.with_new_site) : Json();
  json["optimal"] = advice.proved;
}

}  // namespace

JsonText suggestion_json(const Suggestion& suggestion) {
  const rules::Facts& facts = suggestion.facts;
  const model::Topology& topology = facts.cluster.topology;
  Json json = {{"now", nullptr}, {"best", nullptr}, {"with_new_site", nullptr}, {"optimal", true}};
  if (facts.advice.managers) add_advice(json, topology, *facts.advice.managers, "managers");
  json["promote"] = hosts_of(topology, suggestion.roles.promote);
  json["demote"] = hosts_of(topology, suggestion.roles.demote);
  json["add"] = suggestion.added;
  json["remove"] = hosts_of(topology, suggestion.roles.remove);
  json["gets_worse"] = suggestion.worse;
  json["dispatcher_heartbeat_s"] = suggestion.heartbeat ? Json(*suggestion.heartbeat) : Json();
  json["quorums"] = Json::array();
  for (const auto& [part, advice] : facts.advice.quorums) {
    Json quorum = {{"id", facts.application.parts[part].id}, {"assumed", facts.application.parts[part].basis.assumed}};
    add_advice(quorum, topology, advice, "members");
    json["quorums"].push_back(std::move(quorum));
  }
  if (facts.cluster.has_given_stacks()) json["application"] = json_application(facts);
  return json_text(json) + JsonText("\n");
}

}  // namespace planner::report
