#include "planner/commands/pipeline/services_alone.hpp"

#include "planner/input/layout/place_names.hpp"
#include "planner/input/live/read_dump.hpp"
#include "planner/output/languages/languages.hpp"
#include "planner/output/page/page.hpp"
#include "planner/output/report/outage/outage_story.hpp"
#include "planner/output/report/report_formats.hpp"
#include "planner/rules/run_rules.hpp"

namespace planner::pipeline {
namespace {

std::string story_in_format(const report::Story& story, std::string_view emitter) {
  if (emitter == "report-html") return page::story_page(story).text();
  if (emitter.starts_with("report-markdown")) return report::story_markdown(story).text();
  return terminal_lines(report::story_text(story)).text();
}

/// The other rules need the nodes.
bool counts_replicas(const rules::Rule& rule) { return rule.id == rules::RuleId::service_pending; }

}  // namespace

std::optional<Printed> print_services_alone(std::string_view text, std::string_view file, std::string_view emitter,
                                            int columns) {
  if (emitter == "report-json") return std::nullopt;
  report::Report report;
  rules::Facts& facts = report.facts;
  facts.file = file;
  facts.dump = live::read_dump(text, file).without_nodes;
  if (!facts.dump) return std::nullopt;
  facts.swarm_now = outage::swarm_now(*facts.dump, facts.cluster);
  std::optional<report::Outage> outage = report::outage_of(report);
  if (!outage) return std::nullopt;
  const report::Story story{.name = layout::name_from_file(file),
                            .findings = "",
                            .file = facts.file,
                            .sections = std::move(outage->sections),
                            .columns = columns,
                            .capital_titles = false,
                            .result = std::move(outage->result)};
  return Printed{true, story_in_format(story, emitter), {}, rules::run_rules({.facts = &facts}, counts_replicas)};
}

}  // namespace planner::pipeline
