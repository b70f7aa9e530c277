// Edges that keep their clients when they reach no home.
#include <fmt/format.h>

#include "planner/analysis/geodns/countries_after.hpp"
#include "planner/analysis/geodns/dns_zone.hpp"
#include "planner/analysis/geodns/health_check.hpp"
#include "planner/analysis/geodns/provider_limits.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::dark_edge_in_dns {
namespace {

std::vector<text::Finding> check(const Facts& facts) {
  constexpr std::size_t named_at_most = 4;
  if (!facts.dns || geodns::check_reaches_home(facts.cluster)) return {};
  const model::Dns& dns = *facts.cluster.dns;
  const bool bunny = !dns.providers.empty() && geodns::names_provider(dns, "bunny");
  const bool pings = bunny && geodns::port_check(facts.cluster).port != geodns::kBunnyPort;
  const bool connects = dns.check.path.empty() && (!bunny || dns.providers.size() > 1);
  const std::string_view why = pings      ? "Bunny only pings the machine"
                               : connects ? "the health check only opens a connection"
                                          : "a service at the edge answers the health check";
  for (const edges::EdgeLoss& loss : facts.edges.losses) {
    std::vector<std::string> dark;
    for (const edges::EdgeServed& served : loss.changed)
      if (!served.way) dark.push_back(facts.cluster.topology.places[served.edge].id);
    if (dark.empty()) continue;
    return {{.severity = text::Severity::warning,
             .message = {fmt::format("without {} no home serves {}, and DNS goes on sending clients there",
                                     text::domain_name(loss.id), text::folded(dark, named_at_most)),
                         why},
             .where = facts.cluster.dns->where,
             .place = dark.front(),
             .help = geodns::fix_of_health_check(facts.cluster)}};
  }
  return {};
}

}  // namespace

extern const RulePage page;  // dark_edge_in_dns.md

extern const Rule rule{
    .name = "dark-edge-in-dns",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::dark_edge_in_dns
