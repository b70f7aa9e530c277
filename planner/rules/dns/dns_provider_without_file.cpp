// A DNS provider that the spec names and `plan` has no file for.
#include <fmt/format.h>

#include <algorithm>

#include "planner/analysis/geodns/decision_table.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::dns_provider_without_file {
namespace {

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

extern const RulePage page;  // dns_provider_without_file.md

extern const Rule rule{
    .name = "dns-provider-without-file",
    .severity = text::Severity::warning,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::dns_provider_without_file
