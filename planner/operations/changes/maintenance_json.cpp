// Prints an order of reboots or upgrades as JSON, in the format of schemas/maintain.schema.json.
#include <nlohmann/json.hpp>

#include "planner/operations/changes/maintenance_formats.hpp"
#include "planner/output/languages/json_text.hpp"
#include "planner/output/report/simulation/simulation_report.hpp"

namespace planner::changes {
namespace {

Json risks_json(const std::vector<migration::EngineRisk>& risks, const std::vector<text::Finding>& found) {
  Json json{{"facts", Json::array()}, {"findings", Json::array()}};
  for (const auto& [fact, certain] : risks)
    json["facts"].push_back({{"name", fact->name},
                             {"releases", docker::write_releases(fact->in)},
                             {"certain", certain},
                             {"what", fact->what},
                             {"fix", fact->cure},
                             {"source", fact->source}});
  for (const text::Finding& finding : found)
    json["findings"].push_back({{"rule", finding.rule},
                                {"severity", text::name_of(finding.severity)},
                                {"message", finding.message},
                                {"help", finding.help}});
  return json;
}

}  // namespace

JsonText emit_maintenance_json(const PlannedMaintenance& maintained) {
  Json json{{"batches", Json::array()}, {"after_each", Json::array()}, {"upgrade", nullptr}};
  for (const stops::RebootBatch& batch : maintained.order.batches)
    json["batches"].push_back({{"nodes", names_in(maintained, batch)},
                               {"quorum", batch.quorum},
                               {"services", batch.services},
                               {"goals", batch.goals},
                               {"quorums", batch.outlook.lost_quorums()},
                               {"effects", report::batch_effects(maintained.application, batch)}});
  for (const failure::ForceUpdate& update : maintained.order.spread_again)
    json["after_each"].push_back(failure::command_of(update));
  if (const std::optional<migration::Upgrade>& upgrade = maintained.upgrade)
    json["upgrade"] = {{"engine", upgrade->target},
                       {"better", upgrade->better ? Json(docker::write_release(*upgrade->better)) : Json()},
                       {"mixed", risks_json(upgrade->mixed, upgrade->found_mixed)},
                       {"after", risks_json(upgrade->after, upgrade->found_after)}};
  json["notes"] = maintenance_notes(maintained);
  return json_text(json) + "\n";
}

}  // namespace planner::changes
