// This file finds the order in which to reboot or upgrade all nodes, and what an upgrade does to the user's services.
#include <algorithm>
#include <iterator>
#include <set>
#include <tuple>
#include <utility>

#include "planner/commands/pipeline/asked_labels.hpp"
#include "planner/commands/pipeline/find_hazards.hpp"
#include "planner/commands/pipeline/rebalance_swarm.hpp"
#include "planner/input/live/live_cluster.hpp"
#include "planner/operations/changes/maintenance_formats.hpp"
#include "planner/operations/steps/beside_spec.hpp"
#include "planner/operations/steps/open_running.hpp"
#include "planner/operations/steps/swarm_steps.hpp"
#include "planner/rules/rule.hpp"

namespace planner::pipeline {
namespace {

std::vector<text::Finding> findings_of(Opened opened, std::string_view file, const model::InputFiles& inputs) {
  Assessed assessed = assess(std::move(opened), file, inputs, {.depth = Depth::fixes, .within = 1});
  std::vector<text::Finding> findings = std::move(assessed.compose);
  std::ranges::copy(assessed.report->findings, std::back_inserter(findings));
  return findings;
}

std::vector<text::Finding> findings_with(Opened opened, std::vector<model::EngineGroup> engines, std::string_view file,
                                         const model::InputFiles& inputs) {
  opened.cluster->engines = std::move(engines);
  std::vector<text::Finding> findings = opened.cluster->has_given_stacks()
                                            ? findings_after_deploy(*opened.cluster)
                                            : findings_of(std::move(opened), file, inputs);
  // The upgrade lists the faults of a release itself, and engines differ during every upgrade.
  std::erase_if(findings, [](const text::Finding& finding) {
    return finding.severity == text::Severity::info || rules::id_of(finding) == rules::RuleId::engine_release_faulty ||
           rules::id_of(finding) == rules::RuleId::engines_differ;
  });
  return findings;
}

/// Removes the findings that are in `known`. Messages are not compared, because they name versions.
std::vector<text::Finding> without(std::vector<text::Finding> findings, const std::vector<text::Finding>& known) {
  const auto key = [](const text::Finding& finding) {
    return std::tuple(finding.rule, finding.severity, finding.file, finding.where, finding.place);
  };
  std::set<decltype(key(findings.front()))> keys;
  for (const text::Finding& finding : known) keys.insert(key(finding));
  std::erase_if(findings, [&](const text::Finding& finding) { return keys.contains(key(finding)); });
  return findings;
}

/// Runs the rules with the engine versions before, during and after the upgrade.
migration::Upgrade plan_upgrade(const Opened& opened, const std::string& engine, std::string_view file,
                                const model::InputFiles& inputs) {
  std::vector<model::EngineGroup> engines = opened.cluster->engines;
  migration::Upgrade upgrade = migration::evaluate_upgrade(engines, engine);
  const std::vector<text::Finding> now = findings_with(opened, engines, file, inputs);
  model::EngineGroup all{engine, 0, 0, engines.front().first, engines.front().where};
  for (const model::EngineGroup& group : engines) {
    all.managers += group.managers;
    all.nodes += group.nodes;
  }
  upgrade.found_after = without(findings_with(opened, {all}, file, inputs), now);
  engines.push_back(all);
  if (!upgrade.mixed.empty())
    upgrade.found_mixed = without(without(findings_with(opened, engines, file, inputs), now), upgrade.found_after);
  return upgrade;
}

void leave_out_upgraded(stops::RebootOrder& order, const model::Topology& topology, const std::string& engine) {
  for (stops::RebootBatch& batch : order.batches)
    std::erase_if(batch.nodes, [&](model::NodeIndex node) {
      return migration::runs_release(topology.pools[topology.nodes[node].pool].engine, engine);
    });
  std::erase_if(order.batches, [](const stops::RebootBatch& batch) { return batch.nodes.empty(); });
}

changes::PlannedMaintenance plan_order(const migration::Side& layout, const migration::Side* spec) {
  stops::StopCheck check(layout, spec);
  const std::string leader = layout.dump != nullptr ? live::leader_of(*layout.dump) : "";
  changes::PlannedMaintenance maintained{layout, stops::reboot_order(check, leader), check.application(),
                                         check.moves()};
  for (failure::ForceUpdate& update : maintained.order.spread_again)
    if (layout.dump != nullptr) add_stopped_update(update, *layout.dump);

  return maintained;
}

}  // namespace

changes::PlannedMaintenance plan_maintenance(const Opened& opened, const migration::Side& layout,
                                             const migration::Side* spec, const std::string& engine,
                                             const model::InputFiles& inputs) {
  changes::PlannedMaintenance maintained = plan_order(layout, spec);
  if (engine.empty()) return maintained;
  maintained.upgrade = plan_upgrade(opened, engine, layout.file, inputs);
  leave_out_upgraded(maintained.order, layout.cluster.topology, engine);
  return maintained;
}

StepsAnswer maintain(const NamedText& layout, const std::optional<NamedText>& spec, const std::string& engine,
                     const StepsWanted& wanted, const model::InputFiles& inputs) {
  Opened opened = open_running(layout.text, layout.name, inputs);
  if (std::vector<text::Finding> refused = refuse_steps(opened, layout.name, true); !refused.empty())
    return {std::move(refused)};
  Opened planned;
  stackfile::Stack planned_stack;
  std::optional<migration::Side> planned_side;
  if (spec) {
    planned = open_layout(spec->text, spec->name, inputs);
    if (std::vector<text::Finding> refused = refuse_steps(planned, spec->name, false); !refused.empty())
      return {std::move(refused)};
    opened = open_beside_spec(std::move(*opened.dump), *planned.cluster, inputs);
    if (!opened.cluster) return {std::move(opened.errors)};
    planned_stack = stackfile::make_stack(*planned.cluster);
    planned_side.emplace(migration::Side{std::string(spec->name), *planned.cluster, planned_stack});
  }
  stackfile::Stack stack = stackfile::make_stack(*opened.cluster);
  treat_labels_as_pins(*opened.cluster);
  find_hazards_of_stops(*opened.cluster, stack, inputs);
  const migration::Side side{std::string(layout.name), *opened.cluster, stack, opened.dump ? &*opened.dump : nullptr};
  changes::PlannedMaintenance maintained =
      plan_maintenance(opened, side, planned_side ? &*planned_side : nullptr, engine, inputs);
  maintained.command = wanted.command;
  return {{},
          wanted.format == "json" ? changes::emit_maintenance_json(maintained).text()
                                  : changes::emit_maintenance_text(maintained, wanted.columns).text(),
          true};
}

}  // namespace planner::pipeline
