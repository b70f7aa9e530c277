// The part of a rehearsal's report on distance: how long the Swarm took for changes, and what poor links did.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/text/wording.hpp"
#include "planner/commands/drills/rehearsal_report.hpp"
#include "planner/commands/drills/zone_distances.hpp"

namespace planner::drills {
namespace {

std::string ms_text(double ms) { return fmt::format("{:.0f} ms", ms); }

std::string median(std::vector<double> ms) {
  if (ms.empty()) return "refused";
  std::ranges::sort(ms);
  return ms_text(ms[ms.size() / 2]);
}

std::vector<std::string> row_of(const RehearsalPlan& plan, EngineIndex leader, const ChangesSeen& changes) {
  const RehearsedEngine& engine = plan.engines[changes.asked];
  const std::optional<double> least = quickest_change_ms(plan, leader, changes.asked);
  return {engine.name + (changes.leads ? " (leader)" : ""), engine.zone, least ? ms_text(*least) : "-",
          median(changes.alone_ms), median(changes.in_a_row_ms)};
}

std::string frames_sentence(const SwitchSeen& frames) {
  std::string text =
      fmt::format("{} packets passed between zones, up to {} a second, 99 of 100 at most {:.1f} ms late.",
                  frames.frames, frames.peak, frames.late_ms);
  if (frames.lost > 0) text += fmt::format(" {} were lost.", frames.lost);
  if (!kept_up(frames))
    text += " This machine was too busy: the times prove nothing. Repeat the rehearsal when nothing else runs.";
  return text;
}

std::string sources_sentence(const ZoneDistances& distances) {
  std::vector<std::string> parts;
  for (const std::string& source : distances.sources)
    parts.emplace_back(source == "latency" ? "from [latency]"
                       : source == "links" ? "added up along the links"
                                           : "estimated from coordinates");
  return parts.empty() ? "The spec gives these zones no distance."
                       : fmt::format("Round trips are {}.", text::join(parts, ", or "));
}

std::string link_sentence(const RehearsalPlan& plan, const DrillSeen& seen) {
  std::vector<std::string> down;
  for (const EngineIndex engine : seen.called_down) down.push_back(plan.engines[engine].name);
  const auto done = static_cast<int>(seen.link.changes_ms.size());
  return fmt::format(
      "{} of {} committed{}; {}; Down at some time: {}; {} restarted.", done,
      text::counted(done + seen.link.refused, "change"), done == 0 ? "" : ", median " + median(seen.link.changes_ms),
      seen.link.new_leaders == 0 ? "no other leader" : text::counted(seen.link.new_leaders, "new leader"),
      down.empty() ? "none" : text::enumerate(down), text::counted(seen.link.tasks_restarted, "task"));
}

}  // namespace

report::Section poor_links_section(const RehearsalPlan& plan, const RehearsalSeen& seen) {
  report::Section section{"Links", {}};
  for (std::size_t i = 0; i < seen.drills.size() && i < plan.drills.size(); ++i) {
    const Drill& drill = plan.drills[i];
    const DrillSeen& own = seen.drills[i];
    if (drill.link) section.blocks.emplace_back(report::Paragraph{link_sentence(plan, own), drill.title + ":", "", 0});
    if (drill.by_leader.size() > 1 && own.leader)
      section.blocks.emplace_back(report::Paragraph{
          fmt::format("who is Down depends on the leader, which was {}.", plan.engines[*own.leader].name),
          drill.title + ":", "", 0});
  }
  if (seen.frames && !plan.distances) section.blocks.emplace_back(report::plain(frames_sentence(*seen.frames)));
  return section;
}

report::Section distance_section(const RehearsalPlan& plan, const RehearsalSeen& seen) {
  report::Section section{"How long a change takes", {}};
  const auto leader = std::ranges::find(seen.changes, true, &ChangesSeen::leads);
  if (leader == seen.changes.end()) return {};
  report::Table table{{"asked", "zone", "round trips", "one change", "each in a row"}, {}, {}};
  for (const ChangesSeen& changes : seen.changes) table.rows.push_back(row_of(plan, leader->asked, changes));
  section.blocks.emplace_back(std::move(table));
  section.blocks.emplace_back(
      report::plain("In a row a change waits until the other managers have answered the messages before it."));
  section.blocks.emplace_back(report::plain(sources_sentence(*plan.distances)));
  if (!plan.distances->ways.empty())
    section.blocks.emplace_back(
        report::plain("Packets have the loss, jitter and bandwidth of the links along their way."));
  if (seen.frames) section.blocks.emplace_back(report::plain(frames_sentence(*seen.frames)));
  return section;
}

}  // namespace planner::drills
