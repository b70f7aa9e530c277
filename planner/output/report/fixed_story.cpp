#include "planner/output/report/fixed_story.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/analysis/distribution/advice_words.hpp"
#include "planner/analysis/distribution/manager_advice.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/output/report/report_formats.hpp"
#include "planner/output/report/steps/advice_steps.hpp"
#include "planner/output/report/steps/before_deploy.hpp"
#include "planner/output/report/steps/changes_section.hpp"
#include "planner/output/report/story/input_words.hpp"
#include "planner/output/report/verdict/verdict_sections.hpp"
#include "planner/rules/run_rules.hpp"
#include "planner/rules/wording/placement_fix.hpp"

namespace planner::report {
namespace {

constexpr int kWidestFileName = 32, kLinesOfScreen = 24;

bool is_asked(const DeclinedFix& declined_fix) {
  return declined_fix.question && !declined_fix.question->words.before.empty();
}

Section changed_files_section(const FixRecord& record, bool written) {
  Section section;
  if (record.files.empty())
    section.blocks.emplace_back(
        plain(std::ranges::any_of(record.declined, is_asked)
                  ? "No file was changed, because the edits need your answers."
                  : "No file was changed, because the advice has no edit that swarmplan can make."));
  else if (!written)
    section.blocks.emplace_back(plain("No file was changed. This is what the patch does:"));

  int width = 0;
  for (const auto& [name, phrases] : record.files)
    if (text::width_of(name) <= kWidestFileName) width = std::max(width, text::width_of(name));
  for (const auto& [name, phrases] : record.files) {
    const std::string done = fmt::to_string(fmt::join(file_edits::joined_phrases(phrases), "; "));
    const std::string shown = text::visible_text(name);
    if (text::width_of(name) > kWidestFileName)
      section.blocks.emplace_back(plain(name + ": " + done));
    else
      section.blocks.emplace_back(Paragraph{done, "", fmt::format("{:{}}", shown, width + 1), 0});
  }
  return section;
}

file_edits::Phrase declined_phrase(const DeclinedFix& declined_fix) {
  const std::string why = fmt::format(", because {}.", declined_fix.why);
  switch (declined_fix.kind) {
    case file_edits::AutoFix::Kind::recipe: return {"The recipe did not replace ", declined_fix.part, why};
    case file_edits::AutoFix::Kind::shared_storage:
      return {"The data of ", declined_fix.part, " did not move to shared storage" + why};
    case file_edits::AutoFix::Kind::pin:
      return {"", declined_fix.part, " was not pinned" + why, " were not pinned" + why};
    case file_edits::AutoFix::Kind::restart:
      return {"The restart policy of ", declined_fix.part, " was not changed" + why};
    case file_edits::AutoFix::Kind::settings: break;
  }
  return {"The settings of ", declined_fix.part, " were not changed" + why};
}

/// Says why a service may still start empty, unless a question or a declined pin does.
void add_unpinned(const rules::Facts& facts, const FixRecord& record, std::vector<file_edits::Phrase>& phrases) {
  std::set<std::string_view> told;
  for (const DeclinedFix& each : record.declined)
    if (each.kind == file_edits::AutoFix::Kind::pin) told.insert(each.part);
  for (const application::Part& part : facts.application.parts) {
    if (part.is_member() || !part.service.restarts_empty || told.contains(part.id)) continue;
    const advice::Fix* fix = rules::fix_of(facts, part);
    if (!part.required)
      phrases.push_back({"The application does not need ", part.id, ", which may start empty on another node."});
    else if (part.service.data.unmounted)
      phrases.push_back({"No volume keeps the data of ", part.id, ". Only you can add one without losing that data."});
    else if (part.members.total == 1 && !part.service.pinned && (fix == nullptr || !fix->pins))
      phrases.push_back({"No pin was found for ", part.id, " that suits all services with the same data."});
    else if (part.members.total > 1 && record.shared_root.empty())
      phrases.push_back({"The replicas of ", part.id,
                         " have other data on each node. If all nodes share a folder, add --shared FOLDER."});
  }
}

Section left_alone_section(const Report& report, const FixRecord& record) {
  const rules::Facts& facts = report.facts;
  Section section{"Left alone", {}};
  std::set<std::string> stops;
  for (const text::Finding& finding : report.findings)
    if (rules::stops_its_stack(finding)) stops.insert(finding.rule);
  if (!stops.empty())
    section.blocks.emplace_back(
        Paragraph{fmt::format("No stack is written or deployed until you fix {}. `swarmplan lint` says how.",
                              text::enumerate({stops.begin(), stops.end()})),
                  "", "-", 0});
  std::vector<file_edits::Phrase> without_lines;
  for (const DeclinedFix& declined_fix : record.declined)
    if (declined_fix.lines.empty() && !declined_fix.question) without_lines.push_back(declined_phrase(declined_fix));
  add_unpinned(facts, record, without_lines);
  for (const std::string& answer : record.idle_answers)
    without_lines.push_back({"The advice has no edit for --allow ", answer, "."});
  for (std::string& sentence : file_edits::joined_phrases(without_lines))
    section.blocks.emplace_back(Paragraph{std::move(sentence), "", "-", 0});
  const auto is_recipe = [](const DeclinedFix& each) {
    return each.kind == file_edits::AutoFix::Kind::recipe && !each.question;
  };
  if (std::ranges::any_of(record.declined, is_recipe))
    section.blocks.emplace_back(
        Paragraph{"`swarmplan init --recipe NAME --replace SERVICE` writes a recipe anyway.", "", "-", 0});
  std::set<std::string_view> told;  // The fixes of a part are alternatives, so only the first is printed.
  for (const DeclinedFix& declined_fix : record.declined) {
    if (declined_fix.lines.empty() || !told.insert(declined_fix.part).second) continue;
    section.blocks.emplace_back(
        Paragraph{file_edits::joined_phrases({declined_phrase(declined_fix)}).front(), "", "-", 0});
    add_lines(declined_fix.lines, 1, section);
  }
  return section;
}

/// Names the command that follows the advice on the managers. Returns an empty string if there is no such advice.
std::string managers_left(const rules::Facts& facts) {
  const std::optional<distribution::Advice>& advice = facts.advice.managers;
  if (!advice || (advice->best.bucket_changes == 0 && !advice->with_new_site)) return "";
  const std::string left = "The managers were not changed, because that changes your machines.";
  if (facts.dump || facts.cluster.has_given_stacks())
    return fmt::format("{} `swarmplan suggest {}` shows the advised layout.", left, input_words(facts));
  const bool needs_site = advice->with_new_site && !distribution::has_no_places(facts.cluster.topology);
  return fmt::format("{} To write the advised layout, run `swarmplan suggest {} --write{}`.", left, input_words(facts),
                     needs_site ? " --new-site REGION.ZONE" : "");
}

/// Counts the steps of the report that remain, and that this output names nowhere else.
std::string steps_left(const Report& report, const ReportContext& context, const FixRecord& record) {
  const std::string of_managers = report.facts.quorum ? rules::advice_on_managers(report.facts).action : "";
  const auto is_declined = [&](const std::string& name) {
    return std::ranges::count(record.declined, name, &DeclinedFix::part) > 0;
  };
  const auto is_left = [&](const AdviceStep& step) {
    const std::string& action = step.advice.action;
    const bool is_of_managers = !managers_left(report.facts).empty() && action.starts_with(of_managers);
    const bool labels_nodes = step.before_deploy && !step.after.empty();
    return !action.empty() && !is_of_managers && !labels_nodes && std::ranges::none_of(step.names, is_declined);
  };
  const auto count = std::ranges::count_if(advice_steps(context, report.findings), is_left);
  if (count == 0) return "";
  return fmt::format("The report still advises {}: `swarmplan report {} --details`.",
                     text::counted(static_cast<int>(count), "other change"), input_words(report.facts));
}

Section questions_section(const FixRecord& record) {
  std::map<std::string, std::pair<std::vector<file_edits::Phrase>, std::string>> by_words;
  for (const DeclinedFix& declined_fix : record.declined) {
    if (!is_asked(declined_fix)) continue;
    const file_edits::Question& question = *declined_fix.question;
    auto& [phrases, options] = by_words[question.words.before + question.words.after];
    phrases.push_back(question.words);
    options += " --allow " + text::shell_word(question.answer);
  }
  Section section{"Questions", {}};
  for (const auto& [words, asked] : by_words)
    section.blocks.emplace_back(Paragraph{file_edits::joined_phrases(asked.first).front() + asked.second, "", "-", 0});
  return section;
}

Section next_commands_section(const Report& report, const ReportContext& context) {
  const std::string input = input_words(report.facts);
  Pointers pointers;
  pointers.lines.emplace_back("The report", "swarmplan report " + input);
  if (context.verdict.weakest == nullptr && report.facts.cluster.has_layout() && !report.facts.cluster.live)
    pointers.lines.emplace_back("See it happen", "sudo swarmplan rehearse " + input);
  return {"", {std::move(pointers)}, Purpose::pointers};
}

}  // namespace

Story fixed_story(const Report& report, const FixRecord& record, bool written) {
  Story story = report_story(report, Length::screen);
  const ReportContext context(report.facts, Length::screen);
  const bool needs_more = record.files.empty() && std::ranges::none_of(record.declined, is_asked);
  const auto repeats = [&](const Section& section) {
    return section.purpose == Purpose::losses || section.purpose == Purpose::pointers ||
           section.purpose == Purpose::limits || (section.purpose == Purpose::changes && !needs_more);
  };
  std::erase_if(story.sections, repeats);

  std::vector<Section> first{changed_files_section(record, written)};
  if (!record.files.empty() || !record.labels.empty()) first.push_back(before_deploy_section(report.facts, record));
  for (const std::string& sentence : record.shared_files) first.push_back({"", {plain(sentence)}});
  if (Section asked = questions_section(record); !asked.blocks.empty()) first.push_back(std::move(asked));
  Section left = left_alone_section(report, record);
  for (const std::string& sentence :
       {managers_left(report.facts), needs_more ? "" : steps_left(report, context, record)})
    if (!sentence.empty()) left.blocks.emplace_back(Paragraph{sentence, "", "-", 0});
  if (!left.blocks.empty()) first.push_back(std::move(left));
  story.sections.insert(story.sections.begin(), first.begin(), first.end());
  story.name.clear();
  story.file.clear();
  if (!written) return story;
  story.sections.push_back(next_commands_section(report, context));
  if (!record.files.empty() && std::ranges::count(story_text(story), '\n') > kLinesOfScreen) story.sections.pop_back();
  return story;
}

}  // namespace planner::report
