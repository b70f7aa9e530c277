// How soon DNS notices a failure, and where clients go then.
#include <fmt/format.h>

#include "planner/analysis/geodns/countries_after.hpp"
#include "planner/analysis/geodns/dns_zone.hpp"
#include "planner/analysis/geodns/health_check.hpp"
#include "planner/analysis/geodns/provider_limits.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/wording/sites.hpp"

namespace planner::rules::all_loadbalancers_in_one_domain {

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.dns_weaknesses || !facts.dns_weaknesses->takes_all) return {};
  const model::Topology& topology = facts.cluster.topology;
  const model::FailureDomain& domain = topology.domains[*facts.dns_weaknesses->takes_all];
  const auto left = topology.nodes.size() - model::nodes_of(topology, domain).size();
  return {{.severity = domain.place ? text::Severity::error : text::Severity::warning,
           .message = {fmt::format("losing {} takes every load balancer", text::domain_name(domain.id)),
                       fmt::format("DNS has no other answer, and no client reaches the {} that {} left",
                                   left == 1 ? "node" : fmt::format("{} nodes", left), left == 1 ? "is" : "are")},
           .where = domain.where,
           .place = domain.id,
           .help = fmt::format("loadbalancer = 1 outside {}", domain.id)}};
}

}  // namespace planner::rules::all_loadbalancers_in_one_domain

namespace planner::rules::dark_edge_in_dns {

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

}  // namespace planner::rules::dark_edge_in_dns

namespace planner::rules::dns_check_unanswered {

std::vector<text::Finding> check(const Facts& facts) {
  const model::Cluster& cluster = facts.cluster;
  if (!geodns::check_is_unanswered(cluster)) return {};
  const int port = *cluster.dns->check.port;
  return {
      {.severity = text::Severity::warning,
       .message = {fmt::format("DNS checks port {}, which no service publishes", port),
                   "unless another program answers there, all load balancers count as down, and DNS never fails over"},
       .where = cluster.dns->where,
       .help = "check a port that a service publishes, or publish this one"}};
}

}  // namespace planner::rules::dns_check_unanswered

namespace planner::rules::dns_failover_slow {
namespace {

constexpr double kSlowS = 300;  // our threshold; the defaults need 100 s

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.cluster.dns || facts.cluster.dns->failover_s <= kSlowS) return {};
  const model::Dns& dns = *facts.cluster.dns;
  const double checks_s = dns.failover_s - dns.ttl;
  return {
      {.severity = text::Severity::warning,
       .message =
           {fmt::format("clients keep asking a dead load balancer for up to {}", text::minutes(dns.failover_s / 60)),
            fmt::format(
                "{:g} s until the health checks notice ({} every {} s, and a timeout of {} s), then the TTL of {} s",
                checks_s, text::counted(dns.check.threshold, "check"), dns.check.interval, dns.check.timeout, dns.ttl)},
       .where = dns.where,
       .help = dns.ttl > checks_s ? "ttl = 60" : "check = { interval = \"10s\", timeout = \"5s\", threshold = 3 }"}};
}

}  // namespace planner::rules::dns_failover_slow

// Answers that clients may hardly keep, so that they depend on DNS all the time.
namespace planner::rules::dns_ttl_short {
namespace {

constexpr int kShortS = 10;  // our threshold

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.cluster.dns || facts.cluster.dns->ttl >= kShortS) return {};
  const model::Dns& dns = *facts.cluster.dns;
  return {
      {.severity = text::Severity::warning,
       .message =
           {fmt::format("with a TTL of {} s clients ask DNS {}", dns.ttl,
                        dns.ttl == 0 ? "before every connection" : "again and again"),
            "they wait for it, and while the DNS servers are down nobody connects, though every load balancer works"},
       .where = dns.where,
       .help = "ttl = 30"}};
}

}  // namespace planner::rules::dns_ttl_short

namespace planner::rules::region_overloaded {

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  if (!facts.load) return findings;
  for (const geodns::Overload& overload : facts.load->overloads) {
    const std::string when = overload.lost.empty() ? "" : fmt::format("while {} is down, ", overload.lost);
    const std::string requests = fmt::format("{} requests per second at the busiest time", overload.requests);
    text::Finding finding{.severity = overload.lost.empty() ? text::Severity::error : text::Severity::warning};
    if (overload.region) {
      const model::Place& region = facts.cluster.topology.places[*overload.region];
      const std::string_view machines = overload.hosts ? "service hosts" : "load balancers";
      finding.message =
          fmt::format("{}{} gets {}, and its {} carry {}", when, region.id, requests, machines, overload.carried);
      finding.where = region.where;
      finding.place = region.id;
      finding.help =
          fmt::format("add {} for {} more, or a region nearby", machines, overload.requests - overload.carried);
    } else {
      const model::Role role = task_nodes(facts.cluster).role;
      const std::string machines = fmt::format("{}s", model::name_of(role));
      finding.message =
          fmt::format("{}the Swarm gets {}, and its {} carry {}", when, requests, machines, overload.carried);
      finding.where = facts.cluster.dns->where;
      finding.help = role == model::Role::worker
                         ? fmt::format("add workers for {} more", overload.requests - overload.carried)
                         : fmt::format("add workers that carry {}", overload.requests);
    }
    findings.push_back(std::move(finding));
  }
  return findings;
}

}  // namespace planner::rules::region_overloaded

namespace planner::rules::second_choice_far {
namespace {

constexpr int kFarKm = 8000;              // a fifth of the way round the earth; our threshold
constexpr int kKmPerMsOfRoundTrip = 100;  // light in fibre: 200 km/ms, there and back

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  if (!facts.dns_weaknesses) return findings;
  const model::Topology& topology = facts.cluster.topology;
  for (const geodns::SecondChoice& choice : facts.dns_weaknesses->second) {
    if (choice.km < kFarKm) continue;
    const model::Place& region = topology.places[choice.region];
    findings.push_back({.severity = text::Severity::info,
                        .message = {fmt::format("while {} is down, its clients get {}, at least {} km away", region.id,
                                                topology.places[choice.next].id, choice.km),
                                    fmt::format("a round trip takes {} ms or more", choice.km / kKmPerMsOfRoundTrip)},
                        .where = region.where,
                        .place = region.id,
                        .help = fmt::format("add a load balancer in a region nearer to {}", region.id)});
  }
  return findings;
}

}  // namespace planner::rules::second_choice_far
