// Reports nodes that have only a public address although the spec plans tunnels, so that their traffic bypasses them.
#include <fmt/format.h>

#include "planner/base/docker/address.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::tunnel_address_public {
namespace {

bool has_only_public_address(const model::Node& node) {
  const std::optional<docker::Subnet> address = docker::parse_subnet(node.address);
  return address && !docker::is_private(*address) && node.public_address.empty();
}

std::vector<text::Finding> check(const Facts& facts) {
  const model::Topology& topology = facts.cluster.topology;
  if (!facts.cluster.network.wireguard_port) return {};
  std::vector<const model::Node*> nodes;
  std::vector<std::string> names;
  for (const model::Node& node : topology.nodes) {
    if (!has_only_public_address(node)) continue;
    nodes.push_back(&node);
    names.push_back(node.id);
  }
  if (nodes.size() < 2) return {};

  std::vector<text::HarmfulSetting> settings;
  for (const model::StackSource& stack : facts.cluster.stacks)
    settings.push_back({stack.name, "", "", text::HarmfulSetting::When::joined});
  const model::Node& first = *nodes.front();
  return {{.message = {fmt::format("{} have a public `address` and no `public`, so no tunnel joins them",
                                   text::folded(names, 4)),
                       "their traffic crosses the Internet in plain text"},
           .where = topology.pools[first.pool].where,
           .place = first.id,
           .help = fmt::format("move each address to `public`, and take `address` from a private network that nothing "
                               "else uses, as in address = \"10.99.0.1\", public = \"{}\"",
                               first.address),
           .settings = std::move(settings)}};
}

}  // namespace

extern const RulePage page;  // tunnel_address_public.md

extern const Rule rule{
    .name = "tunnel-address-public",
    .severity = text::Severity::error,
    .harm = model::Harm::none,
    .stops_stack = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::tunnel_address_public
