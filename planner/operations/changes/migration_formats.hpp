#pragma once
// Prints the result of `swarmplan migrate` as text and as JSON. A migration is a sequence of steps (join, label,
// promote, demote, drain, leave) that changes a running Swarm from one layout (its nodes with their roles and
// locations) to another. Terminal and JsonText are strings that are escaped for a terminal and as JSON.
#include <string>
#include <vector>

#include "planner/operations/ordering/migration.hpp"
#include "planner/output/languages/languages.hpp"
#include "planner/output/report/story/story.hpp"

namespace planner::changes {

/// Bundles the computed steps (`plan`) with the Swarm before (`from`) and after (`to`) the migration. Each Side has the
/// nodes, the services and the name of the file that describes them.
struct PlannedMigration {
  const migration::Side& from;
  const migration::Side& to;
  migration::Migration plan;
  /// The text offers this command line, which carries out the steps, unless it is empty.
  std::string command;
};

/// Returns the plan as text that is wrapped at `columns`.
Terminal emit_migration_text(const PlannedMigration& migrated, int columns);
/// Returns the plan as a JSON document.
JsonText emit_migration_json(const PlannedMigration& migrated);

/// Returns a one-line description of one of `plan.steps`, such as "Promote nbg1-2 (eu.nbg1) for a while".
std::string title_of(const migration::Migration& plan, const migration::MigrationStep& step);

/// Says in whole sentences which failures the managers' quorum survives at one of `plan.stages`. A stage is the set of
/// managers between two role changes.
std::string tolerance_of(const migration::Migration& plan, const migration::Stage& stage);

/// Returns what the user must know before the step.
std::vector<report::Paragraph> cautions_of(const PlannedMigration& migrated, const migration::MigrationStep& step);

/// Says in a whole sentence why the plan skips the change of a node, for example because a service would stop.
/// `skipped` is one of `plan.held_back`, the steps that were left out as unsafe.
std::string reason_of(const migration::Migration& plan, const migration::HeldBack& skipped);

/// Returns the sorted ids of failure domains, such as zones. The indices in `domains` refer to `plan.all.domains`,
/// which lists the domains of both layouts.
std::vector<std::string> domain_ids(const migration::Migration& plan, const std::vector<int>& domains);

}  // namespace planner::changes
