// The report of a rehearsal: verdict, one row per drill, the predicted and observed tasks in each zone, recovery,
// differences, the engines' messages, limits.
#include <fmt/format.h>

#include <algorithm>
#include <sstream>

#include "planner/base/text/wording.hpp"
#include "planner/commands/drills/drill_verdict.hpp"
#include "planner/commands/drills/rehearsal_report.hpp"

namespace planner::drills {
namespace {

struct Moment {
  const char* word;
  std::vector<TaskSpan> ServicePrediction::*predicted;
  std::vector<int> ServiceSeen::*seen;
};

constexpr Moment kMoments[] = {{"before", &ServicePrediction::before, &ServiceSeen::before},
                               {"after", &ServicePrediction::after, &ServiceSeen::after},
                               {"returned", &ServicePrediction::returned, &ServiceSeen::returned},
                               {"updated", &ServicePrediction::mended, &ServiceSeen::mended}};

std::string seconds(const std::optional<double>& time) { return time ? fmt::format("{:.0f} s", *time) : "-"; }

std::string word(bool kept) { return kept ? "kept" : "LOST"; }

std::string predicted(const Drill& drill) {
  if (drill.link && drill.link->effect == LinkEffect::unknown) return "may be lost";
  if (drill.kept && (!drill.by_leader.empty() || !predicts_down(drill))) return "kept";
  return fmt::format("{}, {} of {}", word(drill.kept), drill.left, drill.managers);
}

std::string of_side(const Drill& drill, const SideSeen& seen, const DrillSide& side) {
  if (!seen.kept) return side.managers.empty() ? "LOST, nobody to ask" : "LOST, no leader";
  return fmt::format("kept, {} of {}", seen.reachable, drill.managers);
}

std::string observed(const Drill& drill, const DrillSeen& seen) {
  if (drill.sides.empty()) return "LOST, nobody left";
  if (seen.sides.size() != drill.sides.size()) return "not seen";
  if (drill.link && !seen.sides.front().kept) return "LOST, no change";
  for (std::size_t i = 0; i < seen.sides.size(); ++i)
    if (seen.sides[i].kept) return of_side(drill, seen.sides[i], drill.sides[i]);
  return of_side(drill, seen.sides.front(), drill.sides.front());
}

std::string nodes_down(const RehearsalPlan& plan, const Drill& drill, const DrillSeen& seen) {
  if (!drill.kept) return "-";
  if (!predicts_down(drill)) return fmt::format("? / {}", seen.called_down.size());
  return fmt::format("{} / {}", predicted_down(plan, drill, seen.leader).size(), seen.called_down.size());
}

report::Table table_of(const RehearsalPlan& plan, const RehearsalSeen& seen) {
  report::Table table{{"drill", "predicted", "seen", "Down", "noticed", "well again"}, {}, {}};
  for (std::size_t i = 0; i < seen.drills.size() && i < plan.drills.size(); ++i) {
    const Drill& drill = plan.drills[i];
    const DrillSeen& own = seen.drills[i];
    table.rows.push_back({drill.title, predicted(drill), observed(drill, own), nodes_down(plan, drill, own),
                          seconds(own.noticed), seconds(own.recovered)});
    for (std::size_t side = 0; drill.sides.size() > 1 && side < own.sides.size(); ++side)
      table.rows.push_back(
          {fmt::format("- side of {}", text::counted(static_cast<int>(drill.sides[side].managers.size()), "manager")),
           word(drill.sides[side].kept), of_side(drill, own.sides[side], drill.sides[side]), "", "", ""});
  }
  return table;
}

std::string promotion(const Drill& drill, const DrillSeen& seen) {
  if (drill.promoted.empty()) return "";
  const auto promoted = static_cast<int>(drill.promoted.size());
  return fmt::format(", {} with {} promoted after {}", drill.left + promoted, text::counted(promoted, "worker"),
                     seconds(seen.odd_again));
}

std::string joins(int joined_anew) {
  if (joined_anew == 0) return "";
  return fmt::format(" {} had to leave and join again.", text::counted(joined_anew, "engine"));
}

std::string restarts(int restarted) {
  if (restarted == 0) return "";
  return fmt::format(" Docker was restarted on {}.", text::counted(restarted, "engine"));
}

std::string taken_over(const Drill& drill, const DrillSeen& seen) {
  return fmt::format(
      "one survivor took over with --force-new-cluster; {} of {} managers were back after {:.0f} s{}, and with new "
      "machines for the dead ones the Swarm had recovered after {}.{}{}",
      drill.left, drill.managers, *seen.rejoined, promotion(drill, seen), seconds(seen.recovered),
      joins(seen.joined_anew), restarts(seen.restarted));
}

std::string replaced(const Drill& drill, const DrillSeen& seen) {
  return fmt::format(
      "the dead managers were removed after {:.0f} s; {} of {} managers were left{}, and with new machines for the "
      "dead "
      "ones the Swarm had recovered after {}.{}{}",
      *seen.rejoined, drill.left, drill.managers, promotion(drill, seen), seconds(seen.recovered),
      joins(seen.joined_anew), restarts(seen.restarted));
}

/// No manager of an autolocked Swarm can take over.
std::string begun_anew(const DrillSeen& seen) {
  return fmt::format(
      "all nodes left the autolocked Swarm; with new machines for the dead ones bootstrap.sh had made a new one after "
      "{:.0f} s, and its services ran after {}.",
      *seen.rejoined, seconds(seen.recovered));
}

report::Paragraph unlocked(const Drill& drill, const DrillSeen& seen) {
  const std::string lacking =
      seen.without_networks == 0
          ? "all of them had their overlay networks"
          : fmt::format("{} lacked the overlay networks until docker restarted without a lock", seen.without_networks);
  return {fmt::format("{} asked for the unlock key; {}.", text::counted(seen.unlocked, "manager"), lacking),
          drill.title + ":", "", 0};
}

/// Reports how the steps of the runbook worked.
report::Section recovery_section(const RehearsalPlan& plan, const RehearsalSeen& seen) {
  report::Section section;
  for (std::size_t i = 0; i < seen.drills.size() && i < plan.drills.size(); ++i)
    if (seen.drills[i].started > 0)
      section.blocks.emplace_back(report::Paragraph{
          fmt::format("with {} started again, {}.", text::counted(seen.drills[i].started, "manager"),
                      seen.drills[i].led_again
                          ? fmt::format("the quorum was back after {:.0f} s", *seen.drills[i].led_again)
                          : std::string("the quorum did not come back")),
          plan.drills[i].title + ":", "", 0});
  for (std::size_t i = 0; i < seen.drills.size() && i < plan.drills.size(); ++i)
    if (seen.drills[i].unlocked > 0) section.blocks.emplace_back(unlocked(plan.drills[i], seen.drills[i]));
  for (std::size_t i = 0; i < seen.drills.size() && i < plan.drills.size(); ++i)
    if (plan.drills[i].for_good && seen.drills[i].rejoined)
      section.blocks.emplace_back(report::Paragraph{plan.drills[i].kept ? replaced(plan.drills[i], seen.drills[i])
                                                    : plan.autolock     ? begun_anew(seen.drills[i])
                                                                        : taken_over(plan.drills[i], seen.drills[i]),
                                                    plan.drills[i].title + ":", "", 0});
  if (!section.blocks.empty()) section.title = "Recovery";
  return section;
}

/// Quotes once what the engine answers without a quorum, so that operators recognize it.
report::Section engine_answer_section(const RehearsalSeen& seen) {
  for (const DrillSeen& drill : seen.drills)
    for (const SideSeen& side : drill.sides)
      if (!side.kept && !side.words.empty())
        return {"", {report::plain(fmt::format("Without a quorum `docker node ls` says: {}", side.words))}};
  return {};
}

}  // namespace

report::Section differences_section(const RehearsalPlan& plan, const RehearsalSeen& seen) {
  report::Section section{"Not as predicted", {}};
  for (std::size_t i = 0; i < seen.drills.size() && i < plan.drills.size(); ++i)
    for (const std::string& line : differences(plan, plan.drills[i], seen.drills[i]))
      section.blocks.emplace_back(report::Paragraph{line + ".", plan.drills[i].title + ":", "", 0});
  for (std::size_t i = seen.drills.size(); i < plan.drills.size(); ++i)
    section.blocks.emplace_back(report::Paragraph{"was not tried.", plan.drills[i].title + ":", "", 0});
  std::istringstream lines(seen.trouble);
  for (std::string line; std::getline(lines, line);)
    if (!line.empty()) section.blocks.emplace_back(report::plain(line));
  return section;
}

report::Section disturbances_section(const RehearsalPlan& plan, const RehearsalSeen& seen) {
  report::Section section{"Healthy nodes that were marked Down", {}};
  for (std::size_t i = 0; i < seen.drills.size() && i < plan.drills.size(); ++i)
    if (const std::string sentence = disturbance_sentence(plan, plan.drills[i], seen.drills[i]); !sentence.empty())
      section.blocks.emplace_back(report::Paragraph{sentence, plan.drills[i].title + ":", "", 0});
  return section;
}

report::Section rehearsed_services_section(const RehearsalPlan& plan, const RehearsalSeen& seen) {
  report::Table table{{"drill", "service", "when", "predicted", "seen"}, {}, {}};
  for (std::size_t i = 0; i < seen.drills.size() && i < plan.drills.size(); ++i)
    for (std::size_t service = 0; service < seen.drills[i].services.size(); ++service)
      for (const Moment& moment : kMoments) {
        if ((seen.drills[i].services[service].*moment.seen).empty()) continue;
        const bool first = service == 0 && moment.word == kMoments[0].word;
        const bool predicted =
            !plan.drills[i].services.empty() && !(plan.drills[i].services[service].*moment.predicted).empty();
        table.rows.push_back({first ? plan.drills[i].title : "", plan.services[service].name, moment.word,
                              predicted ? spans_text(plan.drills[i].services[service].*moment.predicted) : "-",
                              counts_text(seen.drills[i].services[service].*moment.seen)});
      }
  if (table.rows.empty()) return {};
  report::Section section{"Tasks in each zone", {}};
  section.blocks.emplace_back(std::move(table));
  section.blocks.emplace_back(report::Names{"zones", plan.zones, 0});
  return section;
}

std::string engines_sentence(const RehearsalPlan& plan, const RehearsalSeen& seen) {
  return fmt::format("{} of Docker {} booted in {:.0f} s; bootstrap.sh made them one Swarm in {:.0f} s.",
                     text::counted(static_cast<int>(plan.engines.size()), "engine"), seen.engine, seen.booted,
                     seen.formed);
}

report::Story rehearsal_story(const RehearsalPlan& plan, const RehearsalSeen& seen) {
  const std::size_t wrong = count_differing(plan, seen);
  const auto drills = static_cast<int>(plan.drills.size());
  report::Story story{plan.name, "rehearsed", plan.file, {}};
  report::Section verdict;
  verdict.blocks.emplace_back(
      wrong == 0 && seen.trouble.empty()
          ? report::Paragraph{"", fmt::format("ALL AS PREDICTED: {}.", text::counted(drills, "drill")), "", 0}
          : report::Paragraph{"", fmt::format("NOT AS PREDICTED: {} of {}.", wrong, text::counted(drills, "drill")), "",
                              0});
  verdict.blocks.emplace_back(report::plain(engines_sentence(plan, seen)));
  report::Section table;
  if (!seen.drills.empty()) table.blocks.emplace_back(table_of(plan, seen));
  const bool lossy = std::ranges::count(plan.drills, DrillKind::lossy, &Drill::kind) > 0;
  report::Section notes;
  for (const std::string& note : plan.notes) notes.blocks.emplace_back(report::plain(note));
  notes.blocks.emplace_back(
      report::plain(fmt::format("Not shown: {}{}load, clouds. Down: nodes predicted / shown as Down by docker node ls.",
                                plan.distances ? "" : "latency, ", lossy ? "" : "packet loss, ")));
  story.sections = {std::move(verdict),
                    std::move(table),
                    disturbances_section(plan, seen),
                    distance_section(plan, seen),
                    poor_links_section(plan, seen),
                    rehearsed_services_section(plan, seen),
                    recovery_section(plan, seen),
                    differences_section(plan, seen),
                    engine_answer_section(seen),
                    std::move(notes)};
  std::erase_if(story.sections, [](const report::Section& section) { return section.blocks.empty(); });
  return story;
}

}  // namespace planner::drills
