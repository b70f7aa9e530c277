// A DNS provider that the spec names and `plan` has no file for.
#include <fmt/format.h>

#include "planner/analysis/geodns/provider_limits.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::dns_provider_without_file {
namespace {

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.cluster.dns) return {};
  std::vector<text::Finding> findings;
  for (const std::string& provider : facts.cluster.dns->providers) {
    const std::string_view known = geodns::known_provider(provider);
    text::Finding finding{.severity = text::Severity::warning, .where = facts.cluster.dns->where};
    if (known.empty()) {
      finding.message = {fmt::format("`plan` writes no file for the DNS provider {}", provider),
                         fmt::format("it knows {}", text::enumerate({geodns::kKnownProviders.begin(),
                                                                     geodns::kKnownProviders.end()}))};
      finding.help = "give the answers in dns.json to your provider with a tool of your own";
    } else if (const auto limit = geodns::provider_refuses(facts.cluster, known)) {
      finding.message = {fmt::format("`plan` writes no file for {}", provider), limit->what};
      finding.help = limit->fix;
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
    .harm = model::Harm::reach,
    .only_if = "you create the DNS records for which the plan has no file",
    .page = page,
    .check = check,
};

}  // namespace planner::rules::dns_provider_without_file
