#pragma once
// Prints the steps of a migration as text, as JSON and as a script.
#include <string>
#include <vector>

#include "planner/analysis/migration/migration.hpp"
#include "planner/output/languages/languages.hpp"
#include "planner/output/report/story.hpp"

namespace planner::changes {

struct Migrated {
  const migration::Side& from;
  const migration::Side& to;
  migration::Migration plan;
  std::string command;  // that printed this, without --format
};

/// With `only_warnings` it leaves out the steps that have none.
report::Story migration_story(const Migrated& migrated, int columns, bool only_warnings);

Terminal emit_migration_text(const Migrated& migrated, int columns);
JsonText emit_migration_json(const Migrated& migrated);
Shell emit_migration_script(const Migrated& migrated);

/// "Promote nbg1-2 (eu.nbg1) for a while"
std::string title_of(const migration::Migration& plan, const migration::MigrationStep& step);

/// What the Swarm tolerates at this stage, in whole sentences.
std::string tolerance_of(const migration::Migration& plan, const migration::Stage& stage);

/// Why the node is left as it is, in whole sentences.
std::string reason_of(const migration::Migration& plan, const migration::HeldBack& held);

std::vector<std::string> domain_ids(const migration::Migration& plan, const std::vector<int>& domains);

}  // namespace planner::changes
