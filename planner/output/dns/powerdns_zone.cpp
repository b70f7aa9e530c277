// powerdns.zone: an ordinary zone file whose A and AAAA records are Lua. They share the functions in the record _geo,
// and each different order of regions is a record of its own, because PowerDNS stops a script after 1,000 instructions.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/text/ascii.hpp"
#include "planner/output/dns/dns_files.hpp"
#include "planner/output/dns/dns_text.hpp"

namespace planner::dns {
namespace {

constexpr std::size_t kCountriesInLine = 20;

const std::vector<std::string>& addresses_of_family(const geodns::ZoneRegion& region, int family) {
  return family == 4 ? region.v4 : region.v6;
}

/// If only some regions had AAAA records, clients that prefer IPv6 would not get the nearest one.
std::vector<int> families_of(const geodns::DnsZone& zone) {
  std::vector<int> families;
  for (const int family : {4, 6})
    if (std::ranges::none_of(zone.regions, [&](const geodns::ZoneRegion& region) {
          return addresses_of_family(region, family).empty();
        }))
      families.push_back(family);
  return families;
}

Zone group_of(const geodns::ZoneRegion& region, int family) {
  Zone group;
  for (const std::string& address : addresses_of_family(region, family))
    group += (group.empty() ? "{" : ",") + lua_in_zone(address);
  return group + "}";
}

/// If all or none of the addresses are up, PowerDNS returns all of them. With a check by URL this means: nothing is
/// known yet, all are down, or there is one group. A check by port takes one group at a time, so each group gets an
/// address that never answers: only a dead group returns it.
Zone alive_function(const geodns::PortCheck& check, const std::string& host, int timeout) {
  const Zone options = Zone("{{selector='all',backupSelector='all',timeout={}}}", timeout);
  if (check.path.empty())
    return Zone(
        "  \"function alive(groups) \"\n"
        "  \"  for _,group in ipairs(groups) do \"\n"
        "  \"    group[#group+1]='255.255.255.255' \"\n"
        "  \"    local up=ifportup({},group,{}) \"\n"
        "  \"    if #up<#group then return up end \"\n"
        "  \"  end \"\n"
        "  \"  groups[1][#groups[1]]=nil \"\n"
        "  \"  return groups[1] \"\n"
        "  \"end \"\n",
        check.port, options);
  return Zone(
      "  \"function alive(groups) \"\n"
      "  \"  local up=ifurlup({},groups,{}) \"\n"
      "  \"  local all=0 \"\n"
      "  \"  for _,group in ipairs(groups) do all=all+#group end \"\n"
      "  \"  if #up==all then return groups[1] end \"\n"
      "  \"  return up \"\n"
      "  \"end \"\n",
      lua_in_zone(fmt::format("{}://{}:{}{}", check.https ? "https" : "http", host, check.port, check.path)), options);
}

/// One address of a region whose load balancers have weights; all of another region.
Zone weights_function(const geodns::Entrances& entrances) {
  if (entrances.weights.empty()) return "";
  Zone text = "  \"weights={} \"\n";
  for (const auto& [address, weight] : entrances.weights)
    text += Zone("  \"weights[{}]={} \"\n", lua_in_zone(address), weight);
  return text +
         "  \"function weighted(up) \"\n"
         "  \"  local all,any={},false \"\n"
         "  \"  for _,address in ipairs(up) do \"\n"
         "  \"    any=any or weights[address] \"\n"
         "  \"    all[#all+1]={weights[address] or 1,address} \"\n"
         "  \"  end \"\n"
         "  \"  return any and pickwrandom(all) or up \"\n"
         "  \"end \"\n";
}

/// "ad1ae7": each country with the number of its order.
Zone country_lines(const geodns::DnsZone& zone) {
  Zone text;
  for (std::size_t i = 0; i < zone.countries.size(); ++i) {
    const auto& [country, order] = zone.countries[i];
    if (i % kCountriesInLine == 0) text += i == 0 ? Zone("\"orders='") : "\"\n  \"";
    text += Zone("{}{}", text::lower_case(country), order + 1);
  }
  return text + "' \"\n";
}

/// The narrowest network first, so that it counts where one lies in another.
Zone network_lines(const geodns::DnsZone& zone) {
  Zone text;
  for (const auto& [network, order] : zone.networks)
    text += Zone("  \"  {}if netmask({{{}}}) then order='{}' \"\n", text.empty() ? "" : "else", lua_in_zone(network),
                 order + 1);
  return text.empty() ? "" : text + "  \"  end \"\n";
}

Zone shared_record(const model::Cluster& cluster, const geodns::DnsZone& zone, const geodns::Entrances& entrances) {
  return "_geo 60 IN LUA LUA (" + country_lines(zone) +
         alive_function(geodns::port_check(cluster), checked_host(zone), cluster.dns->check.timeout) +
         weights_function(entrances) +
         "  \"function nearest(family) \"\n"
         "  \"  local country=string.match(countryCode(),'%a%a') or 'zz' \"\n"  // it is "--" if unknown, a pattern
         "  \"  local order=string.match(orders,country..'(%d+)') or '0' \"\n" +
         network_lines(zone) +
         "  \"  include('_order-'..order..'-'..family) \"\n"
         "  \"  if #groups==0 then return groups end \"\n"
         "  \"  return alive(groups) \"\n"
         "  \"end\" )\n";
}

Zone order_record(const geodns::DnsZone& zone, std::size_t number, const std::vector<std::size_t>& order, int family) {
  Zone groups;
  for (std::size_t i = 0; i < std::min(order.size(), kMostChoices); ++i)
    groups += (i == 0 ? Zone() : ",") + group_of(zone.regions[order[i]], family);
  return Zone("_order-{}-{} 60 IN LUA LUA \"groups={{{}}}\"\n", number, family, groups);
}

std::vector<std::string> notes(const model::Cluster& cluster, const geodns::DnsZone& zone) {
  std::vector<std::string> lines{
      "Copy this file to each of your DNS servers with PowerDNS 4.7 and its backends bind and geoip. In pdns.conf:",
      "  launch=bind,geoip",
      "  bind-config=/etc/powerdns/named.conf            with: zone \"" + zone.name +
          "\" { type master; file \"/etc/powerdns/powerdns.zone\"; };",
      "  geoip-zones-file=/etc/powerdns/none.yaml        with: domains: []",
      "  geoip-database-files=mmdb:/var/lib/GeoIP/GeoLite2-Country.mmdb",
      "  enable-lua-records=yes",
      "  edns-subnet-processing=yes",
      fmt::format("  lua-health-checks-interval={}", cluster.dns->check.interval),
      "One failed check takes a load balancer out. In the first seconds after its start, PowerDNS does not know which",
      "load balancers are up, and may answer with a region that is not the nearest."};
  if (zone.regions.size() > kMostChoices)
    lines.push_back(fmt::format("Each client gets one of its {} nearest regions.", kMostChoices));
  if (families_of(zone).size() < 2 &&
      std::ranges::any_of(zone.regions, [](const geodns::ZoneRegion& region) { return !region.v6.empty(); }) &&
      !zone.regions.front().v4.empty())
    lines.push_back("There are no AAAA records, because not every region has an IPv6 address.");
  return lines;
}

}  // namespace

Zone emit_powerdns_zone(const report::Report& report) {
  const rules::Facts& facts = report.facts;
  const geodns::DnsZone zone = geodns::make_zone(facts.cluster, *facts.dns, facts.endpoints);
  std::vector<std::string> lines = dns_head(facts, zone);
  for (std::string& note : notes(facts.cluster, zone)) lines.push_back(std::move(note));
  Zone text = ZoneLanguage::comments(lines) + Zone("$ORIGIN {}.\n", zone.name) + zone_head(zone);
  for (const geodns::ZoneRecord& record : zone.records)
    for (const int family : families_of(zone)) {
      const Zone answer = record.region ? Zone("alive({{{}}})", group_of(zone.regions[*record.region], family))
                                        : Zone("nearest({})", family);
      text += Zone("{}. {} IN LUA {} \";include('_geo') return {}\"\n", record.name, facts.cluster.dns->ttl,
                   family == 4 ? "A" : "AAAA",
                   facts.dns->entrances.weights.empty() ? answer : Zone("weighted({})", answer));
    }
  text += shared_record(facts.cluster, zone, facts.dns->entrances);
  for (const int family : families_of(zone)) {
    text += order_record(zone, 0, zone.elsewhere, family);
    for (std::size_t i = 0; i < zone.orders.size(); ++i) text += order_record(zone, i + 1, zone.orders[i], family);
  }
  return text;
}

}  // namespace planner::dns
