#pragma once
// Prints the result of `swarmplan migrate` as text, as JSON and as a shell script. A migration is a sequence of steps
// (join, label, promote, demote, drain, leave) that changes a running Swarm from one layout of nodes to another.
#include <string>
#include <vector>

#include "planner/analysis/migration/migration.hpp"
#include "planner/output/languages/languages.hpp"
#include "planner/output/report/story.hpp"

namespace planner::changes {

/// Bundles the computed steps with the cluster and stack before (`from`) and after (`to`) the migration.
struct PlannedMigration {
  const migration::Side& from;
  const migration::Side& to;
  migration::Migration plan;
  /// The text repeats this swarmplan command line, which has no --format, to tell the user how to get the script.
  std::string command;
};

/// Returns the plan as a Story, a document of sections and paragraphs that is wrapped at `columns`. With
/// `only_warnings`, the document omits the steps that have no warning.
report::Story migration_story(const PlannedMigration& migrated, int columns, bool only_warnings);

Terminal emit_migration_text(const PlannedMigration& migrated, int columns);
JsonText emit_migration_json(const PlannedMigration& migrated);
/// Returns migrate.sh, which runs the steps and checks the Swarm before each one.
Shell emit_migration_script(const PlannedMigration& migrated);

/// Returns a one-line description of the step, such as "Promote nbg1-2 (eu.nbg1) for a while".
std::string title_of(const migration::Migration& plan, const migration::MigrationStep& step);

/// Says in whole sentences which failures the managers' quorum survives at `stage`. A stage is the set of managers
/// between two role changes.
std::string tolerance_of(const migration::Migration& plan, const migration::Stage& stage);

/// Says in a whole sentence why the plan skips the change of a node, for example because a service would stop.
std::string reason_of(const migration::Migration& plan, const migration::HeldBack& skipped);

/// Returns the sorted ids of failure domains, such as zones. The indices in `domains` refer to `plan.all.domains`.
std::vector<std::string> domain_ids(const migration::Migration& plan, const std::vector<int>& domains);

}  // namespace planner::changes
