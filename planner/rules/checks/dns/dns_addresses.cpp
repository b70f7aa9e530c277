// The addresses of the load balancers in the records.
#include <fmt/format.h>

#include <algorithm>

#include "planner/analysis/edges/balancing.hpp"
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

}  // namespace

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

}  // namespace planner::rules::address_family_missing

namespace planner::rules::edge_not_configured {

std::vector<text::Finding> check(const Facts& facts) {
  constexpr std::size_t kNamed = 4;
  if (!facts.dns || facts.cluster.services_unread) return {};
  const model::Topology& topology = facts.cluster.topology;
  // The rule edge-home-without-loadbalancer reports an edge whose home regions all lack an entry.
  if (std::ranges::any_of(facts.edges.edges, [&](const edges::EdgeReach& reach) {
        return reach.without_entry.size() == topology.places[reach.edge].home.size();
      }))
    return {};
  std::vector<model::PlaceIndex> published;
  std::vector<std::string> names;
  for (const geodns::Entrance& entrance : facts.dns->entrances.regions) {
    const model::Place& place = topology.places[entrance.region];
    if (!place.edge || entrance.addresses.empty() || !edges::managed_entries(topology, entrance.region).empty())
      continue;
    published.push_back(entrance.region);
    names.push_back(place.id);
  }
  const std::string why = published.empty() ? "" : edges::why_not_balanced(facts.cluster);
  if (why.empty()) return {};
  const auto countries = std::ranges::count_if(facts.dns->rows, [&](const geodns::Row& row) {
    return !row.order.choices.empty() &&
           std::ranges::count(published, facts.dns->entrances.regions[row.order.choices.front().entrance].region) > 0;
  });
  return {{.severity = text::Severity::warning,
           .message = {fmt::format("DNS sends the clients of {} {} to {}, which the plan does not set up", countries,
                                   countries == 1 ? "country" : "countries", text::folded(names, kNamed)),
                       fmt::format("it has no haproxy.sh, because {}", why)},
           .where = topology.places[published.front()].where,
           .place = names.front(),
           .help = "give each load balancer and service host of the edges and their homes an `address`, and publish a "
                   "TCP port; or configure the edges yourself before you publish the zone"}};
}

}  // namespace planner::rules::edge_not_configured

namespace planner::rules::loadbalancer_address_shared {

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  if (!facts.dns_weaknesses) return findings;
  const model::Topology& topology = facts.cluster.topology;
  for (const geodns::SharedAddress& shared : facts.dns_weaknesses->shared) {
    const std::vector<std::string> regions = model::place_ids(topology, shared.regions);
    const model::Place& second = topology.places[shared.regions[1]];
    findings.push_back(
        {.severity = text::Severity::warning,
         .message = {fmt::format("load balancers in {} have the same address, {}", text::enumerate(regions),
                                 shared.address),
                     "DNS sends the clients of all these regions to one region, and its loss affects all of them"},
         .where = second.where,
         .place = second.id,
         .help = "correct the address; if it is an anycast address, allow this finding"});
  }
  return findings;
}

}  // namespace planner::rules::loadbalancer_address_shared

namespace planner::rules::loadbalancer_not_public {
namespace {

constexpr std::size_t kNamedAtMost = 6;

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.dns_weaknesses || facts.dns_weaknesses->without_public.empty()) return {};
  const model::Topology& topology = facts.cluster.topology;
  std::vector<std::string> names;
  for (const model::NodeIndex node : facts.dns_weaknesses->without_public) names.push_back(topology.nodes[node].id);
  const model::Node& first = topology.nodes[facts.dns_weaknesses->without_public.front()];
  return {
      {.severity = text::Severity::warning,
       .message = {fmt::format("{} {} no public address{}", text::folded(names, kNamedAtMost),
                               names.size() == 1 ? "has" : "have",
                               first.address.empty() ? "" : fmt::format(", and {} is a private one", first.address)),
                   "DNS cannot send clients there"},
       .where = topology.pools[first.pool].where,
       .place = first.id,
       .help = "add public = \"ADDRESS\", the address that clients reach"}};
}

}  // namespace planner::rules::loadbalancer_not_public
