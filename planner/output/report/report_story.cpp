// Assembles the story of a report: the order of its parts, and the last lines.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>

#include "planner/base/text/terminal_text.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/output/report/details/detail_sections.hpp"
#include "planner/output/report/outage/outage_repairs.hpp"
#include "planner/output/report/outage/outage_story.hpp"
#include "planner/output/report/report_formats.hpp"
#include "planner/output/report/short_story.hpp"
#include "planner/output/report/steps/changes_section.hpp"
#include "planner/output/report/story/input_words.hpp"
#include "planner/output/report/story/lost_data_words.hpp"
#include "planner/output/report/story/not_judged.hpp"
#include "planner/output/report/verdict/availability_section.hpp"
#include "planner/output/report/verdict/goal_headlines.hpp"
#include "planner/output/report/verdict/live_state.hpp"
#include "planner/output/report/verdict/stack_rows.hpp"
#include "planner/output/report/verdict/verdict_limits.hpp"
#include "planner/output/report/verdict/verdict_sections.hpp"
#include "planner/rules/wording/down_together.hpp"
#include "planner/rules/wording/placement_fix.hpp"

namespace planner::report {
namespace {

void append(std::vector<Section>& sections, std::vector<Section> more) {
  std::ranges::move(more, std::back_inserter(sections));
}

bool lacks_managers(const rules::Facts& facts) {
  return facts.cluster.control == model::Control::centralized && !facts.quorum && facts.cluster.has_layout();
}

std::vector<Section> no_managers_sections(const rules::Facts& facts) {
  const model::Cluster& cluster = facts.cluster;
  if (cluster.live) {
    Section section{"", {}, Purpose::verdict};
    section.blocks.emplace_back(
        Paragraph{"the input does not show which nodes are managers. Add the whole output of docker node ls. " +
                      layout_sentence(cluster.topology),
                  "THE QUORUM WAS NOT CHECKED:", "", 0});
    return {std::move(section)};
  }
  return {{"",
           {Paragraph{"nothing can be started, scaled or deployed.", "NO MANAGERS, SO NO SWARM:", "", 0}},
           Purpose::verdict},
          {"What to change", {plain(as_sentence(rules::managers_fix(facts)))}, Purpose::changes}};
}

Section figures_section(const rules::Facts& facts) {
  Section section{"", availability_blocks(facts, Length::details), Purpose::figures};
  std::ranges::move(lost_data_blocks(facts), std::back_inserter(section.blocks));
  return section;
}

/// Makes the verdict on several stacks begin as it does in the short report.
void begin_with_stacks(const ReportContext& survey, std::vector<Block>& blocks) {
  const Paragraph first = std::get<Paragraph>(stacks_headline(survey).blocks.front());
  if (blocks.empty() || std::get<Paragraph>(blocks.front()).lead != first.lead) blocks.emplace(blocks.begin(), first);
}

std::vector<Section> main_sections(const Report& report, const ReportContext& survey) {
  const rules::Facts& facts = report.facts;
  if (lacks_managers(facts)) return no_managers_sections(facts);
  std::vector<Section> sections{verdict_section(survey)};
  if (has_stack_rows(facts) && facts.unless_shared.paths.empty()) begin_with_stacks(survey, sections.front().blocks);
  if (facts.now && facts.now->up < facts.now->majority) return {sections.front(), all_up_section(facts)};
  append(sections, {stacks_section(survey), figures_section(facts), losses_section(survey), all_up_section(facts)});
  if (facts.dump && rules::down_together(*facts.dump)) return sections;  // other advice would count them as lost
  if (repair_section(report).blocks.empty()) sections.push_back(changes_section(survey, report.findings));
  return sections;
}

std::vector<Section> detail_sections(const Report& report) {
  const rules::Facts& facts = report.facts;
  std::vector<Section> sections{{"Layout", {plain(layout_sentence(facts.cluster.topology))}}};
  if (facts.quorum) sections.push_back(managers_section(outlook_of(facts.cluster, *facts.quorum)));
  sections.push_back(service_losses_section(report.services));
  if (std::optional<Paragraph> capacity = capacity_paragraph(facts)) sections.push_back({"Capacity", {*capacity}});
  sections.push_back(survival_section(facts));
  sections.push_back(
      {facts.dns || !facts.endpoints.empty() || edges_paragraph(facts) ? "Edges and DNS" : "Requests", {}});
  for (std::optional<Paragraph> part : {edges_paragraph(facts), endpoints_paragraph(facts), load_paragraph(facts)})
    if (part) sections.back().blocks.emplace_back(std::move(*part));
  if (facts.cluster.control == model::Control::decentralized) append(sections, decentralized_sections(facts.cluster));
  if (facts.quorum && !facts.now) append(sections, runbook_sections(outlook_of(facts.cluster, *facts.quorum)));
  return sections;
}

Section pointers_section(const Report& report, bool details) {
  const rules::Facts& facts = report.facts;
  const std::string input = input_words(facts);
  Pointers pointers;
  if (const std::string counts = count_findings(report.findings); !report.findings.empty())
    pointers.lines.emplace_back(counts.empty() ? "Info" : counts, "swarmplan lint " + input_words(facts, true));
  if (!details && facts.cluster.has_layout())
    pointers.lines.emplace_back("Full report", fmt::format("swarmplan report {} --details", input));
  if (!facts.cluster.has_layout()) pointers.lines.emplace_back("Your nodes", "swarmplan report nodes.txt " + input);
  if (!facts.cluster.has_layout()) return {"", {std::move(pointers)}, Purpose::pointers};
  pointers.lines.emplace_back("In an outage", facts.cluster.live ? "swarmplan explain quorum-lost"
                                              : facts.quorum
                                                  ? "swarmplan explain quorum-lost, or RUNBOOK.md of the plan"
                                                  : "RUNBOOK.md of the plan");
  return {"", {std::move(pointers)}, Purpose::pointers};
}

/// Its headline and its steps take the place of the verdict and of the changes, which follow as ordinary sections.
void put_outage_first(const Outage& outage, std::vector<Section>& sections) {
  for (Section& section : sections)
    if (section.purpose == Purpose::verdict || section.purpose == Purpose::changes) section.purpose = Purpose::other;
  sections.insert(sections.begin(), outage.sections.begin(), outage.sections.end() - 1);
}

std::vector<Section> long_sections(const Report& report, const ReportContext& survey,
                                   const std::optional<Outage>& outage) {
  const rules::Facts& facts = report.facts;
  const bool details = survey.length == Length::details;
  std::vector<Section> sections = main_sections(report, survey);
  sections.push_back(other_goals_section(survey));
  if (details && facts.cluster.has_layout()) append(sections, detail_sections(report));
  sections.push_back(appwrite_limits_section(facts));
  sections.push_back(assumed_section(facts.cluster, facts.application, facts.quorum ? &facts.stack : nullptr));
  if (outage) {
    put_outage_first(*outage, sections);
  } else if (facts.dump) {
    sections.insert(sections.begin() + 1, remarks_section(*facts.dump));
    sections.insert(sections.begin(), repair_section(report));
  }
  if (facts.dump) {
    sections.push_back(places_section(facts));
    sections.push_back(not_shown_section(*facts.dump));
  }
  const auto verdict = std::ranges::find(sections, Purpose::verdict, &Section::purpose);
  sections.insert(has_stack_rows(facts) && verdict != sections.end() ? verdict + 1 : sections.begin(),
                  unread_section(facts, survey.length));
  sections.push_back(not_checked_section(report));
  sections.push_back(missing_rates_section(facts, details));
  sections.push_back(pointers_section(report, details));
  return sections;
}

std::vector<Section> screen_sections(const Report& report, const ReportContext& survey,
                                     const std::optional<Outage>& outage) {
  if (outage) {
    std::vector<Section> sections = outage->sections;
    sections.insert(sections.begin(), unread_section(report.facts, Length::screen));
    sections.back().purpose = Purpose::limits;
    return sections;
  }
  if (!lacks_managers(report.facts)) return short_sections(report, survey);
  std::vector<Section> sections = no_managers_sections(report.facts);
  sections.push_back(details_pointer(report));
  return sections;
}

/// "may stop with one node; 1 of 2 goals missed"
std::string verdict_and_goals(const ReportContext& survey) {
  const rules::Facts& facts = survey.facts;
  if (lacks_managers(facts)) return facts.cluster.live ? "the quorum was not checked" : "there are no managers";
  return result_with_goals(survey, verdict_in_a_clause(survey));
}

/// Adds "; 2 errors, 2 warnings" to the result, which is one line of a page, whatever the terminal. If that does not
/// fit, a screen has the numbers at the end of what was not checked.
void add_counts(const Report& report, bool is_short, Story& story) {
  const auto append = [&](const std::string& counts) {
    const bool fits = text::width_of(story.result + "; " + counts) <= kRoomOfResult;
    if (fits && !counts.empty()) story.result += "; " + counts;
    return fits;
  };
  const std::string all = count_findings(report.findings, text::Severity::warning);
  if (all.empty() || append(all)) return;
  const std::string errors = count_findings(report.findings, text::Severity::error);
  append(errors);
  Paragraph* last = is_short ? std::get_if<Paragraph>(&story.sections.back().blocks.back()) : nullptr;
  if (last != nullptr) last->text += fmt::format(" Findings: {}.", all);
}

}  // namespace

Story report_story(const Report& report, Length length) {
  const rules::Facts& facts = report.facts;
  const ReportContext survey(facts, length);
  const std::optional<Outage> outage = outage_of(report);
  std::vector<Section> sections =
      survey.is_short() ? screen_sections(report, survey, outage) : long_sections(report, survey, outage);
  std::erase_if(sections, [](const Section& section) { return section.blocks.empty(); });
  Story story{facts.cluster.name, "",   files_words(facts.cluster, facts.file), std::move(sections),
              report.columns,     false};
  if (facts.cluster.has_given_stacks() && has_stack_rows(facts) && (facts.dump || !facts.cluster.has_layout()))
    story.name = text::counted(static_cast<int>(facts.stacks.size()), "stack");
  if (!facts.cluster.only_stack.empty()) story.name = facts.cluster.only_stack;
  story.result = outage ? outage->result : verdict_and_goals(survey);
  add_counts(report, survey.is_short(), story);
  return story;
}

Terminal emit_report_text(const Report& report) {
  return terminal_lines(story_text(report_story(report, Length::screen)));
}

Terminal emit_details_text(const Report& report) {
  return terminal_lines(story_text(report_story(report, Length::details)));
}

Markdown emit_report_markdown(const Report& report) { return story_markdown(report_story(report, Length::screen)); }

Markdown emit_details_markdown(const Report& report) { return story_markdown(report_story(report, Length::details)); }

}  // namespace planner::report
