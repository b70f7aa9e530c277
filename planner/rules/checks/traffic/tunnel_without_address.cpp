// WireGuard tunnels between nodes that cannot find each other.
#include <fmt/format.h>

#include "planner/base/docker/address.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::tunnel_without_address {
namespace {

constexpr std::size_t kNamedAtMost = 4;
constexpr std::string_view kInPlainText[] = {"tunnel-address-public"};

struct Nodes {
  std::vector<std::string> ids = {};
  text::SourceRange where = {};  // of the first

  void add(const model::Node& node, const model::Pool& pool) {
    if (ids.empty()) where = pool.where;
    ids.push_back(node.id);
  }
};

std::vector<text::Finding> check(const Facts& facts) {
  const model::Topology& topology = facts.cluster.topology;
  if (!facts.cluster.network.wireguard_port) return {};
  Nodes without_address, hidden, ipv4, ipv6;
  for (const model::Node& node : topology.nodes) {
    if (node.address.empty()) without_address.add(node, topology.pools[node.pool]);
    if (node.public_address.empty()) hidden.add(node, topology.pools[node.pool]);
    if (const auto end = docker::parse_subnet(node.public_address))
      (end->v4 ? ipv4 : ipv6).add(node, topology.pools[node.pool]);
  }
  std::vector<text::Finding> findings;
  if (!without_address.ids.empty())
    findings.push_back(
        {.message = {fmt::format("{} {} no address inside the tunnels", text::folded(without_address.ids, kNamedAtMost),
                                 without_address.ids.size() == 1 ? "has" : "have"),
                     fmt::format("wireguard.sh leaves {} out, and no other node reaches {}",
                                 without_address.ids.size() == 1 ? "it" : "them",
                                 without_address.ids.size() == 1 ? "it" : "them")},
         .where = without_address.where,
         .place = without_address.ids.front(),
         .help = "give each an `address` of a private network that nothing else uses, such as 10.99.0.0/16"});
  if (hidden.ids.size() > 1)
    findings.push_back({.message = {fmt::format("{} have no public address", text::folded(hidden.ids, kNamedAtMost)),
                                    "a tunnel starts from one end, so none joins them to each other"},
                        .where = hidden.where,
                        .place = hidden.ids.front(),
                        .help = "give all of them but one a `public` address at which the others reach them",
                        .same_as = kInPlainText});
  if (!ipv4.ids.empty() && !ipv6.ids.empty())
    findings.push_back(
        {.message = {fmt::format("the tunnels of {} end at IPv6 addresses, those of {} at IPv4 addresses",
                                 text::folded(ipv6.ids, kNamedAtMost), text::folded(ipv4.ids, kNamedAtMost)),
                     "none joins the two"},
         .where = ipv6.where,
         .place = ipv6.ids.front(),
         .help = "give all nodes a `public` address of the same family; a node with both lists that one first"});
  return findings;
}

}  // namespace

extern const RulePage page;  // tunnel_without_address.md

extern const Rule rule{
    .name = "tunnel-without-address",
    .severity = text::Severity::error,
    .harm = model::Harm::reach,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::tunnel_without_address
