#include "planner/output/report/short_story.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <map>

#include "planner/analysis/application/idle_managers.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/edits/file_edits/auto_fixes.hpp"
#include "planner/output/report/outage/outage_repairs.hpp"
#include "planner/output/report/steps/advice_steps.hpp"
#include "planner/output/report/story/input_words.hpp"
#include "planner/output/report/story/lost_data_words.hpp"
#include "planner/output/report/verdict/availability_section.hpp"
#include "planner/output/report/verdict/goal_headlines.hpp"
#include "planner/output/report/verdict/live_state.hpp"
#include "planner/output/report/verdict/stack_rows.hpp"
#include "planner/output/report/verdict/verdict_limits.hpp"
#include "planner/rules/wording/placement_fix.hpp"

namespace planner::report {
namespace {

constexpr std::size_t kStepsOnScreen = 3;

/// Merges the steps that do the same for several parts.
struct JoinedStep {
  const AdviceStep* first = nullptr;
  std::vector<std::string> names = {}, pinned = {};
};

/// A caution is about one part, so its step is not merged with others.
bool can_be_merged(const advice::Advice& advice) { return !advice.for_several.empty() && advice.caution.empty(); }

std::vector<JoinedStep> joined_steps(const std::vector<AdviceStep>& steps) {
  std::vector<JoinedStep> joined;
  std::map<std::string, std::size_t> known;
  for (const AdviceStep& step : steps) {
    if (step.advice.action.empty()) continue;
    const std::string words = can_be_merged(step.advice) ? step.advice.for_several : advice::in_short(step.advice);
    const std::size_t at = known.try_emplace(words, joined.size()).first->second;
    if (at == joined.size()) joined.push_back({&step});
    std::ranges::copy(step.names, std::back_inserter(joined[at].names));
    std::ranges::copy(step.pinned, std::back_inserter(joined[at].pinned));
  }
  return joined;
}

std::string words_of(const JoinedStep& step) {
  const advice::Advice& first = step.first->advice;
  std::string words = as_sentence(step.names.size() > 1 && can_be_merged(first)
                                      ? fmt::format(fmt::runtime(first.for_several), any_of_names(step.names, " and "))
                                      : advice::in_short(first));
  if (step.pinned.empty()) return words;
  const bool one = step.pinned.size() == 1;
  const std::string who = step.pinned != step.names ? any_of_names(step.pinned, " and ") : one ? "it" : "them";
  return fmt::format("{} Until then, pin {} to {}.", words, who,
                     one                            ? "its node"
                     : step.first->pins_to_one_node ? "one node"
                                                    : "their nodes");
}

/// Returns one step for the case that the mounted folders are network storage, and one for local disks.
std::vector<std::string> answers_on_storage(const ReportContext& context) {
  std::vector<std::string> option, names;
  for (const std::string& path : context.facts.unless_shared.paths) option.insert(option.end(), {"--shared", path});
  for (const Weakness& weak : context.verdict.weaknesses) names.push_back(weak.hit.part->id);
  return {fmt::format("If it is network storage, add {} to this command.", text::shell_command(option)),
          fmt::format("If it is a local disk, {}.", advice::pin_clause(names))};
}

struct ChosenSteps {
  std::vector<std::string> shown;
  int others = 0;
  bool has_heartbeat = false;
};

/// Chooses the steps that fit on the screen. If the application survives, they are the steps that a deploy needs, and
/// the one change that helps most.
ChosenSteps choose_steps(const ReportContext& context, const std::vector<text::Finding>& findings) {
  std::vector<AdviceStep> all = advice_steps(context, findings);
  const bool asks = !context.facts.unless_shared.paths.empty();
  const bool survives =
      (context.verdict.weakest == nullptr && !context.facts.workers.weakest) || goals_promise_application(context);
  if (has_heartbeat_in_headline(context)) std::erase_if(all, [](const AdviceStep& each) { return each.of_heartbeat; });
  std::stable_partition(all.begin(), all.end(), [](const AdviceStep& each) { return each.starts_part; });
  if (survives)
    std::stable_partition(all.begin(), all.end(), [](const AdviceStep& each) { return each.before_deploy; });
  ChosenSteps chosen{asks ? answers_on_storage(context) : std::vector<std::string>()};
  const std::size_t most = has_stack_rows(context.facts) ? 1 : kStepsOnScreen;
  bool has_change = asks;
  for (const JoinedStep& step : joined_steps(all)) {
    const bool optional = (survives || asks || step.first->beyond_goals) && !step.first->before_deploy;
    if (chosen.shown.size() >= most || (optional && has_change)) {
      // The second answer on storage already stands for the steps for local disks, so they are not counted.
      chosen.others += asks && optional ? 0 : 1;
      continue;
    }
    chosen.shown.push_back(words_of(step));
    chosen.has_heartbeat = chosen.has_heartbeat || step.first->of_heartbeat;
    has_change = has_change || optional;
  }
  return chosen;
}

Section steps_on_screen(const std::vector<std::string>& steps) {
  Section section{"What to change", {}, Purpose::changes};
  for (const std::string& words : steps)
    section.blocks.emplace_back(
        Paragraph{words, "", steps.size() == 1 ? "" : fmt::format("{}.", section.blocks.size() + 1), 0});
  return section;
}

/// Returns the availability and the lost data. An application has its lost data in a column of its table instead.
Section figures_on_screen(const rules::Facts& facts) {
  Section section{"", availability_blocks(facts, Length::screen), Purpose::figures};
  if (!has_application(facts.cluster)) std::ranges::move(lost_data_blocks(facts), std::back_inserter(section.blocks));
  return section;
}

Section limits_on_screen(const Report& report, const ReportContext& context) {
  const rules::Facts& facts = report.facts;
  Section section{"", {}, Purpose::limits};
  if (facts.dump) section.blocks = not_shown_section(*facts.dump).blocks;
  const model::Cluster& cluster = facts.cluster;
  const bool guesses_tasks = cluster.live && cluster.has_given_stacks() && !cluster.assumed.empty();
  if ((is_all_clear(context) && context.verdict.stopped.empty()) || guesses_tasks)
    std::ranges::move(assumed_in_short(facts), std::back_inserter(section.blocks));
  if (application::has_many_idle_managers(cluster))
    section.blocks.emplace_back(plain(application::idle_managers_sentence()));
  std::ranges::move(not_checked_in_short(report), std::back_inserter(section.blocks));
  return section;
}

bool can_be_fixed(const Report& report) {
  const rules::Facts& facts = report.facts;
  const std::vector<std::string>& files = facts.cluster.compose_source.files;
  const bool is_piped = (facts.file == "<stdin>" && !facts.cluster.live) || std::ranges::count(files, "<stdin>") > 0;
  return !is_piped && file_edits::has_auto_fix(file_edits::WrittenInput(facts), report.findings);
}

void add_stack_pointer(const Report& report, const ReportContext& context, Pointers& pointers) {
  const std::string option = text::shell_command({"--stack", weakest_stack(context)});
  const std::string command = fmt::format("swarmplan report {} {}", input_words(report.facts), option);
  const bool fits = kPointerIndent + text::width_of(command) <= report.columns;
  pointers.lines.emplace(pointers.lines.begin(), "One stack",
                         fits ? command : fmt::format("add {} to swarmplan report", option));
}

}  // namespace

Section details_pointer(const Report& report, int more_steps) {
  const auto if_it_fits = [&](const std::string& command, const std::string& otherwise) {
    return kPointerIndent + text::width_of(command) <= report.columns ? command : otherwise;
  };
  const std::string input = input_words(report.facts);
  const std::string rest = more_steps == 0 ? "Full report" : text::counted(more_steps, "more step");
  const bool fixable = !has_stack_rows(report.facts) && can_be_fixed(report);
  Pointers pointers;
  const bool has_findings = !count_findings(report.findings, text::Severity::warning).empty();
  if (!report.details_file.empty()) {  // `plan` adds lines of its own, so its pointers share one if they fit.
    const std::string topic = has_findings ? "The findings" : "The edits";
    const std::string command = has_findings ? "swarmplan lint " + input_words(report.facts, true)
                                             : fmt::format("swarmplan report {} --diff", input);
    const std::string both = fmt::format("{}; {}: {}", report.details_file, text::lower_case(topic), command);
    const bool joins = (has_findings || fixable) && !if_it_fits(both, "").empty();
    if (has_findings && !joins)
      pointers.lines.emplace_back(topic, if_it_fits(command, "swarmplan lint, with the same input"));
    pointers.lines.emplace_back(rest, joins ? both : report.details_file);
    return {"", {std::move(pointers)}, Purpose::pointers};
  }
  if (fixable && !report.facts.typed.folder.empty())  // --fix refuses stacks whose names are guesses.
    pointers.lines.emplace_back(
        "See the edits", if_it_fits(fmt::format("swarmplan report {} --diff", input), "add --diff to this command"));
  else if (fixable)
    pointers.lines.emplace_back("See the edits",
                                if_it_fits(fmt::format("swarmplan report {} --diff, or make them with --fix", input),
                                           "add --diff to this command, or make them with --fix"));
  if (has_findings)
    pointers.lines.emplace_back("The findings", if_it_fits("swarmplan lint " + input_words(report.facts, true),
                                                           "swarmplan lint, with the same input"));
  pointers.lines.emplace_back(
      rest, if_it_fits(fmt::format("swarmplan report {} --details", input), "add --details to this command"));
  return {"", {std::move(pointers)}, Purpose::pointers};
}

std::vector<Section> short_sections(const Report& report, const ReportContext& context) {
  const rules::Facts& facts = report.facts;
  const bool asks = !facts.unless_shared.paths.empty(), by_stack = has_stack_rows(facts);
  std::vector<Section> sections{by_stack ? Section() : unread_section(facts, Length::screen),
                                by_stack && !asks ? stacks_headline(context) : verdict_section(context)};
  if (facts.dump) {
    sections.insert(sections.begin(), repair_section(report));
    sections.push_back(remarks_section(*facts.dump));
  }
  sections.push_back(figures_on_screen(facts));
  const bool repair_first = facts.dump && !repair_section(report).blocks.empty();
  const ChosenSteps steps = repair_first ? ChosenSteps() : choose_steps(context, report.findings);
  sections.push_back(stacks_section(context));
  if (!asks && !by_stack) sections.push_back(losses_section(context, steps.has_heartbeat));
  sections.push_back(steps_on_screen(steps.shown));
  sections.push_back(details_pointer(report, steps.others));
  if (by_stack) add_stack_pointer(report, context, std::get<Pointers>(sections.back().blocks.front()));
  sections.push_back(limits_on_screen(report, context));
  return sections;
}

}  // namespace planner::report
