// Load balancers with an address that clients cannot reach.
#include <fmt/format.h>

#include "planner/rules/rule.hpp"
#include "planner/text/wording.hpp"

namespace planner::rules::loadbalancer_not_public {
namespace {

constexpr text::SourceFile bad[] = {{"cluster.toml", R"([dns]
zone = "shop.example"

[fra]
a = { services = 2, nodes = [{ hostname = "lb1", role = "loadbalancer", address = "10.0.0.7" }] }
b = { services = 2, nodes = [{ hostname = "lb2", role = "loadbalancer", public = "198.51.100.8" }] }
)"}};

constexpr text::SourceFile good[] = {{"cluster.toml", R"([dns]
zone = "shop.example"

[fra]
a = { services = 2, nodes = [{ hostname = "lb1", role = "loadbalancer", address = "10.0.0.7", public = "198.51.100.7" }] }
b = { services = 2, nodes = [{ hostname = "lb2", role = "loadbalancer", public = "198.51.100.8" }] }
)"}};

constexpr std::size_t kNamedAtMost = 6;

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.dns_weaknesses || facts.dns_weaknesses->without_public.empty()) return {};
  const model::Topology& topology = facts.cluster.topology;
  std::vector<std::string> names;
  for (const model::NodeIndex node : facts.dns_weaknesses->without_public) names.push_back(topology.nodes[node].id);
  const model::Node& first = topology.nodes[facts.dns_weaknesses->without_public.front()];
  return {{.severity = text::Severity::warning,
           .message = fmt::format("{} {} no public address{}: DNS cannot send clients there",
                                  text::folded(names, kNamedAtMost), names.size() == 1 ? "has" : "have",
                                  first.address.empty() ? "" : fmt::format(", and {} is a private one", first.address)),
           .where = topology.pools[first.pool].where,
           .place = first.id,
           .help = "add public = \"ADDRESS\", the address that clients reach"}};
}

}  // namespace

extern const Rule rule{
    .name = "loadbalancer-not-public",
    .severity = text::Severity::warning,
    .summary = "clients cannot reach the address of a load balancer",
    .why =
        "`address` is for other nodes, `public` for clients. Without `public`, DNS returns `address`. An address such "
        "as 10.0.0.7 exists only in a private network: clients that get it from DNS reach nothing, or a machine in "
        "their own network. So it is in no answer if other load balancers have `public`, nor is one without any "
        "address. If no load balancer has an address "
        "yet, the rule reports nothing.\n"
        "Source: https://www.rfc-editor.org/rfc/rfc1918",
    .fix =
        "Give each load balancer its `public` address, or the region an `endpoint` if something is in front of them.",
    .automatic = by_hand::kUnknown,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::loadbalancer_not_public
