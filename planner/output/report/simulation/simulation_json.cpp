// `simulate --format json`. Later versions may add keys, but never change the meaning of one.
#include <algorithm>
#include <cmath>
#include <iterator>
#include <nlohmann/json.hpp>

#include "planner/input/stackfile/swarm_terms.hpp"
#include "planner/output/languages/json_text.hpp"
#include "planner/output/report/json/report_json.hpp"
#include "planner/output/report/simulation/simulation_report.hpp"

namespace planner::report {
namespace {

Json json_ids(const model::Topology& topology, const std::vector<model::PlaceIndex>& places) {
  Json json = Json::array();
  for (const model::PlaceIndex place : places) json.push_back(topology.places[place].id);
  return json;
}

Json json_hosts(const model::Topology& topology, const std::vector<model::NodeIndex>& nodes) {
  Json json = Json::array();
  for (const model::NodeIndex node : nodes) json.push_back(topology.nodes[node].id);
  return json;
}

Json json_quorum_after(const model::Topology& topology, const failure::Simulation& simulation) {
  if (!simulation.quorum) return nullptr;
  const failure::QuorumAfter& after = *simulation.quorum;
  Json json = {{"managers", after.managers}, {"left", after.left},
               {"majority", after.majority}, {"spare", after.spare ? Json(*after.spare) : Json(nullptr)},
               {"kept", after.kept},         {"up", after.up}};
  json["leaders"] = json_hosts(topology, after.leaders);
  for (const failure::UnderLeaders& each : after.by_leader)
    json["by_leader"].push_back(
        {{"leaders", json_hosts(topology, each.leaders)}, {"down", json_hosts(topology, each.down)}});
  if (simulation.sides.size() < 2) return json;
  json["sides"] = Json::array();
  for (const failure::Side& side : simulation.sides)
    json["sides"].push_back({{"managers", side.nodes.manager},
                             {"nodes", json_roles(side.nodes)},
                             {"places", json_ids(topology, side.places)}});
  return json;
}

Json json_stop(const stops::LargestStop& stop) {
  return {{"largest", stop.largest}, {"proved", stop.largest == stop.at_most},
          {"at_most", stop.at_most}, {"without_managers", stop.without_managers},
          {"set", stop.set},         {"others", stop.others}};
}

Json json_max(const stops::Maintenance& most) {
  Json json = {{"level", most.level}, {"domains", most.domains}};
  json["with_goals"] = json_stop(most.with_goals);
  json["quorum_only"] = json_stop(most.quorum_only);
  json["with_services"] = most.services ? json_stop(*most.with_services) : Json(nullptr);
  json["missed"] = most.missed;
  return json;
}

Json json_stop_judged(const stops::StopJudged& stop) {
  std::vector<std::string> gone;
  Json parts = Json::array();
  for (const auto& [part, outcome] : stop.outlook.outages()) {
    const bool is_service = part->kind == application::PartKind::service;
    if (is_service && outcome.stops()) gone.push_back(part->id);
    if (!is_service || !outcome.promised())
      parts.push_back({{"id", part->id}, {"state", std::string(name_of(outcome.state))}});
  }
  return {{"allowed", stop.allowed()},
          {"quorum", stop.quorum},
          {"quorums_lost", stop.lost_quorums},
          {"room", !stop.outlook.has(stops::HarmKind::no_room)},
          {"traffic", stop.outlook.ingress() == nullptr},
          {"interrupted", stop.outlook.interrupted()},
          {"goals", stop.goals},
          {"covered_by", stop.covered_by.empty() ? Json(nullptr) : Json(stop.covered_by)},
          {"edges", stop.edges},
          {"gone", gone},
          {"parts", parts},
          {"networks", stop.networks}};
}

Json json_order(const model::Topology& topology, const stops::RebootOrder& order) {
  Json json = {{"batches", Json::array()}, {"after_each", Json::array()}};
  for (const stops::RebootBatch& batch : order.batches) {
    Json nodes = Json::array();
    for (const model::NodeIndex node : batch.nodes) nodes.push_back(topology.nodes[node].id);
    json["batches"].push_back(
        {{"nodes", nodes}, {"quorum", batch.quorum}, {"services", batch.services}, {"goals", batch.goals}});
    json["batches"].back()["quorums_lost"] = batch.outlook.lost_quorums();
  }
  for (const failure::ForceUpdate& update : order.spread_again)
    json["after_each"].push_back(failure::command_of(update));
  return json;
}

Json json_moment(const model::Topology& topology, const std::vector<model::PlaceIndex>& zones,
                 const failure::Moment& moment) {
  Json json = Json::object();
  for (std::size_t i = 0; i < zones.size(); ++i) json[topology.places[zones[i]].id] = json_range(moment.zones[i]);
  return json;
}

Json json_service(const model::Topology& topology, const failure::Forecast& forecast,
                  const failure::ServiceForecast& service) {
  const std::pair<const char*, const failure::Moment*> moments[] = {{"before", &service.before},
                                                                    {"after", &service.after},
                                                                    {"after_staggered", &service.after_staggered},
                                                                    {"returned", &service.returned},
                                                                    {"mended", &service.mended}};
  Json json = {{"name", service.name},       {"replicas", service.replicas}, {"lost", json_range(service.lost)},
               {"pending", service.pending}, {"empty", service.empty.max},   {"seeds", service.seeds}};
  if (service.cut_off.max > 0) json["cut_off"] = json_range(service.cut_off);
  json["why"] = service.why;
  for (const auto& [name, moment] : moments) json[name] = json_moment(topology, forecast.zones, *moment);
  json["running"] = Json::object();
  json["uneven"] = Json::object();
  for (const auto& [name, moment] : moments) {
    json["running"][name] = json_range(moment->running);
    json["uneven"][name] = moment->uneven;
  }
  return json;
}

Json json_number(const std::optional<std::int64_t>& number) { return number ? Json(*number) : Json(nullptr); }

Json json_load_after(const Simulated& simulated) {
  Json json = {{"served", simulated.load.served},
               {"requests", json_number(geodns::requests_of(simulated.cluster, simulated.load.served))},
               {"workers", json_number(simulated.load.workers)},
               {"regions", Json::array()}};
  for (const model::PlaceIndex region : simulated.cluster.topology.places.indices()) {
    const geodns::RegionLoad* before = geodns::load_in(simulated.load_before, region);
    const geodns::RegionLoad* now = geodns::load_in(simulated.load, region);
    if (before == nullptr && now == nullptr) continue;
    const double users = now == nullptr ? 0 : now->users;
    json["regions"].push_back({{"region", simulated.cluster.topology.places[region].id},
                               {"before", before == nullptr ? 0 : before->users},
                               {"users", users},
                               {"requests", json_number(geodns::requests_of(simulated.cluster, users))},
                               {"balancers", now == nullptr ? Json(nullptr) : json_number(now->balancers)},
                               {"hosts", now == nullptr ? Json(nullptr) : json_number(now->hosts)}});
  }
  return json;
}

Json json_data_quorums(const Simulated& simulated) {
  Json json = Json::array();
  for (const failure::DataQuorumAfter& quorum : simulated.simulation.quorums) {
    const application::Outcome& outcome = simulated.simulation.parts[quorum.part];
    json.push_back({{"id", quorum.id},
                    {"members", quorum.members},
                    {"left", quorum.left},
                    {"needs", quorum.needs},
                    {"kept", quorum.kept},
                    {"left_at_best", outcome.left_at_best},
                    {"certain", outcome.state != application::State::unknown && !outcome.by_choice()},
                    {"assumed", simulated.application.parts[quorum.part].basis.assumed}});
  }
  return json;
}

Json json_parts_after(const Simulated& simulated) {
  Json json = Json::array();
  for (std::size_t i = 0; i < simulated.simulation.parts.size(); ++i) {
    const application::Part& part = simulated.application.parts[i];
    const application::Outcome& outcome = simulated.simulation.parts[i];
    const auto ids = [&](const std::vector<std::size_t>& parts) {
      std::vector<std::string> names;
      for (const std::size_t each : parts) names.push_back(simulated.application.parts[each].id);
      return names;
    };
    std::vector<std::size_t> uses;
    std::ranges::set_union(part.dependencies.uses, part.dependencies.routes, std::back_inserter(uses));
    std::vector<std::string> blocked_by;
    for (const application::Part* each : simulated.simulation.blocked_by[i]) blocked_by.push_back(each->id);
    if (!part.checked() || (part.kind == application::PartKind::swarm && !simulated.cluster.has_layout())) continue;
    json.push_back({{"id", part.id},
                    {"kind", std::string(name_of(part.kind))},
                    {"state", std::string(name_of(outcome.state))},
                    {"left", outcome.left},
                    {"optional", part.optional != model::Optional::no},
                    {"uses", ids(uses)},
                    {"blocked_by", blocked_by}});
    if (outcome.seconds) json.back()["seconds"] = std::ceil(*outcome.seconds);
    if (const auto lost = simulated.simulation.data_lost[i]) json.back()["data_lost"] = name_of(*lost);
  }
  return json;
}

/// Lists the values that are known only at deploy time, and the values that the forecast assumes.
Json json_assumed(const model::Cluster& cluster) {
  Json json = Json::array();
  for (const model::Service& service : cluster.services)
    for (const stackfile::DeployTimeValue& value : stackfile::deploy_time_values(service)) {
      const std::string taken = value.assumed.empty() && value.key == "deploy.replicas" ? "1" : value.assumed;
      json.push_back({{"service", service.name},
                      {"key", value.key},
                      {"written", value.written},
                      {"assumed", taken.empty() ? Json(nullptr) : Json(taken)}});
    }
  return json;
}

}  // namespace

JsonText emit_simulation_json(const Simulated& simulated) {
  const failure::Simulation& simulation = simulated.simulation;
  const model::Topology& topology = simulated.cluster.topology;
  Json json = {{"failed", simulation.asked.fail}, {"drained", simulation.asked.drain}, {"cut", simulation.asked.cut}};
  json["quorum"] = simulated.cluster.has_layout() ? json_quorum_after(topology, simulation) : Json(nullptr);
  json["quorums"] = json_data_quorums(simulated);
  json["parts"] = json_parts_after(simulated);
  json["application"] = {{"state", std::string(name_of(simulation.application.state))}, {"because", Json::array()}};
  for (const application::Part* part : simulation.application.because)
    json["application"]["because"].push_back(part->id);
  if (simulation.application.state == application::State::recovers &&
      std::ranges::none_of(simulation.application.because, &application::Part::fails_over)) {
    double seconds = 0;
    for (const application::Part* part : simulation.application.because) {
      const auto index = static_cast<std::size_t>(part - simulated.application.parts.data());
      seconds = std::max(seconds, simulation.parts[index].seconds.value_or(0));
    }
    json["application"]["seconds"] = std::ceil(seconds);
  }
  json["application"]["heartbeat"] = json_heartbeat(simulated.cluster);
  json["application"]["only_if"] =
      json_conditions(conditions_of(simulated.cluster, simulated.application,
                                    one_loss(simulated.application, simulation.parts, simulation.heartbeat_risk)));
  json["nodes"] = json_roles(simulation.nodes);
  if (simulated.cluster.has_layout())
    json["workers"] = {{"total", simulation.workers}, {"left", simulation.workers_left.least}};
  json["drained_nodes"] = json_roles(simulation.drained);
  json["places"] = Json::array();
  for (const failure::PlaceAfter& after : simulation.places) {
    const model::Place& place = topology.places[after.place];
    json["places"].push_back({{"id", place.id},
                              {"level", std::string(model::name_of(place.level))},
                              {"before", json_roles(after.before)},
                              {"left", json_roles(after.left)}});
  }
  if (!simulated.edges.empty()) {
    json["edges"] = Json::array();
    for (const edges::EdgeAfter& edge : simulated.edges) {
      json["edges"].push_back(json_served(topology, edge.served));
      json["edges"].back()["up"] = edge.up;
    }
  }
  if (simulated.cluster.dns) {
    json["dns"] = Json::array();
    for (const geodns::CountryServed& country : simulated.dns)
      json["dns"].push_back({{"country", std::string(country.country)},
                             {"serves", country.serves ? Json(topology.places[*country.serves].id) : Json(nullptr)}});
  }
  if (simulated.cluster.dns) {
    if (!simulated.dns_networks.empty()) json["dns_networks"] = Json::array();
    for (const geodns::CountryServed& network : simulated.dns_networks)
      json["dns_networks"].push_back(
          {{"network", std::string(network.country)},
           {"serves", network.serves ? Json(topology.places[*network.serves].id) : Json(nullptr)}});
    json["load"] = json_load_after(simulated);
  }
  if (simulated.forecast) {
    json["services"] = Json::array();
    for (const failure::ServiceForecast& service : simulated.forecast->services)
      json["services"].push_back(json_service(topology, *simulated.forecast, service));
    json["short_networks"] = Json::array();
    for (const capacity::Bottleneck& network : simulated.short_networks)
      json["short_networks"].push_back({{"network", network.what},
                                        {"addresses", std::max<std::int64_t>(network.held, 0)},
                                        {"wanted", network.wanted}});
    json["without_replica"] = Json::array();
    for (const failure::ServiceForecast* service : failure::services_gone(simulated.cluster, *simulated.forecast))
      json["without_replica"].push_back(service->name);
    json["rescheduled"] = simulated.forecast->rescheduled;
    json["mend"] = json["mend_commands"] = Json::array();
    for (const failure::ForceUpdate& update : simulated.forecast->mend) {
      json["mend"].push_back(update.service);
      json["mend_commands"].push_back(failure::command_of(update));
    }
    json["hangs"] = simulated.forecast->hangs;
    json["assumed"] = json_assumed(simulated.cluster);
  }
  json["goals"] = Json::array();
  for (const failure::GoalAfter& goal : simulation.goals) {
    json["goals"].push_back({{"goal", goal.goal}, {"met", goal.met}});
    if (!goal.met) json["goals"].back()["why"] = goal.why;
  }
  if (simulated.maintenance) json["max"] = json_max(*simulated.maintenance);
  if (simulated.stop) json["stop"] = json_stop_judged(*simulated.stop);
  if (simulated.order) json["reboot"] = json_order(topology, *simulated.order);
  return json_text(json) + "\n";
}

}  // namespace planner::report
