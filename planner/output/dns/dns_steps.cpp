// What to do with the files for DNS: publish the zone, ask it, and take load balancers out before maintenance.
#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "embedded/dns.md.hpp"
#include "embedded/update_bunny.sh.hpp"
#include "planner/analysis/geodns/decision_table.hpp"
#include "planner/analysis/geodns/provider_limits.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/output/dns/dns_files.hpp"
#include "planner/output/dns/dns_text.hpp"
#include "planner/output/languages/markdown_part.hpp"

namespace planner::dns {
namespace {

namespace dns_md = embedded::dns_md;

/// A network in France, of the universities there: the first clients of the check.
constexpr std::string_view kSampleNetwork = "193.51.0.0/24", sample_country = "FR";

/// The files for servers of your own that this plan has: "`gdnsd.conf` with `gdnsd.zone`, or `powerdns.zone`".
Markdown server_files(const model::Cluster& cluster) {
  std::vector<Markdown> files;
  if (missing_gdnsd(cluster).empty()) files.push_back(dns_md::gdnsd_files);
  if (missing_powerdns(cluster).empty()) files.push_back(dns_md::powerdns_file);
  return Markdown::join(files, ", or ");
}

Zone delegation(const geodns::DnsZone& zone) {
  Zone records;
  for (const geodns::NameServer& server : zone.servers) records += Zone("{}. 3600 NS {}.\n", zone.name, server.name);
  for (const geodns::NameServer& server : zone.servers)
    if (!server.address.empty()) records += address_record(server);
  return records;
}

Markdown warning_of(const std::optional<geodns::ProviderLimit>& limit) {
  return limit ? fill_in(dns_md::warning, "limit"_is(limit->what)) : Markdown();
}

/// "dns-shop-example-com". A deploy under the name of another plan's stack would replace that plan's records.
/// CloudFormation allows 128 letters, digits and hyphens.
std::string cloudformation_stack(const model::Cluster& cluster) {
  std::string name = fmt::format("dns-{}-{}", cluster.name, cluster.dns->zone).substr(0, 128);
  std::ranges::replace_if(
      name, [](char c) { return !text::is_ascii_alnum(c); }, '-');
  return name;
}

Markdown route53_way(const rules::Facts& facts) {
  // https://docs.aws.amazon.com/cli/latest/reference/cloudformation/deploy.html
  constexpr std::size_t kMostBytesWithoutBucket = 51200;
  const bool large = route53_template(facts).size() > kMostBytesWithoutBucket;
  return fill_in(dns_md::cloudformation, "stack"_is(cloudformation_stack(facts.cluster)),
                 "size"_is(large ? dns_md::large_template : Markdown()),
                 "bucket"_is(large ? dns_md::bucket_option : Markdown())) +
         warning_of(geodns::route53_quota_exceeded(facts.cluster, *facts.dns));
}

Markdown bunny_way(const model::Cluster& cluster) {
  const Markdown script = MarkdownLanguage::fenced("bash", embedded::update_bunny_sh::steps, 0);
  return fill_in(dns_md::bunny, "script"_is(script)) + warning_of(geodns::bunny_check_differs(cluster));
}

/// `zone` is nullptr where no server of your own can have it.
Markdown ways_to_publish(const rules::Facts& facts, const geodns::DnsZone* zone) {
  const model::Cluster& cluster = facts.cluster;
  Markdown text;
  if (const Markdown files = server_files(cluster); zone != nullptr && !files.empty())
    text += fill_in(dns_md::own_servers, "files"_is(files),
                    "servers"_is(cluster.dns->servers.empty() ? dns_md::unlisted_servers : Markdown()),
                    "records"_is(MarkdownLanguage::fenced("text", delegation(*zone), 2)));
  if (missing_route53_json(cluster).empty()) text += route53_way(facts);
  if (missing_octodns_yaml(cluster).empty())
    text += fill_in(dns_md::octodns, "file"_is(markdown_code(cluster.dns->zone + ".yaml"))) +
            warning_of(geodns::octodns_misses_route53(cluster, *facts.dns));
  if (missing_bunny_json(cluster).empty()) text += bunny_way(cluster);
  return text;
}

struct MissingFile {
  std::string_view file;
  std::string why;
};

/// Files that the spec wants and `plan` cannot write.
std::vector<MissingFile> missing_files(const model::Cluster& cluster) {
  std::vector<MissingFile> missing;
  const auto add = [&](std::string_view provider, std::string_view file, std::string why) {
    if (!why.empty() && geodns::names_provider(*cluster.dns, provider)) missing.push_back({file, std::move(why)});
  };
  add("gdnsd", "gdnsd.conf", missing_gdnsd(cluster));
  add("powerdns", "powerdns.zone", missing_powerdns(cluster));
  add("route53", "route53.json", missing_route53_json(cluster));
  add("octodns", "octodns.yaml", missing_octodns_yaml(cluster));
  add("bunny", "bunny.json", missing_bunny_json(cluster));
  return missing;
}

/// Names in [dns].providers for which `plan` writes nothing.
Markdown unknown_providers(const model::Dns& dns) {
  const auto& known = geodns::kKnownProviders;
  Markdown text;
  for (const std::string& provider : dns.providers)
    if (geodns::known_provider(provider).empty())
      text += fill_in(dns_md::unknown_provider, "provider"_is(markdown_code(provider)),
                      "known"_is(Markdown::join(known, ", ")));
  return text;
}

/// The second question is what a client in France asks a server of your own.
Markdown first_check(const model::Cluster& cluster, const geodns::DnsZone* zone) {
  // Without a zone of your own the records are CNAMEs, which the zone itself cannot have.
  const auto below = std::ranges::find_if(
      cluster.dns->names, [&](const std::string& name) { return name != cluster.dns->zone && !name.starts_with('*'); });
  const std::string& name = below == cluster.dns->names.end() ? cluster.dns->names.front() : *below;
  const std::string host = zone != nullptr ? checked_host(*zone) : name;
  Shell commands = fill_in<Shell>(dns_md::ask, "host"_is(host)) + "\n";
  if (zone != nullptr && !server_files(cluster).empty()) {
    const auto country =
        std::ranges::find(zone->countries, sample_country, &std::pair<std::string_view, std::size_t>::first);
    const std::vector<std::size_t>& order = zone->orders[country->second];
    const geodns::NameServer& server = zone->servers.front();
    commands +=
        fill_in<Shell>(dns_md::ask_from_france, "network"_is(kSampleNetwork), "host"_is(host),
                       "server"_is(server.address.empty() ? server.name : server.address),
                       "region"_is(shell_comment(order.empty() ? "no answer" : zone->regions[order.front()].id)));
  }
  return fill_in(dns_md::check, "commands"_is(markdown_commands(commands)));
}

Markdown maintenance(const model::Dns& dns) {
  return fill_in(dns_md::maintenance, "ttl"_is(dns.ttl), "failover"_is(Markdown("{:g}", dns.failover_s)));
}

}  // namespace

Markdown dns_section(const rules::Facts& facts) {
  const model::Cluster& cluster = facts.cluster;
  if (!cluster.dns || cluster.dns->zone.empty() || !facts.dns) return "";
  std::optional<geodns::DnsZone> zone;
  if (geodns::missing_zone(cluster).empty()) zone = geodns::make_zone(cluster, *facts.dns, facts.endpoints);
  const Markdown ways = ways_to_publish(facts, zone ? &*zone : nullptr);
  const std::vector<MissingFile> missing = missing_files(cluster);
  Markdown text = dns_md::heading;
  const Markdown unknown = unknown_providers(*cluster.dns);
  if (ways.empty() && !unknown.empty()) return text + unknown;
  text += unknown;
  if (ways.empty()) return missing.empty() ? "" : text + fill_in(dns_md::impossible, "reason"_is(missing.front().why));
  text += fill_in(dns_md::publish, "zone"_is(markdown_code(cluster.dns->zone))) + ways;
  for (const MissingFile& each : missing)
    text += fill_in(dns_md::missing_file, "file"_is(each.file), "reason"_is(each.why));
  return text + first_check(cluster, zone ? &*zone : nullptr) + maintenance(*cluster.dns);
}

}  // namespace planner::dns
