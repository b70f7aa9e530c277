// Managers that the runbook cannot reach by address.
#include <fmt/format.h>

#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::manager_without_address {
namespace {

constexpr std::size_t kNamedAtMost = 4;

std::vector<text::Finding> check(const Facts& facts) {
  const model::Topology& topology = facts.cluster.topology;
  if (facts.cluster.network.wireguard_port) return {};  // tunnel-without-address
  std::vector<std::string> missing;
  text::SourceRange where;
  std::size_t known = 0;
  for (const model::Node& node : topology.nodes) {
    const model::Pool& pool = topology.pools[node.pool];
    if (pool.role != model::Role::manager) continue;
    if (!node.address.empty()) {
      ++known;
      continue;
    }
    if (missing.empty()) where = pool.where;
    missing.push_back(node.id);
  }
  if (missing.empty() || known <= missing.size()) return {};
  const bool one = missing.size() == 1;
  return {
      {.severity = text::Severity::info,
       .message = {fmt::format("{} {} no address, though other managers do", text::folded(missing, kNamedAtMost),
                               one ? "has" : "have"),
                   fmt::format("the commands of the runbook name {} host {}, which ssh must know, and bootstrap.sh "
                               "needs a file with {}",
                               one ? "its" : "their", one ? "name" : "names", one ? "the address" : "the addresses")},
       .where = where,
       .place = missing.front(),
       .help = "give each manager its `address`"}};
}

}  // namespace

extern const RulePage page;  // manager_without_address.md

extern const Rule rule{
    .name = "manager-without-address",
    .severity = text::Severity::info,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::manager_without_address
