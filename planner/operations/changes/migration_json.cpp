// Prints a migration as JSON, in the format of schemas/migrate.schema.json.
#include <nlohmann/json.hpp>

#include "planner/operations/changes/migration_formats.hpp"
#include "planner/output/languages/json_text.hpp"

namespace planner::changes {
namespace {

Json stage_json(const migration::Migration& plan, const migration::Stage& stage) {
  return {{"managers", stage.members.size()},
          {"tolerated", stage.members.tolerated()},
          {"fatal", domain_ids(plan, stage.fatal)}};
}

Json step_json(const PlannedMigration& migrated, const migration::MigrationStep& step) {
  const migration::Migration& plan = migrated.plan;
  const migration::Stage& stage = plan.stages[step.stage];
  Json json{{"action", name_of(step.action)}, {"node", plan.all.hosts[step.host].name}};
  json.update(stage_json(plan, stage));
  json["exposed"] = step.changes_role() ? domain_ids(plan, stage.exposed) : std::vector<std::string>();
  if (step.changes_role()) {
    json["too_few_managers"] = stage.too_few;
    json["temporary"] = step.temporary;
  }
  if (step.action == migration::Action::label) {
    json["add"] = Json::object();
    for (const auto& [key, value] : step.add) json["add"][key] = value;
    json["remove"] = step.remove;
    if (step.availability) json["availability"] = model::name_of(*step.availability);
  }
  if (!step.outlook.stopped.empty()) json["services"] = step.outlook.stopped;
  for (const report::Paragraph& caution : cautions_of(migrated, step)) json["cautions"].push_back(caution.text);
  return json;
}

}  // namespace

JsonText emit_migration_json(const PlannedMigration& migrated) {
  const migration::Migration& plan = migrated.plan;
  Json steps = Json::array(), held_back = Json::array();
  for (const migration::MigrationStep& step : plan.steps) steps.push_back(step_json(migrated, step));
  for (const migration::HeldBack& skipped : plan.held_back)
    held_back.push_back({{"action", name_of(skipped.action)},
                         {"node", plan.all.hosts[skipped.host].name},
                         {"why", reason_of(plan, skipped)}});
  return json_text({{"exposed_states", plan.exposed_states()},
                    {"optimal", plan.proved == roles::Proved::fewest_changes},
                    {"now", stage_json(plan, plan.now)},
                    {"steps", std::move(steps)},
                    {"held_back", std::move(held_back)},
                    {"notes", plan.notes}}) +
         "\n";
}

}  // namespace planner::changes
