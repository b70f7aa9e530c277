// Spread preferences that have no effect, or harm the scheduler.
#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <string_view>

#include "planner/base/docker/engine_facts.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/placement_constraints.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/swarm_labels.hpp"

namespace planner::rules::spread_ignored {
namespace {

bool is_label(std::string_view descriptor) {
  const auto begins = [&](std::string_view prefix) {
    return text::same_word(descriptor.substr(0, prefix.size()), prefix);
  };
  return begins("node.labels.") || begins("engine.labels.");
}

}  // namespace

std::vector<text::Finding> check(const ServiceInFile& in) {
  std::vector<text::Finding> findings;
  const model::Service& service = in.service;
  for (const model::Text& entry : service.preferences) {
    if (!entry) continue;
    const bool global = service.is_global();
    if (!global && is_label(*entry)) continue;
    findings.push_back(
        {.severity = text::Severity::warning,
         .message = global ? fmt::format("services.{} is {} and spreads over {}: Swarm does not spread a service that "
                                         "has a task on every node, so the preference has no effect",
                                         service.name, *service.mode, *entry)
                           : fmt::format("services.{} spreads over {}, which is not a label: Swarm silently ignores it",
                                         service.name, *entry),
         .where = entry.where,
         .help = global ? "remove it"
                        : "spread over node.labels.NAME or engine.labels.NAME; Swarm balances tasks over single nodes "
                          "anyway"});
  }
  return findings;
}

}  // namespace planner::rules::spread_ignored

namespace planner::rules::spread_nested_on_old_engine {
namespace {

constexpr const docker::EngineFact& kHang = docker::engine_fact("nested-spread-hangs");

bool is_label(std::string_view descriptor) {
  return descriptor.starts_with("node.labels.") || descriptor.starts_with("engine.labels.");
}

text::Severity severity_of(docker::Holds holds) {
  return holds == docker::Holds::yes ? text::Severity::error : text::Severity::warning;
}

}  // namespace

/// In stack files; the engines are those of the spec given with them, if any.
std::vector<text::Finding> check(const ServiceInFile& in) {
  const docker::Holds hangs = docker::holds_on_manager(kHang, in.layout.engines);
  const model::Service& service = in.service;
  const auto levels = std::ranges::count_if(service.preferences, [](const auto& p) { return is_label(*p); });
  if (levels < 2 || service.is_global() || hangs == docker::Holds::no) return {};
  return {{.severity = severity_of(hangs),
           .message = text::service_that(service.name,
                                         {fmt::format("spreads over {} levels", levels),
                                          fmt::format("on an engine before {} the loss and return of nodes can hang "
                                                      "the scheduler, and then Swarm schedules no task of any service",
                                                      docker::over_since(kHang))}),
           .where = service.preferences[1].where,
           .help = fmt::format("use one level, over a label whose values are unique across regions; or run {} or later "
                               "everywhere",
                               docker::over_since(kHang)),
           .bearing = {text::Bearing::Kind::condition}}};
}

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  const model::EngineGroup* engine = docker::worst_manager(kHang, facts.cluster.engines);
  const docker::Holds hangs = docker::holds_on_manager(kHang, facts.cluster.engines);
  if (facts.cluster.control != model::Control::centralized || hangs == docker::Holds::no) return findings;
  const std::string since = docker::over_since(kHang);
  const std::string version = engine != nullptr && !engine->version.empty()
                                  ? fmt::format("engine {}", engine->version)
                                  : fmt::format("an engine before {} (cluster.engine is not set)", since);
  for (const model::Service& service : facts.cluster.services) {
    // Swarm ignores the preferences of a global service.
    if (service.placeholder || service.preferences.size() < 2 || service.is_global()) continue;
    findings.push_back(
        {.severity = severity_of(hangs),
         .message = text::service_that(
             service.name,
             {fmt::format("spreads over {} levels, {}", service.preferences.size(), text::enumerate(service.spread())),
              fmt::format("on {} the loss and return of nodes can hang the scheduler, and then Swarm schedules no task "
                          "of any service",
                          version)}),
         .where = service.where,
         .place = service.name,
         .help =
             facts.cluster.live
                 ? fmt::format("upgrade the managers to {} or later, or keep one level: docker service "
                               "update --placement-pref-rm {} {}",
                               since, text::shell_word("spread=" + *service.preferences.front()),
                               text::shell_word(service.name))
                 : fmt::format("use spread = [\"zone\"] alone: zone labels are unique across regions; or run {0} and "
                               "set engine = \"{0}\" in [cluster]",
                               since),
         .bearing = {text::Bearing::Kind::condition}});
  }
  return findings;
}

}  // namespace planner::rules::spread_nested_on_old_engine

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

}  // namespace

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

}  // namespace planner::rules::spread_single_value
