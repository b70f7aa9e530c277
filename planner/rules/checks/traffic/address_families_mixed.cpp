// Nodes that other nodes reach by IPv4, and nodes that they reach by IPv6, in one Swarm.
#include <fmt/format.h>

#include <vector>

#include "planner/base/docker/address.hpp"
#include "planner/base/docker/engine_facts.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::address_families_mixed {
namespace {

constexpr std::size_t kNamedAtMost = 4;

struct Family {
  std::string_view name;
  std::vector<std::string> nodes = {};
  text::SourceRange where = {};  // of the first
};

std::vector<text::Finding> check(const Facts& facts) {
  const model::Topology& topology = facts.cluster.topology;
  if (facts.cluster.control != model::Control::centralized) return {};
  Family v4{"IPv4"}, v6{"IPv6"};
  for (const model::Node& node : topology.nodes) {
    const model::Pool& pool = topology.pools[node.pool];
    const std::optional<docker::Subnet> address = docker::parse_subnet(node.address);
    if (!pool.in_swarm || !address) continue;
    Family& family = address->v4 ? v4 : v6;
    if (family.nodes.empty()) family.where = pool.where;
    family.nodes.push_back(node.id);
  }
  const Family& few = v6.nodes.size() <= v4.nodes.size() ? v6 : v4;
  const Family& many = &few == &v6 ? v4 : v6;
  if (few.nodes.empty()) return {};
  return {{.message = {fmt::format("{} {} an {} address and {} an {} one", text::folded(few.nodes, kNamedAtMost),
                                   few.nodes.size() == 1 ? "has" : "have", few.name,
                                   text::counted(static_cast<int>(many.nodes.size()), "node"), many.name),
                       "overlay networks connect nodes of one family only, so tasks on the others cannot be reached"},
           .where = few.where,
           .place = few.nodes.front(),
           .help = fmt::format("give every node an IPv4 address, or every node an IPv6 one (engine {} or later)",
                               docker::over_since(docker::engine_fact("overlay-needs-ipv4")))}};
}

}  // namespace

extern const RulePage page;  // address_families_mixed.md

extern const Rule rule{
    .name = "address-families-mixed",
    .severity = text::Severity::error,
    .harm = model::Harm::reach,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::address_families_mixed
