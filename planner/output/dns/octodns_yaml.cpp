// octodns.yaml: the zone for octoDNS, which writes it to one of several providers.
//
// A pool there has one fallback. So each order of regions is a chain of pools: "eu.fra, then us.iad" is a pool with the
// load balancers of eu.fra whose fallback is the pool of us.iad. Orders that end alike share the end of their chains.
// A chain has three regions at most; if all of them are down octoDNS answers with all addresses. The last rule is for
// all countries that none before it names, so the most frequent order needs no names.
// Source of the format's rules: https://octodns.readthedocs.io/en/latest/dynamic_records.html
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <span>
#include <utility>

#include "planner/analysis/geodns/dns_zone.hpp"
#include "planner/base/catalogue/continents.hpp"
#include "planner/base/catalogue/provinces.hpp"
#include "planner/base/text/natural_order.hpp"
#include "planner/base/yaml/print_yaml.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/output/dns/dns_files.hpp"
#include "planner/output/dns/dns_provider.hpp"
#include "planner/output/report/yaml_head.hpp"

namespace planner::dns {
namespace {

constexpr std::size_t kRegionsInChain = 3;

using Chain = std::vector<std::size_t>;  // positions in the list of regions

/// A pool may be the target of one rule, so rules for provinces, and each rule for a network, have first pools of their
/// own.
enum class RuleKind : std::size_t { country, province, first_network };

RuleKind network_rule(std::size_t number) {
  return RuleKind{static_cast<std::size_t>(RuleKind::first_network) + number};
}

/// The chains of one type of record, and their pools.
struct Chains {
  const std::vector<RegionAddresses>& regions;
  const RecordType& type;
  const geodns::Entrances& entrances;
  std::vector<std::pair<std::string, Chain>> networks = {};                  // the narrowest first
  std::map<std::pair<RuleKind, Chain>, std::vector<std::string>> geos = {};  // "EU-FR", "NA-US-CA"
  Chain others = {};                                                         // for all clients without a rule
  std::map<std::pair<RuleKind, Chain>, std::string> pools = {};              // names, of all chains and their ends

  std::string pool_of(const Chain& chain, RuleKind kind = RuleKind::country) const {
    return chain.empty() ? "" : pools.at({kind, chain});
  }
};

Chain rest_of(const Chain& chain) { return {chain.begin() + 1, chain.end()}; }

void add_pools(Chain chain, RuleKind kind, Chains& chains) {
  for (; !chain.empty(); chain = rest_of(chain), kind = RuleKind::country)
    chains.pools.emplace(std::pair(kind, chain), "");
}

/// Only where another region is nearest than to most of the country.
template <typename ChainOf>
void add_provinces(const model::Cluster& cluster, const geodns::DecisionTable& table, const geodns::Row& row,
                   const ChainOf& chain_of, Chains& chains) {
  if (row.order.also_nearest.empty()) return;
  for (const catalogue::Province& province : catalogue::all_provinces()) {
    if (province.country != row.country) continue;
    const geodns::Order order = geodns::order_in(cluster, table.entrances, row.country, std::span(&province.point, 1));
    const Chain chain = chain_of(order);
    if (chain.empty() || chain.front() == chain_of(row.order).front()) continue;
    chains.geos[{RuleKind::province, chain}].push_back(fmt::format("NA-{}-{}", province.country, province.code));
    add_pools(chain, RuleKind::province, chains);
  }
}

Chains make_chains(const model::Cluster& cluster, const geodns::DecisionTable& table,
                   const std::vector<RegionAddresses>& regions, const RecordType& type) {
  Chains chains{regions, type, table.entrances};
  // Regions without such an address are in no chain.
  std::vector<std::optional<std::size_t>> position(table.entrances.regions.size());
  for (std::size_t i = 0; i < position.size(); ++i) {
    const std::string& id = cluster.topology.places[table.entrances.regions[i].region].id;
    const auto found = std::ranges::find(regions, id, &RegionAddresses::id);
    if (found != regions.end() && !((*found).*type.addresses).empty())
      position[i] = static_cast<std::size_t>(found - regions.begin());
  }
  const auto add = [&](Chain& chain, std::size_t entrance) {
    if (position[entrance] && chain.size() < kRegionsInChain) chain.push_back(*position[entrance]);
  };
  const auto chain_of = [&](const geodns::Order& order) {
    Chain chain;
    for (const geodns::Choice& choice : order.choices) add(chain, choice.entrance);
    return chain;
  };
  for (const std::size_t entrance : table.elsewhere) add(chains.others, entrance);
  add_pools(chains.others, RuleKind::country, chains);
  for (const geodns::Row& row : table.rows) {
    const Chain chain = chain_of(row.order);
    const std::vector<std::string_view> continents = catalogue::continents_of(row.country);
    if (continents.empty()) continue;
    add_provinces(cluster, table, row, chain_of, chains);
    if (chain == chains.others) continue;
    chains.geos[{RuleKind::country, chain}].push_back(fmt::format("{}-{}", continents.front(), row.country));
    add_pools(chain, RuleKind::country, chains);
  }
  for (const geodns::NetworkRow& row : table.networks) {
    chains.networks.emplace_back(row.name, chain_of(row.order));
    add_pools(chains.networks.back().second, network_rule(chains.networks.size() - 1), chains);
  }
  int number = 0;
  for (auto& [chain, name] : chains.pools) name = fmt::format("pool-{}", ++number);
  return chains;
}

std::string order_of(const Chains& chains, const Chain& chain) {
  std::string words;
  for (const std::size_t region : chain) words += (words.empty() ? "" : ", then ") + chains.regions[region].id;
  return words;
}

/// The value of a CNAME is a full name.
std::string_view dot_of(const RecordType& type) { return type.name == "CNAME" ? "." : ""; }

yaml::YamlValue pools_tree(const Chains& chains) {
  yaml::YamlValue pools = yaml::new_mapping();
  for (const auto& [key, name] : chains.pools) {
    const Chain& chain = key.second;
    yaml::YamlValue& pool = yaml::add(pools, name, yaml::new_mapping(), {order_of(chains, chain)});
    yaml::add_if_any(pool, "fallback", chains.pool_of(rest_of(chain)));
    yaml::YamlValue& values = yaml::add(pool, "values", yaml::new_sequence());
    const std::vector<std::string>& addresses = chains.regions[chain.front()].*chains.type.addresses;
    for (const std::string& address : addresses) {
      yaml::YamlValue value = yaml::new_mapping();
      yaml::add(value, "value", yaml::new_text(address + std::string(dot_of(chains.type))));
      const int weight = geodns::weight_of(chains.entrances, address);
      if (weight != 1 && addresses.size() > 1) yaml::add(value, "weight", yaml::new_integer(weight));
      values.items.push_back(std::move(value));
    }
  }
  return pools;
}

/// octoDNS takes the first rule that fits a client, so the narrow ones come first.
yaml::YamlValue rules_tree(const Chains& chains) {
  yaml::YamlValue rules = yaml::new_sequence();
  const auto add = [&](const std::vector<std::string>& geos, const std::string& pool, const std::string& network) {
    yaml::YamlValue rule = yaml::new_mapping();
    yaml::YamlValue list = yaml::new_sequence();
    for (const std::string& geo : geos) list.items.push_back(yaml::new_text(geo));
    yaml::add_if_any(rule, "geos", std::move(list));
    yaml::add(rule, "pool", yaml::new_text(pool));
    if (!network.empty()) yaml::add(rule, "subnets", yaml::new_sequence()).items.push_back(yaml::new_text(network));
    rules.items.push_back(std::move(rule));
  };
  for (std::size_t i = 0; i < chains.networks.size(); ++i)
    add({}, chains.pool_of(chains.networks[i].second, network_rule(i)), chains.networks[i].first);
  for (const RuleKind kind : {RuleKind::province, RuleKind::country})
    for (const auto& [key, geos] : chains.geos)
      if (key.first == kind) add(geos, chains.pool_of(key.second, kind), "");
  add({}, chains.pool_of(chains.others), "");
  return rules;
}

yaml::YamlValue healthcheck_tree(const model::Cluster& cluster, const std::string& name) {
  const int port = checked_port(cluster);
  const std::string& path = cluster.dns->check.path;
  yaml::YamlValue check = yaml::new_mapping();
  if (!path.empty()) {
    yaml::add(check, "host", yaml::new_text(name.starts_with('*') ? cluster.dns->zone : name));
    yaml::add(check, "path", yaml::new_text(path));
  }
  yaml::add(check, "port", yaml::new_integer(port));
  yaml::add(check, "protocol", yaml::new_text(path.empty() ? "TCP" : port == 443 ? "HTTPS" : "HTTP"));
  yaml::YamlValue tree = yaml::new_mapping();
  yaml::add(tree, "healthcheck", std::move(check));
  return tree;
}

void add_values(yaml::YamlValue& record, const RecordType& type, const std::vector<std::string>& addresses) {
  yaml::YamlValue values = yaml::new_sequence();
  for (const std::string& address : addresses)
    values.items.push_back(yaml::new_text(address + std::string(dot_of(type))));
  if (type.name == "CNAME")
    yaml::add(record, "value", std::move(values.items.front()));
  else
    yaml::add(record, "values", std::move(values));
}

/// The same answer for all clients.
yaml::YamlValue plain_record(const model::Cluster& cluster, const RecordType& type, const RegionAddresses& region) {
  yaml::YamlValue record = yaml::new_mapping();
  yaml::add(record, "ttl", yaml::new_integer(cluster.dns->ttl));
  yaml::add(record, "type", yaml::new_text(std::string(type.name)));
  add_values(record, type, region.*type.addresses);
  return record;
}

/// The values of a record answer every client whose pools are all down.
bool may_serve_all(const model::Cluster& cluster, const RegionAddresses& region) {
  if (!cluster.residency || cluster.residency->users.empty()) return true;
  const auto& places = cluster.topology.places;
  const model::PlaceIndex place(std::ranges::find(places, region.id, &model::Place::id) - places.begin());
  return model::lies_in(cluster.topology, place, cluster.residency->places);
}

yaml::YamlValue record_tree(const model::Cluster& cluster, const std::string& name, const Chains& chains) {
  yaml::YamlValue record = yaml::new_mapping();
  yaml::YamlValue& dynamic = yaml::add(record, "dynamic", yaml::new_mapping());
  yaml::add(dynamic, "pools", pools_tree(chains));
  yaml::add(dynamic, "rules", rules_tree(chains));
  yaml::add(record, "octodns", healthcheck_tree(cluster, name));
  yaml::add(record, "ttl", yaml::new_integer(cluster.dns->ttl));
  yaml::add(record, "type", yaml::new_text(std::string(chains.type.name)));
  std::vector<std::string> all;
  for (const bool outside_too : {false, true}) {  // a record needs a value
    for (const RegionAddresses& region : chains.regions)
      if (outside_too || may_serve_all(cluster, region))
        all.insert(all.end(), (region.*chains.type.addresses).begin(), (region.*chains.type.addresses).end());
    if (!all.empty()) break;
  }
  add_values(record, chains.type, all);
  return record;
}

yaml::YamlValue caa_tree(const model::Dns& dns) {
  yaml::YamlValue record = yaml::new_mapping();
  yaml::add(record, "type", yaml::new_text("CAA"));
  yaml::YamlValue& values = yaml::add(record, "values", yaml::new_sequence());
  for (const std::string& authority : dns.caa) {
    yaml::YamlValue value = yaml::new_mapping();
    yaml::add(value, "flags", yaml::new_integer(0));
    yaml::add(value, "tag", yaml::new_text("issue"));
    yaml::add(value, "value", yaml::new_text(authority));
    values.items.push_back(std::move(value));
  }
  return record;
}

/// All records of a name. `served`: null for the zone itself, if it has only CAA records.
yaml::YamlValue records_tree(const model::Cluster& cluster, const std::string& name, const geodns::ServedName* served,
                             const std::vector<Chains>& chains) {
  yaml::YamlValue records = yaml::new_sequence();
  for (const Chains& each : chains) {
    if (served == nullptr || !has_record(cluster, name, each.type)) continue;
    if (!served->region) {
      records.items.push_back(record_tree(cluster, name, each));
      continue;
    }
    const auto region =
        std::ranges::find(each.regions, cluster.topology.places[*served->region].id, &RegionAddresses::id);
    if (region != each.regions.end() && !((*region).*each.type.addresses).empty())
      records.items.push_back(plain_record(cluster, each.type, *region));
  }
  if (name == cluster.dns->zone && !cluster.dns->caa.empty()) records.items.push_back(caa_tree(*cluster.dns));
  return records;
}

Yaml octodns_head(const rules::Facts& facts) {
  std::vector<std::string> lines = report::head_lines(facts);
  lines.push_back(fmt::format("A zone for octoDNS: put it into the folder of its YamlProvider as {}.yaml.",
                              facts.cluster.dns->zone));
  lines.emplace_back("The provider must support dynamic records. It sees the client's resolver where that sends no");
  lines.emplace_back("client subnet. Interval and threshold of the health checks are options of the provider.");
  std::vector<std::string> split;
  bool provinces = false;
  for (const geodns::Row& row : facts.dns->rows) {
    if (row.order.also_nearest.empty()) continue;
    const bool has = catalogue::has_provinces(row.country);
    provinces = provinces || has;
    if (!has) split.emplace_back(row.country);
  }
  if (provinces)
    lines.emplace_back("Route 53 ignores the rules for Canadian provinces: all of Canada gets the same region there.");
  if (!split.empty())
    lines.push_back(
        fmt::format("Each of these countries gets one region, though parts of it are nearer to another: {}.",
                    fmt::join(split, " ")));
  if (!facts.dns->networks.empty())
    lines.emplace_back(
        "octoDNS leaves out the rules for networks where the provider has none, as Route 53 and PowerDNS.");
  if (facts.cluster.residency && !facts.cluster.residency->users.empty())
    lines.emplace_back(
        "While all regions of a country are down the provider answers with all addresses inside "
        "residency.data.");
  return comment_block(lines);
}

}  // namespace

std::string missing_octodns_yaml(const model::Cluster& cluster) {
  if (const std::string why = no_provider_file(cluster, "octodns", Chooses::names_too); !why.empty()) return why;
  if (!cluster.residency || cluster.residency->users.empty()) return "";
  const geodns::DecisionTable table = geodns::make_decision_table(cluster);
  const auto none = std::ranges::find_if(table.rows, [](const geodns::Row& row) { return row.order.choices.empty(); });
  return none == table.rows.end()
             ? ""
             : fmt::format("octoDNS answers every country, and residency.users leaves no region for {}", none->country);
}

Yaml emit_octodns_yaml(const report::Report& report) {
  const model::Cluster& cluster = report.facts.cluster;
  const std::vector<RegionAddresses> regions = region_addresses(cluster.topology, report.facts.dns->entrances);
  const std::vector<RecordType> types = record_types(regions);
  std::vector<Chains> chains;
  for (const RecordType& type : types) chains.push_back(make_chains(cluster, *report.facts.dns, regions, type));
  const std::vector<geodns::ServedName> served = geodns::served_names(cluster, report.facts.endpoints);
  std::vector<std::string> names;
  for (const geodns::ServedName& each : served) names.push_back(each.name);
  const auto in_zone = [&](const std::string& name) { return name_in_zone(name, cluster.dns->zone); };
  if (!cluster.dns->caa.empty()) names.push_back(cluster.dns->zone);
  std::ranges::sort(names, text::natural_less, in_zone);  // octoDNS refuses any other order of keys
  names.erase(std::unique(names.begin(), names.end()), names.end());
  yaml::YamlValue zone = yaml::new_mapping();
  for (const std::string& name : names) {
    const auto own = std::ranges::find(served, name, &geodns::ServedName::name);
    yaml::YamlValue records = records_tree(cluster, name, own == served.end() ? nullptr : &*own, chains);
    if (!records.items.empty()) yaml::add(zone, in_zone(name), std::move(records));
  }
  return octodns_head(report.facts) + "---\n" + yaml_document(zone);
}

}  // namespace planner::dns
