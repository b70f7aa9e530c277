// [dns]: the names that clients resolve, and how long they keep an answer.
#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <string_view>
#include <utility>

#include "planner/base/catalogue/continents.hpp"
#include "planner/base/catalogue/countries.hpp"
#include "planner/base/docker/address.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/layout/failover_time.hpp"
#include "planner/input/layout/place_names.hpp"
#include "planner/input/layout/resolve.hpp"

namespace planner::layout {
namespace {

/// DNS servers and providers take whole seconds.
int whole_seconds(const Number& time, int otherwise) {
  return time ? static_cast<int>(std::ceil(time->value)) : otherwise;
}

/// A name may be written with its zone or without.
std::string full_name(const std::string& name, const std::string& zone) {
  if (zone.empty() || name == zone || name.ends_with("." + zone)) return name;
  return name == "@" ? zone : name + "." + zone;
}

/// "www.other.example" in the zone "shop.example" would be published as www.other.example.shop.example.
void check_zone(Resolver& resolver, const Located<std::string>& written, const std::string& full,
                const std::string& zone) {
  const auto last_label = [](std::string_view name) { return name.substr(name.rfind('.') + 1); };
  const bool whole = written.value.find('.') != std::string::npos && last_label(written.value) == last_label(zone);
  if (whole && full != written.value)
    resolver.decoder.error("invalid-value", written.where,
                           fmt::format("dns.records: {} is not in the zone {}", written.value, zone),
                           fmt::format("write a name in {}, or another zone", zone));
}

model::HealthCheck resolve_check(const CheckSpec& spec) {
  model::HealthCheck check;
  if (spec.path) check.path = (spec.path->value.starts_with('/') ? "" : "/") + spec.path->value;
  if (spec.port) check.port = static_cast<int>(spec.port->value);
  check.interval = whole_seconds(spec.interval, check.interval);
  check.timeout = whole_seconds(spec.timeout, check.timeout);
  if (spec.threshold) check.threshold = static_cast<int>(spec.threshold->value);
  return check;
}

constexpr std::string_view kNearest = "nearest";  // in place of a region

/// `records`: the full names of [dns].records, which lead to the nearest.
std::vector<model::OwnDomain> own_domains(Resolver& resolver, const TextMap& domains,
                                          const std::vector<std::string>& records) {
  std::vector<model::OwnDomain> own;
  for (const TextEntry& entry : domains) {
    const std::string what = "dns.domains." + entry.key.value;
    const std::string name = text::lower_case(entry.key.value);
    if (!kDnsName.accepts(name) || name.find_first_of("@*") != std::string::npos ||
        name.find('.') == std::string::npos) {
      resolver.decoder.error("invalid-value", entry.key.where, fmt::format("dns.domains: {} is not a domain", name),
                             "write the full name: \"shop.example\"");
      continue;
    }
    model::OwnDomain domain{name, std::nullopt};
    if (entry.value.value != kNearest) {
      domain.region = find_place(resolver, entry.value, what);
      if (!domain.region) continue;
      const model::Place& place = resolver.cluster.topology.places[*domain.region];
      if (place.edge || place.level != model::Level::region) {
        resolver.decoder.error("unknown-reference", entry.value.where,
                               fmt::format("{}: {} is {}, and requests run in a region or at the nearest edge", what,
                                           place.id, place.edge ? "an edge" : "not a region"),
                               "name a region, or write \"nearest\"");
        continue;
      }
    }
    if (std::ranges::find(records, name) == records.end()) {
      own.push_back(std::move(domain));
    } else if (domain.region) {
      resolver.decoder.error(
          "conflicting-keys", entry.key.where,
          fmt::format("dns.domains: {} cannot lead to {}, because it is one of dns.records, which lead to the nearest "
                      "region",
                      name, resolver.cluster.topology.places[*domain.region].id),
          "choose another name here, or write `records` without this one; by default it is www");
    }
  }
  return own;
}

/// "203.0.113.0/24"; empty if the key is no network.
std::string network_of(Resolver& resolver, const DnsOverrideSpec& spec) {
  const std::optional<docker::Subnet> written = docker::parse_subnet(spec.key);
  if (!written) return "";
  const docker::Subnet network = docker::without_host_bits(*written);
  const std::string text = fmt::format("{}/{}", docker::address_text(network), network.bits);
  if (network.address != written->address)
    resolver.decoder.error("invalid-value", spec.where,
                           fmt::format("dns.overrides: {} is an address in a network, not a network", spec.key),
                           fmt::format("write \"{}\"", text));
  return text;
}

std::vector<model::UsersOf> users_of(Resolver& resolver, const IntegerMap& written) {
  std::vector<model::UsersOf> users;
  for (const IntegerEntry& entry : written)
    users.push_back({find_countries(resolver, entry.key, "dns.users"), static_cast<int>(entry.value.value)});
  return users;
}

/// A network, or the countries that the key names.
model::DnsOverride clients_of(Resolver& resolver, const DnsOverrideSpec& spec) {
  model::DnsOverride clients{{}, network_of(resolver, spec), {}};
  if (clients.network.empty() && spec.key.find('/') != std::string::npos)
    resolver.decoder.error("invalid-value", spec.where, fmt::format("dns.overrides: {} is not a network", spec.key),
                           "write it as in \"203.0.113.0/24\" or \"2001:db8::/32\"");
  else if (clients.network.empty())
    clients.countries = find_countries(resolver, {spec.key, spec.where}, "dns.overrides");
  return clients;
}

std::vector<model::PlaceIndex> first_regions(Resolver& resolver, const DnsOverrideSpec& spec) {
  const std::string what = "dns.overrides." + spec.key;
  std::vector<model::PlaceIndex> first;
  if (spec.first.empty()) resolver.decoder.error("invalid-value", spec.where, fmt::format("{} names no region", what));
  for (const Located<std::string>& name : spec.first) {
    const std::optional<model::PlaceIndex> place = find_place(resolver, name, what);
    if (!place) continue;
    const model::Place& found = resolver.cluster.topology.places[*place];
    if (found.level == model::Level::group || found.level == model::Level::region)
      first.push_back(*place);
    else
      resolver.decoder.error("unknown-reference", name.where,
                             fmt::format("{}: {} is not a region, and DNS chooses between regions", what, found.id));
  }
  return first;
}

std::vector<model::DnsOverride> overrides_of(Resolver& resolver, const std::vector<DnsOverrideSpec>& written) {
  std::vector<model::DnsOverride> overrides;
  for (const DnsOverrideSpec& spec : written) {
    model::DnsOverride made = clients_of(resolver, spec);
    const auto same = [&](const model::DnsOverride& other) { return other.network == made.network; };
    if (!made.network.empty() && std::ranges::any_of(overrides, same))
      resolver.decoder.error("conflicting-keys", spec.where,
                             fmt::format("dns.overrides: {} is there twice, in two spellings", made.network));
    made.first = first_regions(resolver, spec);
    overrides.push_back(std::move(made));
  }
  return overrides;
}

}  // namespace

std::vector<std::string> find_countries(Resolver& resolver, const Located<std::string>& text, std::string_view what) {
  const std::string_view continent = catalogue::continent_named(text.value);
  std::vector<std::string> countries;
  for (const std::string_view country : catalogue::all_countries())
    if (country == text.value || (!continent.empty() && catalogue::continents_of(country).front() == continent))
      countries.emplace_back(country);
  if (countries.empty())
    resolver.decoder.error("unknown-reference", text.where,
                           fmt::format("{}: {} is neither a country nor a continent", what, text.value),
                           fmt::format("the two capital letters of ISO 3166 (FR), or {}",
                                       text::join(catalogue::continent_names(), " or ")));
  return countries;
}

void resolve_dns(Resolver& resolver) {
  if (!resolver.spec.dns) return;
  const DnsSpec& spec = *resolver.spec.dns;
  model::Dns dns;
  if (spec.ttl) dns.ttl = static_cast<int>(spec.ttl->value);
  const std::string zone = text::lower_case(text_of(spec.zone ? spec.zone : spec.domain));
  Texts names = spec.records;
  if (spec.domain) names.insert(names.begin(), *spec.domain);
  for (Located<std::string> name : names) {
    name.value = text::lower_case(name.value);  // DNS ignores case
    const std::string full = full_name(name.value, zone);
    if (!spec.domain || name.where != spec.domain->where) check_zone(resolver, name, full, zone);
    if (std::ranges::count(dns.names, full) == 0) dns.names.push_back(full);
  }
  if (spec.domain && dns.names.front() != text::lower_case(spec.domain->value))
    resolver.decoder.error("invalid-value", spec.domain->where,
                           fmt::format("dns.domain: {} is not in the zone {}", spec.domain->value, zone),
                           "write the whole name, or remove `zone`");
  if (dns.names.empty()) dns.names.push_back(full_name("www", zone));
  dns.zone = zone;
  dns.where = spec.zone ? spec.zone->where : spec.where;
  dns.domains = own_domains(resolver, spec.domains, dns.names);
  dns.overrides = overrides_of(resolver, spec.overrides);
  dns.users = users_of(resolver, spec.users);
  if (spec.requests) dns.requests = spec.requests->value;
  if (spec.check) dns.check = resolve_check(*spec.check);
  for (const Located<std::string>& provider : spec.providers) dns.providers.push_back(provider.value);
  for (const Located<std::string>& server : spec.servers) dns.servers.push_back(server.value);
  for (const Located<std::string>& authority : spec.caa) dns.caa.push_back(authority.value);
  dns.failover_s = failover_time(dns);
  resolver.cluster.dns = std::move(dns);
}

}  // namespace planner::layout
