// "What to change": a fix for each weak part, the weakest first, and then the errors that the verdict does not cover.
#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "planner/analysis/application/settle_doubt.hpp"
#include "planner/analysis/distribution/manager_advice.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/output/report/fix_lines.hpp"
#include "planner/output/report/loss_survey.hpp"
#include "planner/rules/placement_fix.hpp"
#include "planner/rules/rule.hpp"

namespace planner::report {
namespace {

constexpr std::size_t kOwnFixesAtMost = 2;  // of services whose data is in one place
constexpr std::size_t kFixesAtMost = 8;
constexpr std::size_t kErrorsAtMost = 3;
constexpr std::size_t kSettledAtMost = 8;

std::string as_sentence(const std::string& words) {
  return words.empty() ? "" : text::upper(words.substr(0, 1)) + words.substr(1) + ".";
}

struct Advice {
  std::string words;
  std::vector<std::string> lines = {};  // that the user adapts
  const fixes::Edit* edit = nullptr;
};

/// Empty if nothing about the managers is wrong, or only that one place holds every node.
std::string fix_of_managers(const rules::Facts& facts) {
  if (!facts.quorum || !distribution::needs_advice(facts.cluster, *facts.quorum, facts.limits)) return "";
  std::string words = rules::managers_fix(facts) + ".";
  words.replace(0, 1, text::upper(words.substr(0, 1)));
  const std::optional<distribution::Advice>& advice = facts.advice.managers;
  if (!advice || (advice->best.seat_changes == 0 && !advice->with_new_site)) return words;
  return fmt::format("{} `swarmplan suggest {}` shows that layout.", words, input_words(facts));
}

/// The weakest first, then those that only a goal names.
std::vector<const application::Part*> parts_that_stop(const application::Verdict& verdict) {
  std::vector<const application::Part*> parts;
  std::set<const application::Part*> known;
  const auto add = [&](const Hit& hit) {
    if (hit.outcome.stops() && known.insert(hit.part).second) parts.push_back(hit.part);
  };
  for (const Weakness& weak : verdict.weaknesses) add(weak.hit);
  for (const auto* goals : {&verdict.missed_survival, &verdict.missed_application})
    for (const application::MissedGoal& missed : *goals) add(missed.hit);
  return parts;
}

std::vector<Advice> fixes_of_parts(const Survey& survey, bool all) {
  const rules::Facts& facts = survey.facts;
  std::vector<std::string> only_copies, left_out;
  const std::vector<const application::Part*> parts = parts_that_stop(survey.verdict);
  for (const application::Part* part : parts)
    if (const fixes::Fix* fix = rules::fix_of(facts, *part); fix != nullptr && fix->only_copy)
      only_copies.push_back(part->id);
  std::string managers = fix_of_managers(facts);
  std::vector<Advice> advice;
  for (const application::Part* part : parts) {
    const fixes::Fix* fix = rules::fix_of(facts, *part);
    if (part->kind == application::Kind::swarm) advice.push_back({std::exchange(managers, "")});
    if (fix == nullptr) continue;
    if (!all && advice.size() >= kFixesAtMost)
      left_out.push_back(part->id);
    else if (!fix->only_copy || only_copies.size() <= kOwnFixesAtMost)
      advice.push_back({as_sentence(fix->advice()), {}, &fix->edit});
    else if (part->id == only_copies.front())
      advice.push_back(
          {fmt::format("Placement cannot help {}: each has one copy of its data. Keep the data in storage that "
                       "all nodes reach, or keep backups and accept the outage.",
                       text::join(only_copies, " and "))});
  }
  if (!left_out.empty())
    advice.push_back({fmt::format("`swarmplan report {} --details` has the advice for {}.", input_words(facts),
                                  text::enumerate(left_out))});
  advice.push_back({std::move(managers)});
  if (std::ranges::any_of(survey.verdict.whole,
                          [&](auto each) { return facts.cluster.topology.domains[each].level == "zone"; }))
    advice.push_back({"To survive the loss of a zone, spread the nodes over three zones."});
  std::erase_if(advice, [](const Advice& each) { return each.words.empty(); });
  return advice;
}

/// What would settle each part whose state is not known, the first few.
void add_settling(const Survey& survey, std::vector<Advice>& advice) {
  const model::Cluster& cluster = survey.facts.cluster;
  std::set<std::string> said;
  const auto add = [&](const application::Part& part, application::Cause cause) {
    std::string words = as_sentence(application::words_to_settle(cluster, part, cause));
    if (said.size() == kSettledAtMost || !said.insert(words).second) return;
    std::vector<std::string> lines = application::lines_to_settle(cluster, part, cause);
    if (!lines.empty())
      words += cluster.as_written ? " To declare it, adapt this and add it to deploy.labels of each of its services:"
               : cluster.live     ? " To declare it, adapt and run:"
                                  : " To declare it, adapt this and add it to the spec:";
    advice.push_back({std::move(words), std::move(lines)});
  };
  for (const Weakness& weak : survey.verdict.weaknesses)
    if (!weak.hit.outcome.stops() && weak.hit.part->kind != application::Kind::swarm)
      add(*weak.hit.part, weak.hit.outcome.cause);
  for (const application::Part* part : survey.verdict.unchecked)
    if (!part->stands_for_all || part->is_hosts()) add(*part, application::Cause::not_checked);
}

/// Only the user knows which services matter.
std::string optional_hint(const Survey& survey) {
  const application::Application& all = survey.facts.application;
  const auto weak = std::ranges::find_if(survey.verdict.weaknesses, [&](const Weakness& each) {
    return each.hit.part->kind == application::Kind::service && !each.hit.part->stands_for_all && !each.hit.part->store;
  });
  if (weak == survey.verdict.weaknesses.end()) return "";
  const bool labels = survey.facts.cluster.live || survey.facts.cluster.as_written;
  if (why_it_matters(all, *weak->hit.part).empty())
    return fmt::format("If the application works without {}, say so with {}.", weak->hit.part->id,
                       labels ? "the label swarmplan.optional=true" : "`optional = true`");
  const std::vector<model::Service>& services = survey.facts.cluster.services;
  const auto service = std::ranges::find(services, weak->hit.part->id, &model::Service::name);
  if (weak->hit.outcome.cause != application::Cause::data ||
      !survey.facts.cluster.roles[static_cast<std::size_t>(service - services.begin())].proxy)
    return "";
  return fmt::format("If {} may lose its data, such as certificates that it can fetch again, say so with {}.",
                     weak->hit.part->id, labels ? "the label swarmplan.data=disposable" : "`data = \"disposable\"`");
}

/// A path may be network storage that its name does not show.
std::string shared_hint(const Survey& survey) {
  const auto on_path = [](const Weakness& weak) {
    return weak.hit.outcome.cause == application::Cause::data && weak.hit.part->data.path.starts_with('/');
  };
  const auto weak = std::ranges::find_if(survey.verdict.weaknesses, on_path);
  if (weak == survey.verdict.weaknesses.end()) return "";
  return fmt::format("If all nodes share {}, name it {}with --shared.", weak->hit.part->data.path,
                     survey.facts.cluster.live || survey.facts.cluster.as_written ? "" : "in `shared` of [stack], or ");
}

}  // namespace

void add_lines(const rules::Facts& facts, const fixes::Edit& edit, int depth, Section& section) {
  for (FixLines& each : lines_of(facts, edit)) {
    section.blocks.emplace_back(Paragraph{std::move(each.lead), "", "", depth});
    section.blocks.emplace_back(Listing{std::move(each.language), std::move(each.lines), depth});
  }
}

Section changes_section(const Survey& survey, const std::vector<text::Finding>& findings, bool all) {
  std::vector<Advice> fixes = fixes_of_parts(survey, all);
  add_settling(survey, fixes);
  std::set<std::pair<std::string, std::string>> shown;  // one error of each rule, but each service that runs nowhere
  for (const text::Finding& finding : findings) {
    const rules::Rule* rule = rules::find_rule(finding.rule);
    if (finding.severity != text::Severity::error || (rule != nullptr && rule->in_story)) continue;
    const bool runs_nowhere = finding.rule == "service-unplaceable" || finding.rule == "stack-unplaceable";
    if (shown.size() < kErrorsAtMost && shown.emplace(finding.rule, runs_nowhere ? finding.message : "").second)
      fixes.push_back(
          {fmt::format("Error {}: {}{}{}", finding.rule, finding.message, finding.message.ends_with('?') ? "" : ".",
                       finding.help.empty() ? "" : fmt::format(" Fix: {}.", finding.help))});
  }
  Section section{"What to change", {}, Purpose::changes};
  int number = 0;
  for (const auto& [words, lines, edit] : fixes) {
    section.blocks.emplace_back(Paragraph{words, "", fixes.size() == 1 ? "" : fmt::format("{}.", ++number), 0});
    for (const std::string& line : lines) section.blocks.emplace_back(Command{line, fixes.size() == 1 ? 0 : 1});
    if (edit != nullptr) add_lines(survey.facts, *edit, fixes.size() == 1 ? 0 : 1, section);
  }
  if (const std::string hint = optional_hint(survey); !hint.empty()) section.blocks.emplace_back(plain(hint));
  if (const std::string hint = shared_hint(survey); !hint.empty()) section.blocks.emplace_back(plain(hint));
  return section;
}

}  // namespace planner::report
