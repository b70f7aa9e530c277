// An explicit spread over a label with a single value.
#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "planner/rules/rule.hpp"
#include "planner/rules/swarm_labels.hpp"
#include "planner/stackfile/placement_constraints.hpp"

namespace planner::rules::spread_single_value {
namespace {

constexpr text::SourceFile bad[] = {{"cluster.toml", R"([fra]
a = { managers = 3 }

[services.api]
image    = "registry.example/api:1"
replicas = 2
spread   = ["zone"]
)"}};

constexpr text::SourceFile good[] = {{"cluster.toml", R"([fra]
a = { managers = 1 }
b = { managers = 1 }
c = { managers = 1 }

[services.api]
image    = "registry.example/api:1"
replicas = 2
spread   = ["zone"]
)"}};

void check_key(const std::string& key, const model::Service& service, const std::vector<const LabelledPool*>& usable,
               std::vector<text::Finding>& findings) {
  std::set<std::string_view> values;  // case-sensitive, like the spread; "" for nodes without the label
  for (const LabelledPool* pool : usable) values.insert(docker::label_of(pool->labels, key));
  if (values.size() != 1 || values.begin()->empty()) return;
  findings.push_back(
      {.severity = text::Severity::warning,
       .message = fmt::format("services.{} spreads over node.labels.{}, which is {} on every node that it may use: "
                              "nothing is spread, and losing {} loses every task",
                              service.name, key, *values.begin(), *values.begin()),
       .where = service.where,
       .place = service.name,
       .help = fmt::format(
           "let it run where {} has another value too (on, where), spread over another label, or leave spread out",
           key)});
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
    if (!written(service)) continue;
    std::vector<const LabelledPool*> usable;
    for (const LabelledPool& pool : pools)
      if (stackfile::is_eligible(cluster.topology, pool.pool, service, nodes)) usable.push_back(&pool);
    for (const std::string& key : service.spread) check_key(key, service, usable, findings);
  }
  return findings;
}

}  // namespace

extern const Rule rule{
    .name = "spread-single-value",
    .severity = text::Severity::warning,
    .summary = "a spread over a label that has one value where the service may run",
    .why =
        "A spread divides the tasks evenly among the values of a label. Over 1 value it does nothing, however many "
        "zones the layout has: all replicas share that zone and are lost with it. The rule judges a spread that you "
        "wrote, never the default, among the nodes that the roles in `on`, the constraints in `where` and the "
        "architecture allow and that are not drained.\n"
        "Source: https://docs.docker.com/engine/swarm/services/#placement-preferences",
    .fix =
        "Add nodes with another value, widen `on` or `where`, or spread over a label that differs among these nodes.",
    .automatic = by_hand::kDecision,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::spread_single_value
