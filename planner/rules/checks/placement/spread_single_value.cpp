// An explicit spread over a label with a single value.
#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "planner/input/stackfile/placement_constraints.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/swarm_labels.hpp"

namespace planner::rules::spread_single_value {
namespace {

/// A constraint on the label may keep the service with its data, so the fix must not undo it.
std::string fix_for(const std::string& key, const model::Service& service) {
  if (!constraints_on_label(service, key).empty()) return "remove the spread, or spread over another label";
  return fmt::format(
      "let it also run on nodes where {} has another value, spread over another label, or remove the spread", key);
}

void check_key(const std::string& key, const model::Service& service, const std::vector<const LabelledPool*>& usable,
               std::vector<text::Finding>& findings) {
  std::set<std::string_view> values;  // case-sensitive, like the spread; "" for nodes without the label
  for (const LabelledPool* pool : usable) values.insert(docker::label_of(pool->labels, key));
  if (values.size() != 1 || values.begin()->empty()) return;
  findings.push_back(
      {.severity = text::Severity::warning,
       .message = {fmt::format("services.{} spreads over node.labels.{}, which is {} on every node that it may use",
                               service.name, key, *values.begin()),
                   "the spread has no effect"},
       .where = service.where,
       .place = service.name,
       .help = fix_for(key, service)});
}

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  const model::Cluster& cluster = facts.cluster;
  const auto written = [](const model::Service& service) { return !service.placeholder && service.spread_written; };
  if (cluster.control != model::Control::centralized || std::ranges::none_of(cluster.services, written))
    return findings;
  const std::vector<LabelledPool> pools = labelled_pools(cluster.topology);
  const stackfile::SwarmNodes nodes = stackfile::swarm_nodes(cluster.topology);
  for (const model::Service& service : cluster.services) {
    if (!written(service) || service.preferences.empty()) continue;
    std::vector<const LabelledPool*> usable;
    for (const model::PoolIndex pool : stackfile::eligible_pools(cluster.topology, service, nodes))
      usable.push_back(&*std::ranges::lower_bound(pools, pool, {}, &LabelledPool::pool));
    for (const std::string& key : service.spread()) check_key(key, service, usable, findings);
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // spread_single_value.md

extern const Rule rule{
    .name = "spread-single-value",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::spread_single_value
