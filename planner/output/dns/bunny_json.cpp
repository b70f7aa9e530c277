// bunny.json: the body of a request that creates the zone. Each load balancer is a record with the coordinates of its
// region. Records with the same coordinates are one set; if all of them are offline, the next nearest set answers.
// Sources: https://docs.bunny.net/reference/dnszonepublic_add,
// https://support.bunny.net/hc/en-us/articles/7247569381906-Understanding-Bunny-DNS-Load-Balancing
#include <nlohmann/json.hpp>

#include "planner/analysis/geodns/dns_zone.hpp"
#include "planner/output/dns/dns_files.hpp"
#include "planner/output/dns/dns_provider.hpp"
#include "planner/output/languages/json_text.hpp"

namespace planner::dns {
namespace {

// Http asks port 80 of each address every 30 s and takes it as offline after an answer 5xx or none in 10 s; nothing of
// that can be changed. https://support.bunny.net/hc/en-us/articles/7247529148946-Understanding-Bunny-DNS-Monitoring
constexpr int kMonitoredPort = 80;

}  // namespace

std::string missing_bunny_json(const model::Cluster& cluster) {
  const std::string why = no_provider_file(cluster, "bunny", Chooses::addresses);
  return why.empty() ? other_order(cluster, "Bunny") : why;
}

JsonText emit_bunny_json(const report::Report& report) {
  const model::Cluster& cluster = report.facts.cluster;
  const std::vector<RegionAddresses> regions = region_addresses(cluster.topology, report.facts.dns->entrances);
  const bool http = checked_port(cluster) == kMonitoredPort;
  const geodns::Entrances& entrances = report.facts.dns->entrances;
  Json records = Json::array();
  for (const geodns::ServedName& served : geodns::served_names(cluster, report.facts.endpoints))
    for (const RecordType& type : record_types(regions))
      for (const RegionAddresses& region : regions) {
        if (served.region && cluster.topology.places[*served.region].id != region.id) continue;
        for (const std::string& address : region.*type.addresses)
          records.push_back({{"Type", std::string(type.name)},
                             {"Name", name_in_zone(served.name, cluster.dns->zone)},
                             {"Value", address},
                             {"Ttl", cluster.dns->ttl},
                             {"Weight", entrances.weights.empty() ? 100 : geodns::weight_of(entrances, address)},
                             {"SmartRoutingType", "Geolocation"},
                             {"GeolocationLatitude", region.location.lat},
                             {"GeolocationLongitude", region.location.lon},
                             {"MonitorType", http ? "Http" : "Ping"},
                             {"Comment", region.id}});
      }
  for (const std::string& authority : cluster.dns->caa)
    records.push_back(
        {{"Type", "CAA"}, {"Name", ""}, {"Value", authority}, {"Ttl", 3600}, {"Flags", 0}, {"Tag", "issue"}});
  const Json zone = {{"Domain", cluster.dns->zone}, {"Records", std::move(records)}};
  return json_text(zone) + "\n";
}

}  // namespace planner::dns
