// Regions that only clients with IPv6 reach, and IPv6 addresses at which the routing mesh does not answer.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/docker/engine_facts.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::address_family_missing {
namespace {

std::vector<text::Finding> check_ipv4(const Facts& facts) {
  if (!facts.dns_weaknesses || facts.dns_weaknesses->without_ipv4.empty()) return {};
  const model::Topology& topology = facts.cluster.topology;
  const std::vector<std::string> regions = model::place_ids(topology, facts.dns_weaknesses->without_ipv4);
  const bool all =
      std::ranges::count(facts.dns->entrances.unlisted, geodns::Unlisted::only_ipv6, &geodns::UnlistedRegion::why) == 0;
  const model::Place& first = topology.places[facts.dns_weaknesses->without_ipv4.front()];
  return {{.severity = text::Severity::warning,
           .message = {fmt::format("the load balancers of {} have IPv6 addresses only", text::enumerate(regions)),
                       all ? "clients with IPv4 get no answer" : "the files for DNS leave them out"},
           .where = first.where,
           .place = first.id,
           .help = fmt::format("add a load balancer with an IPv4 address in {}", text::enumerate(regions))}};
}

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings = check_ipv4(facts);
  if (!facts.dns) return findings;
  const geodns::Entrances& entrances = facts.dns->entrances;
  const bool is_known = !entrances.without_ipv6.empty();
  const std::vector<model::PlaceIndex>& places = is_known ? entrances.without_ipv6 : entrances.with_doubtful_ipv6;
  if (places.empty()) return findings;
  const std::string release = docker::over_since(docker::engine_fact("mesh-without-ipv6"));
  findings.push_back(
      {.severity = text::Severity::warning,
       .message = {fmt::format("before Docker {}, the routing mesh does not answer at the IPv6 addresses of {}",
                               release, text::enumerate(model::place_ids(facts.cluster.topology, places))),
                   is_known ? "the files for DNS leave them out"
                            : "the files for DNS have them, because the spec does not say which release runs"},
       .where = facts.cluster.dns->where,
       .help = fmt::format("{}, or publish the ports in host mode on the load balancers",
                           is_known ? fmt::format("upgrade to Docker {} or later", release)
                                    : "write the release of your engines as `engine` under [cluster]")});
  return findings;
}

}  // namespace
extern const RulePage page;  // address_family_missing.md

extern const Rule rule{
    .name = "address-family-missing",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::address_family_missing
