// Generates migrate.sh, which runs the steps of a migration and checks the Swarm before each step.
#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "embedded/migrate.sh.hpp"
#include "planner/analysis/application/find_parts.hpp"
#include "planner/output/changes/migration_formats.hpp"
#include "planner/output/changes/watch_lines.hpp"

namespace planner::changes {
namespace {

/// Returns the managers that the script may query. The current managers that stay longest come first: new nodes join
/// through the first one that answers, and older engines cannot promote a node once that manager is demoted.
std::vector<std::size_t> managers_to_ask(const migration::Migration& plan) {
  std::vector<std::size_t> hosts;
  std::set<std::size_t> known;
  for (auto stage = plan.stages.rbegin(); stage != plan.stages.rend(); ++stage)
    for (const std::size_t host : stage->members.up)
      if (known.insert(host).second) hosts.push_back(host);
  std::stable_partition(hosts.begin(), hosts.end(), [&](std::size_t host) {
    return plan.all.machines[host].before && !plan.all.machines[host].lost;
  });
  return hosts;
}

/// A node that joins or is drained by a step is expected to be Ready while it is in the Swarm.
Shell machines_of(const PlannedMigration& migrated) {
  const migration::Migration& plan = migrated.plan;
  const model::Topology& start = migrated.from.cluster.topology;
  std::vector<std::string> names;
  for (const std::size_t host : managers_to_ask(plan)) names.push_back(plan.all.hosts[host].known_as);
  Shell lines("  askable=({})\n", Shell::join(names, " "));
  for (const migration::Host& host : plan.all.hosts) {
    const bool active =
        host.from && start.pools[start.nodes[*host.from].pool].availability == model::Availability::active;
    const char* state = host.down || host.scaled ? "any" : active ? "active" : "ready";
    lines += machine_line(host.known_as, state, host.address, host.public_address);
  }
  return lines;
}

Shell stages_of(const migration::Migration& plan) {
  Shell lines = "  # The managers at the start and after each change of a role.\n";
  for (const migration::Stage& stage : plan.stages) {
    std::vector<std::string> names;
    for (const std::size_t host : stage.members.up) names.push_back(plan.all.hosts[host].known_as);
    for (const std::size_t host : stage.members.lost) names.push_back(plan.all.hosts[host].known_as + ":unreachable");
    lines += Shell("  stage {}\n", Shell::join(names, " "));
  }
  return lines;
}

/// Returns the arguments that follow a step's title: a function of migrate.sh, the node and the function's parameters.
std::vector<std::string> step_words(const migration::Migration& plan, const migration::MigrationStep& step) {
  std::vector<std::string> words{std::string(name_of(step.action)), plan.all.hosts[step.host].known_as};
  if (step.action == migration::Action::label) {
    words.emplace_back(step.availability ? model::name_of(*step.availability) : "");
    for (const auto& [key, value] : step.add) words.push_back("+" + key + "=" + value);
    for (const std::string& key : step.remove) words.push_back("-" + key);
  }
  return words;
}

Shell script_steps(const migration::Migration& plan) {
  Shell lines("\ntotal={}\nsteps() {{\n  :\n", plan.steps.size());
  for (const migration::MigrationStep& step : plan.steps) {
    lines += Shell("  step {} \\\n    {}\n", title_of(plan, step), Shell::join(step_words(plan, step), " "));
    if (!step.changes_role()) continue;
    const migration::Stage& stage = plan.stages[step.stage];
    lines += Shell("  afterwards {}\n", (stage.is_exposed() ? "EXPOSED: " : "") + tolerance_of(plan, stage));
  }
  for (const migration::HeldBack& skipped : plan.held_back)
    lines += Shell("  held_back {}\n", reason_of(plan, skipped));
  return lines + "}\n";
}

/// Returns a `risk` line for each service whose new task may stay sealed. The evaluator cannot predict that, and the
/// script cannot detect it from the running tasks.
Shell risks_of(const migration::Migration& plan) {
  Shell lines;
  for (const migration::MigrationStep& step : plan.steps)
    for (const std::string& name : step.effect.sealed)
      lines += Shell("  risk {} {} {}\n", plan.all.hosts[step.host].known_as, name,
                     fmt::format("a new task of {} may stay sealed: first see that one on another node serves", name));
  return lines;
}

/// Returns the lines for the approved services. If the initial layout lists no services, their nodes are unknown, so no
/// step may stop a member of any quorum of the target layout.
Shell services_of(const PlannedMigration& migrated) {
  if (!migrated.plan.approved.services.empty()) return service_lines(migrated.from, migrated.plan.approved);
  const migration::Side& to = migrated.to;
  failure::ApprovedState state =
      failure::approved_state(to.cluster, to.stack, application::find_parts(to.cluster, to.stack));
  state.services.clear();
  for (failure::ApprovedQuorum& quorum : state.quorums) {
    std::erase_if(quorum.members, [](const failure::ApprovedMember& member) { return member.service.empty(); });
    for (failure::ApprovedMember& member : quorum.members) member = {member.service};
  }
  return service_lines(to, state);
}

}  // namespace

Shell emit_migration_script(const PlannedMigration& migrated) {
  const migration::Migration& plan = migrated.plan;
  Shell script("#!/usr/bin/env bash\n# Changes the Swarm from {} to {}.\n", shell_comment(migrated.from.file),
               shell_comment(migrated.to.file));
  script += embedded::migrate_sh::head + script_steps(plan);
  script += warnings_function(migration_story(migrated, text::kPageWidth, true));
  script += nodes_function(machines_of(migrated) + stages_of(plan));
  script += "approved_services() {\n  :\n" + services_of(migrated) + risks_of(plan) + "}\n";
  const std::string& swarm_id = (migrated.to.cluster.swarm_id.empty() ? migrated.from : migrated.to).cluster.swarm_id;
  end_plan(script, migrated.to.cluster.network, swarm_id);
  script += embedded::migrate_sh::usage;
  append_watch_functions(script, "migrate.sh");
  return script + embedded::migrate_sh::steps + embedded::migrate_sh::main;
}

}  // namespace planner::changes
