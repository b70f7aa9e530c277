// A DNS provider that the spec names and `plan` has no file for.
#include <fmt/format.h>

#include <algorithm>

#include "planner/geodns/providers.hpp"
#include "planner/rules/rule.hpp"
#include "planner/text/ascii.hpp"
#include "planner/text/wording.hpp"

namespace planner::rules::dns_provider_without_file {
namespace {

constexpr text::SourceFile bad[] = {{"cluster.toml", R"([dns]
zone = "shop.example"
providers = ["route53"]
overrides = { FR = ["fra"] }

[fra]
location = { lat = 50.1, lon = 8.7 }
a = { services = 2, nodes = [{ hostname = "lb1", role = "loadbalancer", public = "198.51.100.7" }] }

[par]
location = { lat = 48.9, lon = 2.3 }
a = { services = 2, nodes = [{ hostname = "lb2", role = "loadbalancer", public = "198.51.100.8" }] }
)"}};

constexpr text::SourceFile good[] = {{"cluster.toml", R"([dns]
zone = "shop.example"
providers = ["octodns"]
overrides = { FR = ["fra"] }

[fra]
location = { lat = 50.1, lon = 8.7 }
a = { services = 2, nodes = [{ hostname = "lb1", role = "loadbalancer", public = "198.51.100.7" }] }

[par]
location = { lat = 48.9, lon = 2.3 }
a = { services = 2, nodes = [{ hostname = "lb2", role = "loadbalancer", public = "198.51.100.8" }] }
)"}};

constexpr std::size_t kClientsNamed = 4;

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.dns) return {};
  const std::vector<std::string> against = geodns::clients_against_distance(*facts.dns);
  std::vector<text::Finding> findings;
  for (const std::string& provider : facts.cluster.dns->providers) {
    const auto is_it = [&](std::string_view name) { return text::same_word(name, provider); };
    text::Finding finding{.severity = text::Severity::warning, .where = facts.cluster.dns->where};
    if (std::ranges::none_of(geodns::kKnownProviders, is_it)) {
      finding.message = fmt::format("`plan` writes no file for the DNS provider {}: it knows {}", provider,
                                    text::enumerate({geodns::kKnownProviders.begin(), geodns::kKnownProviders.end()}));
      finding.help = "give the answers in dns.json to your provider with a tool of your own";
    } else if (!against.empty() && std::ranges::any_of(geodns::kDistanceProviders, is_it)) {
      finding.message = fmt::format(
          "`plan` writes no file for {}: it gives every client the nearest region, and the spec says otherwise for {}",
          provider, text::folded(against, kClientsNamed));
      finding.help = "name octodns, gdnsd or powerdns in `providers`, or take out `overrides` and `residency.users`";
    } else {
      continue;
    }
    findings.push_back(std::move(finding));
  }
  return findings;
}

}  // namespace

extern const Rule rule{
    .name = "dns-provider-without-file",
    .severity = text::Severity::warning,
    .summary = "`plan` writes no file for a DNS provider that the spec names",
    .why =
        "Route 53 and Bunny compare distances and know no exceptions, so a file for them would break `overrides` or "
        "`residency.users`. Without a file nothing sends clients to the load balancers.\n"
        "Source: docs/dns.md",
    .fix = "Name a provider that takes orders for countries and networks, or leave the choice to distance.",
    .automatic = by_hand::kDecision,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::dns_provider_without_file
