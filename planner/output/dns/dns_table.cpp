// dns.json and dns.csv: the decision table, for programs and spreadsheets. A country is a line in the one, a choice in
// the other.
#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <nlohmann/json.hpp>

#include "planner/analysis/geodns/decision_table.hpp"
#include "planner/analysis/geodns/provider_limits.hpp"
#include "planner/output/dns/dns_files.hpp"
#include "planner/output/dns/dns_text.hpp"
#include "planner/output/languages/json_text.hpp"
#include "planner/output/languages/languages.hpp"

namespace planner::dns {
namespace {

const std::string& id_of(const rules::Facts& facts, std::size_t entrance) {
  return facts.cluster.topology.places[facts.dns->entrances.regions[entrance].region].id;
}

Json json_ids(const rules::Facts& facts, const std::vector<std::size_t>& entrances) {
  Json ids = Json::array();
  for (const std::size_t entrance : entrances) ids.push_back(id_of(facts, entrance));
  return ids;
}

std::span<const geodns::Choice> first_choices(const geodns::Order& order) {
  return std::span(order.choices).first(std::min(order.choices.size(), geodns::kMostChoices));
}

/// [{"place":"eu.fra","km":480}]
JsonText json_answers(const rules::Facts& facts, const geodns::Order& order) {
  JsonText text = "[";
  for (const geodns::Choice& choice : first_choices(order))
    text += JsonText("{}{{\"place\":{},\"km\":{}}}", text.size() == 1 ? JsonText() : ",", id_of(facts, choice.entrance),
                     choice.km);
  return text + "]";
}

}  // namespace

JsonText emit_dns_json(const report::Report& report) {
  const rules::Facts& facts = report.facts;
  const model::Dns& dns = *facts.cluster.dns;
  Json places = Json::array();
  for (const geodns::Entrance& entrance : facts.dns->entrances.regions)
    places.push_back({{"place", facts.cluster.topology.places[entrance.region].id},
                      {"location", {{"lat", entrance.location.lat}, {"lon", entrance.location.lon}}},
                      {"addresses", entrance.addresses}});
  Json without = Json::array();
  for (const model::PlaceIndex region : facts.dns->entrances.without_location)
    without.push_back(facts.cluster.topology.places[region].id);
  const auto field = [](std::string_view key, const Json& value) {
    return JsonText("  {}: {},\n", key, json_text(value, -1));
  };
  JsonText text = "{\n" + field("names", dns.names) + field("ttl", dns.ttl) + field("failover_s", dns.failover_s) +
                  field("places", places) + field("without_location", without) +
                  field("elsewhere", json_ids(facts, facts.dns->elsewhere)) + "  \"countries\": [\n";
  for (const geodns::Row& row : facts.dns->rows) {
    text += JsonText("    {{\"country\":{},\"answers\":{},\"also_nearest\":{},\"sure\":{}}}{}\n", row.country,
                     json_answers(facts, row.order), json_text(json_ids(facts, row.order.also_nearest), -1),
                     geodns::is_sure(row.order), &row == &facts.dns->rows.back() ? JsonText() : ",");
  }
  if (facts.dns->networks.empty()) return text + "  ]\n}\n";
  text += "  ],\n  \"networks\": [\n";
  for (const geodns::NetworkRow& row : facts.dns->networks)
    text += JsonText("    {{\"network\":{},\"answers\":{}}}{}\n", row.name, json_answers(facts, row.order),
                     &row == &facts.dns->networks.back() ? JsonText() : ",");
  return text + "  ]\n}\n";
}

Csv emit_dns_csv(const report::Report& report) {
  const rules::Facts& facts = report.facts;
  Csv text = "country,choice,region,km\n";
  const auto add = [&](std::string_view clients, const geodns::Order& order) {
    int number = 0;
    for (const geodns::Choice& choice : first_choices(order))
      text += Csv("{},{},{},{}\n", clients, ++number, id_of(facts, choice.entrance), choice.km);
  };
  for (const geodns::Row& row : facts.dns->rows) add(row.country, row.order);
  for (const geodns::NetworkRow& row : facts.dns->networks) add(row.name, row.order);
  return text;
}

std::string missing_dns(const model::Cluster& cluster) {
  if (!cluster.dns) return "the spec has no [dns]";
  if (geodns::find_entrances(cluster).regions.empty())
    return "no region with a location has a load balancer that answers";
  return {};
}

std::string missing_gdnsd(const model::Cluster& cluster) { return geodns::why_no_file(cluster, "gdnsd"); }

std::string missing_powerdns(const model::Cluster& cluster) { return geodns::why_no_file(cluster, "powerdns"); }

}  // namespace planner::dns
