// What to do with the files for DNS: publish the zone, ask it, and take load balancers out before maintenance.
#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "embedded/update_bunny.sh.hpp"
#include "planner/analysis/geodns/decision_table.hpp"
#include "planner/analysis/geodns/provider_limits.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/output/dns/dns_files.hpp"
#include "planner/output/dns/dns_text.hpp"
#include "planner/output/languages/languages.hpp"
#include "planner/output/languages/markdown_text.hpp"

namespace planner::dns {
namespace {

/// A network in France, of the universities there: the first clients of the check.
constexpr std::string_view kSampleNetwork = "193.51.0.0/24", sample_country = "FR";

/// The files for servers of your own that this plan has: "`gdnsd.conf` with `gdnsd.zone`, or `powerdns.zone`".
Markdown server_files(const model::Cluster& cluster) {
  Markdown files;
  if (missing_gdnsd(cluster).empty()) files = "`gdnsd.conf` with `gdnsd.zone`";
  if (missing_powerdns(cluster).empty()) files += files.empty() ? Markdown("`powerdns.zone`") : ", or `powerdns.zone`";
  return files;
}

Zone delegation(const geodns::DnsZone& zone) {
  Zone records;
  for (const geodns::NameServer& server : zone.servers) records += Zone("{}. 3600 NS {}.\n", zone.name, server.name);
  for (const geodns::NameServer& server : zone.servers)
    if (!server.address.empty()) records += address_record(server);
  return records;
}

Markdown warning_of(const std::optional<geodns::ProviderLimit>& limit) {
  return limit ? Markdown("  Warning: {}.\n\n", limit->what) : Markdown();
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
  return Markdown(
             "- Route 53, where the zone exists already{}:\n\n  ```sh\n  aws cloudformation deploy --stack-name {} "
             "--template-file route53.json --parameter-overrides HostedZoneId=ITS-ID{}\n  ```\n\n  If a "
             "CloudFormation stack such as `dns` already has these records, use its name, because a second stack "
             "cannot create them.\n\n",
             large ? Markdown(". The template has over 51,200 bytes, so it goes through an S3 bucket of yours") : "",
             Markdown::of(cloudformation_stack(facts.cluster)), large ? Markdown(" --s3-bucket YOUR-BUCKET") : "") +
         warning_of(geodns::route53_quota_exceeded(facts.cluster, *facts.dns));
}

Markdown bunny_way(const model::Cluster& cluster) {
  return "- Bunny; then name its servers at your registrar:\n\n  ```sh\n  curl --fail-with-body "
         "https://api.bunny.net/dnszone -H \"AccessKey: $KEY\" -H 'Content-Type: application/json' -d @bunny.json\n"
         "  ```\n\n  This creates the zone, and cannot change it later. To take a load balancer out, switch off Record "
         "Enabled for its records in Bunny's dashboard.\n\n  To publish a later `bunny.json`, run the script below "
         "with bash in this folder. It updates or adds each record, and then deletes all other records that are routed "
         "by location. `ZONE` is the `Id` in the answer to the first command.\n\n```bash\n" +
         Markdown(embedded::update_bunny_sh::steps) + "```\n\n" + warning_of(geodns::bunny_check_differs(cluster));
}

/// `zone` is nullptr where no server of your own can have it.
Markdown ways_to_publish(const rules::Facts& facts, const geodns::DnsZone* zone) {
  const model::Cluster& cluster = facts.cluster;
  Markdown text;
  if (const Markdown files = server_files(cluster); zone != nullptr && !files.empty())
    text += Markdown(
        "- DNS servers of your own: {}. The head of each file says where it goes.{} Then delegate the zone: add these "
        "records to the zone around it, most often at your registrar:\n\n{}\n",
        files,
        cluster.dns->servers.empty() ? " The name servers below are load balancers: list them in `servers` under "
                                       "`[dns]`, and `firewall.sh` opens port 53 "
                                       "there."
                                     : Markdown(),
        MarkdownLanguage::fenced("text", delegation(*zone), 2));
  if (missing_route53_json(cluster).empty()) text += route53_way(facts);
  if (missing_octodns_yaml(cluster).empty())
    text += Markdown(
        "- octoDNS: copy `octodns.yaml` into the folder of its YamlProvider as {}, and run `octodns-sync`.\n\n{}",
        markdown_code(cluster.dns->zone + ".yaml"), warning_of(geodns::octodns_misses_route53(cluster, *facts.dns)));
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
      text += Markdown(
          "`providers` names {}, for which `plan` writes nothing: it knows {}. `dns.json` has the same answers for "
          "your own tools.\n\n",
          markdown_code(provider), Markdown::join(known, ", "));
  return text;
}

/// The second question is what a client in France asks a server of your own.
Markdown first_check(const model::Cluster& cluster, const geodns::DnsZone* zone) {
  // Without a zone of your own the records are CNAMEs, which the zone itself cannot have.
  const auto below = std::ranges::find_if(
      cluster.dns->names, [&](const std::string& name) { return name != cluster.dns->zone && !name.starts_with('*'); });
  const std::string& name = below == cluster.dns->names.end() ? cluster.dns->names.front() : *below;
  const std::string host = zone != nullptr ? checked_host(*zone) : name;
  Shell commands("dig +short {}\n", host);
  if (zone != nullptr && !server_files(cluster).empty()) {
    const auto country =
        std::ranges::find(zone->countries, sample_country, &std::pair<std::string_view, std::size_t>::first);
    const std::vector<std::size_t>& order = zone->orders[country->second];
    const geodns::NameServer& server = zone->servers.front();
    commands += Shell("dig +short +subnet={} @{} {}    # as a client in France: {}\n", kSampleNetwork,
                      Shell::of(server.address.empty() ? server.name : server.address), host,
                      shell_comment(order.empty() ? "no answer" : zone->regions[order.front()].id));
  }
  return "Then ask. The answer is the load balancers that are nearest to you:\n\n" + markdown_commands(commands) + "\n";
}

Markdown maintenance(const model::Dns& dns) {
  return Markdown(
      "Before you stop a load balancer on purpose, take it out of DNS: give it `availability = \"drain\"` in the spec, "
      "plan again, and publish the new file. Then wait for {} s, the TTL, and longer while requests still come: some "
      "resolvers keep an answer for longer. Without this its clients get no answer for up to {:g} s.\n\n",
      dns.ttl, dns.failover_s);
}

}  // namespace

Markdown dns_section(const rules::Facts& facts) {
  const model::Cluster& cluster = facts.cluster;
  if (!cluster.dns || cluster.dns->zone.empty() || !facts.dns) return "";
  std::optional<geodns::DnsZone> zone;
  if (geodns::missing_zone(cluster).empty()) zone = geodns::make_zone(cluster, *facts.dns, facts.endpoints);
  const Markdown ways = ways_to_publish(facts, zone ? &*zone : nullptr);
  const std::vector<MissingFile> missing = missing_files(cluster);
  Markdown text = "## Send clients to the load balancers\n\n";
  const Markdown unknown = unknown_providers(*cluster.dns);
  if (ways.empty() && !unknown.empty()) return text + unknown;
  text += unknown;
  if (ways.empty())
    return missing.empty() ? "" : text + Markdown("DNS cannot lead to them yet: {}.\n\n", missing.front().why);
  text += Markdown("Publish {} in one of these ways:\n\n", markdown_code(cluster.dns->zone)) + ways;
  for (const MissingFile& each : missing) text += Markdown("There is no `{}`: {}.\n\n", each.file, each.why);
  return text + first_check(cluster, zone ? &*zone : nullptr) + maintenance(*cluster.dns);
}

}  // namespace planner::dns
