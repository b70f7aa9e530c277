// This file opens both layouts, refuses those between which no steps exist, and prints the steps.
#include <algorithm>
#include <utility>

#include "planner/analysis/drift/drift.hpp"
#include "planner/base/text/path.hpp"
#include "planner/commands/pipeline/assess.hpp"
#include "planner/commands/pipeline/find_hazards.hpp"
#include "planner/input/live/manager_trouble.hpp"
#include "planner/operations/changes/migration_formats.hpp"
#include "planner/operations/steps/beside_spec.hpp"
#include "planner/operations/steps/swarm_steps.hpp"

namespace planner::pipeline {
namespace {

/// FROM is usually a copy of the spec, whose file name says nothing about the stack. So it is read as if its file had
/// the name of TO, which a `name` in it still overrides. The extension keeps it apart from a base of that name.
Opened open_with_default_name(const NamedText& from, const std::string& name, const model::InputFiles& inputs) {
  return open_layout(from.text, text::folder_of(from.name) + name + ".from", inputs);
}

}  // namespace

std::vector<text::Finding> refuse_steps(const Opened& opened, std::string_view file, bool start, EnvFiles env_files) {
  if (!opened.cluster) return opened.errors;
  if (!opened.compose.empty()) return opened.compose;
  const auto refusal = [&](std::string message, std::string help) {
    return std::vector<text::Finding>{
        {.rule = "invalid-value", .message = std::move(message), .file = std::string(file), .help = std::move(help)}};
  };
  if (opened.cluster->control == model::Control::decentralized)
    return refusal("this layout is decentralized: it has no Swarm, so there are no managers or drains to put in order",
                   "change one service host at a time, while its load balancer sends the traffic to the others");
  for (const model::Service& service : opened.cluster->services)
    if (env_files == EnvFiles::required && service.other_keys.get("env_file") != nullptr)
      return refusal(
          "an env_file of " + service.name + " cannot be read, and it may make that service a member of a cluster",
          "run this command where the file is");
  for (const model::StackSource& stack : opened.cluster->stacks)
    if (env_files == EnvFiles::required && stack.input && !stack.input->scope->absent_file.empty())
      return refusal("an env_file of the stack " + stack.name + " is not there, and it may change what the stack runs",
                     "run this command where the file is");
  if (opened.dump && live::lacks_leader(*opened.dump))
    return refusal("Docker says that this Swarm has no leader, so nothing can be changed",
                   "first get the quorum back: swarmplan report on this file says how");
  if (opened.dump && std::ranges::any_of(opened.dump->nodes, [](const live::Node& node) {
        return node.source > live::NodeSource::node_ls;
      }))
    return refusal("the steps name every node, and this text does not list them all",
                   "add the output of docker node ls, or use swarmplan snapshot");
  if (model::managers_of(opened.cluster->topology).empty())
    return refusal("this layout has no manager, and a Swarm needs at least one",
                   start ? "to create a new Swarm, use swarmplan bootstrap" : "add managers to it");
  if (const std::string lost = start && opened.dump ? drift::lost_quorum(*opened.dump) : ""; !lost.empty())
    return refusal(lost, "");
  if (const std::string why = start && opened.dump ? live::why_repair_first(*opened.dump) : ""; !why.empty())
    return refusal(why, "");
  return {};
}

std::vector<text::Finding> refuse_other_machines(const migration::Side& from, const migration::Side& to) {
  const std::string why = migration::host_identity_conflict(from, to);
  if (why.empty()) return {};
  return {{.rule = "invalid-value",
           .message = why + ": nodes are matched by host name, so the steps would reach the wrong machine",
           .file = to.file,
           .help = "give each machine that stays the same name and address in both layouts, and each new machine "
                   "a name and an address of its own. A node cannot change its address in a Swarm: migrate to a "
                   "layout without it, so that it leaves, and then to one in which it joins with the new address"}};
}

StepsAnswer migrate(const NamedText& from, const NamedText& to, const StepsWanted& wanted,
                    const model::InputFiles& inputs) {
  Opened start = open_layout(from.text, from.name, inputs);
  if (std::vector<text::Finding> refused = refuse_steps(start, from.name, true); !refused.empty())
    return {std::move(refused)};
  const Opened target = open_layout(to.text, to.name, inputs);
  if (std::vector<text::Finding> refused = refuse_steps(target, to.name, false); !refused.empty())
    return {std::move(refused)};
  if (!start.dump && !target.dump && start.cluster->name != target.cluster->name)
    if (Opened renamed = open_with_default_name(from, target.cluster->name, inputs);
        renamed.cluster && renamed.compose.empty())
      start = std::move(renamed);
  if (start.dump) start = open_beside_spec(std::move(*start.dump), *target.cluster, inputs);
  if (!start.cluster) return {std::move(start.errors)};
  stackfile::Stack running = stackfile::make_stack(*start.cluster);
  find_hazards_of_stops(*start.cluster, running, inputs);
  const stackfile::Stack planned = stackfile::make_stack(*target.cluster);
  const migration::Side before{std::string(from.name), *start.cluster, running, start.dump ? &*start.dump : nullptr};
  const migration::Side after{std::string(to.name), *target.cluster, planned, target.dump ? &*target.dump : nullptr};
  if (std::vector<text::Finding> refused = refuse_other_machines(before, after); !refused.empty())
    return {std::move(refused)};
  const changes::PlannedMigration migrated{before, after, migration::plan_migration(before, after), wanted.command};
  return {{},
          wanted.format == "json" ? changes::emit_migration_json(migrated).text()
                                  : changes::emit_migration_text(migrated, wanted.columns).text(),
          migrated.plan.is_complete()};
}

}  // namespace planner::pipeline
