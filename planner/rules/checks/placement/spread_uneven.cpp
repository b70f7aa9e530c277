// A spread that gives places a share of the tasks although the service may not run there.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "planner/analysis/failure/forecast.hpp"
#include "planner/analysis/failure/simulation.hpp"
#include "planner/base/model/service_origin.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/placement_constraints.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/swarm_labels.hpp"

namespace planner::rules::spread_uneven {
namespace {

/// The outermost label of a spread, and its values.
struct Branches {
  const model::Service* service = nullptr;
  std::string key;
  std::size_t all = 0, usable = 0;
};

struct LabelUse {
  std::set<std::string_view> values;
  std::size_t pools = 0;  // This many pools have a value.
};
using LabelUses = std::map<std::string_view, LabelUse>;

LabelUses uses_of_labels(const std::vector<LabelledPool>& pools) {
  LabelUses uses;
  for (const LabelledPool& pool : pools)
    for (const auto& [key, value] : pool.labels) {
      if (value.empty()) continue;
      LabelUse& use = uses[key];
      use.values.insert(value);
      ++use.pools;
    }
  return uses;
}

/// The values of a label on all pools, and on the eligible ones. Both are 0 if those have fewer than two.
std::pair<std::size_t, std::size_t> count_values(const std::vector<LabelledPool>& pools, const LabelUses& uses,
                                                 const std::vector<model::PoolIndex>& eligible,
                                                 const std::string& key) {
  std::set<std::string_view> usable;  // case-sensitive, like the spread; "" for nodes without the label
  for (const model::PoolIndex pool : eligible)
    usable.insert(docker::label_of(std::ranges::lower_bound(pools, pool, {}, &LabelledPool::pool)->labels, key));
  if (usable.size() < 2) return {};
  const LabelUse& use = uses.at(key);
  return {use.values.size() + (use.pools < pools.size() ? 1 : 0), usable.size()};
}

/// Services with a branch that takes no task, and two or more that do.
std::vector<Branches> with_closed_branch(const Facts& facts) {
  const model::Topology& topology = facts.cluster.topology;
  const std::vector<LabelledPool> pools = labelled_pools(topology);
  const LabelUses uses = uses_of_labels(pools);
  const stackfile::SwarmNodes nodes = stackfile::swarm_nodes(topology);
  using Names = std::vector<std::string>;
  std::map<std::tuple<std::string, Names, std::vector<model::Role>, Names>, std::pair<std::size_t, std::size_t>> known;
  std::vector<Branches> found;
  for (const model::Service& service : facts.stack.services) {
    if (service.is_global() || service.placeholder || model::is_run_once(service) || service.preferences.empty())
      continue;
    const std::string key(node_label_key(*service.preferences.front()));
    const model::Service& declared = stackfile::declared_service(facts.cluster, service);
    const auto [counted, fresh] =
        known.try_emplace({key, model::values_of(declared.constraints), declared.on, declared.arch});
    if (fresh) counted->second = count_values(pools, uses, stackfile::eligible_pools(topology, declared, nodes), key);
    if (const auto [all, usable] = counted->second; !key.empty() && usable < all)
      found.push_back({&service, key, all, usable});
  }
  return found;
}

/// A limit of one task for each node is sound only if there are that many nodes.
std::string fix_words(const model::Cluster& cluster, const Branches& branches, const model::Service& service) {
  const std::string name = text::shell_word(service.name);
  if (cluster.live && std::cmp_less_equal(service.count(), branches.usable))
    return fmt::format(
        "keep the spread, and run docker service update --replicas-max-per-node 1 {}: its tasks then stay apart, and "
        "one waits while it has no node of its own",
        name);
  if (cluster.live)
    return "keep the spread, and run swarmplan rebalance after a deploy: it prints what evens the tasks";
  return fmt::format(
      "remove `spread`: the plan then adds labels for an even spread; or run docker service update --force {} after "
      "the deploy",
      model::name_in_swarm(cluster, service.name));
}

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  if (facts.cluster.control != model::Control::centralized || !facts.quorum) return {};
  const std::vector<Branches> closed = with_closed_branch(facts);
  if (closed.empty()) return {};
  const failure::Failure none = failure::read_failure(facts.cluster.topology, {}).failure;
  const std::optional<failure::Forecast> forecast =
      failure::forecast_briefly(facts.cluster, facts.stack, none, failure::simulate_failure(facts.cluster, {}, none));
  std::vector<text::Finding> findings;
  for (const Branches& each : closed) {
    const model::Service& service = stackfile::declared_service(facts.cluster, *each.service);
    if (!forecast || std::ranges::none_of(forecast->services, [&](const failure::ServiceForecast& one) {
          return one.name == service.name && one.before.uneven > 0;
        }))
      continue;
    findings.push_back(
        {.severity = text::Severity::warning,
         .message =
             {fmt::format(
                  "services.{} may run under {} of the {} values of node.labels.{}, and Swarm gives each value a share",
                  service.name, each.usable, each.all, each.key),
              fmt::format("a deploy may spread its {} unevenly", text::counted(each.service->count(), "replica"))},
         .where = service.where,
         .place = service.name,
         .help = fix_words(facts.cluster, each, service)});
  }
  return findings;
}

}  // namespace planner::rules::spread_uneven
