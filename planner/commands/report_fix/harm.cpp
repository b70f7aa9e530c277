#include "planner/commands/report_fix/harm.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>
#include <set>

#include "planner/base/text/new_findings.hpp"
#include "planner/base/yaml/print_yaml.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/commands/report_fix/kept.hpp"
#include "planner/rules/rule.hpp"

namespace planner::report_fix {
namespace {

std::string new_hindrance(const rules::Facts& before, const rules::Facts& after) {
  std::set<std::string_view> known;
  for (const application::Part* part : before.verdict.stopped) known.insert(part->id);
  for (const application::Part* part : after.verdict.stopped)
    if (part->hindered() && !known.contains(part->id))
      return fmt::format("{} does not work: {}", part->id, part->basis.hazard->why);
  return "";
}

std::string harm_to_parts(const rules::Facts& before, const rules::Facts& after, bool only_pins) {
  const auto is_too_large = [](const rules::Facts& facts) {
    return facts.capacity && facts.capacity->now.fits == capacity::Fits::no;
  };
  if (is_too_large(after) && !is_too_large(before))
    return "some tasks do not fit on the nodes, or a network has too few addresses for them";
  const advice::VerdictSummary was = advice::summary_of(before.judged());
  advice::VerdictSummary is = advice::summary_of(after.judged());
  // A list of nodes does not show the labels that keep the members of a recipe with their data.
  if (after.cluster.topology.labels_unknown)
    std::erase_if(is.leave_data,
                  [&](const std::string& name) { return before.cluster.compose_source.tree.service(name) == nullptr; });
  const std::vector<std::string> worse =
      only_pins ? advice::what_pins_make_worse(was, is) : advice::what_gets_worse(was, is);
  return worse.empty() ? weak_new_part(was, is) : worse.front();
}

/// The parts are compared one by one, so an error that only repeats the verdict on a new part does not count.
std::string new_error(const std::vector<text::Finding>& before, const std::vector<text::Finding>& after) {
  for (const text::Finding* finding : text::new_findings(before, after)) {
    const rules::Rule* rule = rules::find_rule(finding->rule);
    if (finding->severity == text::Severity::error && (rule == nullptr || !rule->in_story))
      return fmt::format("lint reports the error {}: {}", finding->rule, finding->message);
  }
  return "";
}

/// Describes a service that still has local data after its move to shared storage, or returns an empty string. Nobody
/// should have to copy data for a service that stays on its node anyway.
std::string data_left_behind(const rules::Facts& after, std::span<const file_edits::AutoFix* const> auto_fixes) {
  std::set<std::string_view> moved;
  for (const file_edits::AutoFix* auto_fix : auto_fixes)
    if (auto_fix->kind == file_edits::AutoFix::Kind::shared_storage) moved.insert(auto_fix->part);
  for (const application::Part& part : after.application.parts)
    if (moved.contains(part.id) && part.service.data.may_stay_behind())
      return fmt::format("{} still has data on its node", part.id);
  return "";
}

/// Maps each of the named services to the settings whose change makes Swarm replace its tasks.
std::map<std::string, std::string> task_settings(const stackfile::Stack& stack, const std::set<std::string>& names) {
  std::map<std::string, std::string> all;
  const yaml::YamlValue* services = stack.tree.get("services");
  for (const yaml::YamlField& service : services == nullptr ? std::span<const yaml::YamlField>() : services->entries) {
    if (!names.contains(service.key)) continue;
    yaml::YamlValue settings = service.value;
    yaml::YamlValue deploy = yaml::take(settings, "deploy").value_or(yaml::new_mapping());
    for (const char* key : {"restart_policy", "resources"})
      if (std::optional<yaml::YamlValue> value = yaml::take(deploy, key)) yaml::set(settings, key, std::move(*value));
    all.emplace(service.key, yaml::print_yaml(settings));
  }
  return all;
}

/// A new task may start on any node, so a service with local data must keep its task until it has a pin.
std::string replaced_without_pin(const rules::Facts& before, const rules::Facts& after) {
  std::set<std::string> unpinned;
  for (const application::Part& part : after.application.parts)
    if (part.service.leaves_data && !part.service.data.staying.empty()) unpinned.insert(part.id);
  if (unpinned.empty()) return "";
  const std::map<std::string, std::string> old = task_settings(before.stack, unpinned);
  for (const auto& [name, settings] : task_settings(after.stack, unpinned))
    if (const auto found = old.find(name); found != old.end() && found->second != settings)
      return fmt::format("a deploy replaces the tasks of {}, whose local data has no pin", name);
  return "";
}

}  // namespace

std::string weak_new_part(const advice::VerdictSummary& was, const advice::VerdictSummary& is) {
  for (const auto& [id, part] : is.parts) {
    if (was.parts.contains(id)) continue;
    if (part.standing.missing > 0 || !part.standing.checked)
      return fmt::format("not all tasks of {} find a node", id.second);
    if (part.own.contains("one node")) return fmt::format("the loss of one node may stop {}", id.second);
  }
  return "";
}

std::string harm_of(const report::Report& before, const pipeline::Assessed& after,
                    std::span<const file_edits::AutoFix* const> auto_fixes, const FittedRecipes& recipes) {
  const std::vector<text::Finding>& errors = after.report ? after.compose : after.errors;
  if (!after.report || after.report->facts.compose_errors.size() > before.facts.compose_errors.size())
    return fmt::format("after that, the files have an error: {}", errors.front().message);
  const auto is_pin = [](const file_edits::AutoFix* auto_fix) {
    return auto_fix->kind == file_edits::AutoFix::Kind::pin;
  };
  std::string harm = what_is_not_kept(file_edits::WrittenInput(before.facts),
                                      file_edits::WrittenInput(after.report->facts), auto_fixes, recipes);
  if (harm.empty()) harm = new_error(before.findings, after.report->findings);
  if (harm.empty()) harm = new_hindrance(before.facts, after.report->facts);
  if (harm.empty()) harm = harm_to_parts(before.facts, after.report->facts, std::ranges::all_of(auto_fixes, is_pin));
  if (harm.empty()) harm = data_left_behind(after.report->facts, auto_fixes);
  if (harm.empty()) harm = replaced_without_pin(before.facts, after.report->facts);
  return harm.empty() ? "" : "after that, " + harm;
}

}  // namespace planner::report_fix
