// Reports whether all tasks fit now and after the loss of any one domain of each level.
#include <fmt/format.h>

#include <algorithm>

#include "planner/analysis/capacity/capacity_words.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/output/report/story.hpp"

namespace planner::report {
namespace {

/// Lists the levels whose single losses leave enough room, and the innermost level where one does not: outer levels
/// contain it.
std::string after_losses(const capacity::Capacity& capacity) {
  std::vector<std::string> kept, open;
  const capacity::LevelCapacity* failing = nullptr;
  for (const capacity::LevelCapacity& level : capacity.levels) {
    if (level.failing > 0)
      failing = &level;
    else
      (level.unknown > 0 ? open : kept).push_back(level.level);
  }
  std::string text = kept.empty()
                         ? "All tasks fit now."
                         : fmt::format("All tasks fit now and after the loss of any one {}.", text::join(kept, " or "));
  if (failing != nullptr) {
    const std::string scope =
        failing->failing == failing->domains
            ? fmt::format("any {}", failing->level)
            : fmt::format("{} of {} {}", failing->failing, failing->domains, text::plural(failing->level));
    text += fmt::format(" Not after the loss of {}: without {} {}.", scope, text::enumerate(failing->worst->lost),
                        capacity::bottlenecks_words(*failing->worst));
  }
  if (!open.empty()) text += fmt::format(" Not decided: any one {}.", text::join(open, " or "));
  return text;
}

std::string verdict(const capacity::Capacity& capacity) {
  if (capacity.now.fits == capacity::Fits::no)
    return fmt::format("SOME TASKS DO NOT FIT: {}.", capacity::bottlenecks_words(capacity.now));
  if (capacity.now.fits == capacity::Fits::unknown)
    return "Unknown: found no placement of all tasks and no proof that there is none.";
  return after_losses(capacity);
}

}  // namespace

std::optional<Paragraph> capacity_paragraph(const rules::Facts& facts) {
  if (!facts.capacity || !facts.capacity->limited) return std::nullopt;
  const capacity::Capacity& capacity = *facts.capacity;
  std::string text = verdict(capacity);
  if (!capacity.reserves)
    text += fmt::format(" Judged by ports and max_per_node alone: {}.", capacity::unreserved_words(facts.cluster));
  if (!capacity.unsized.empty())
    text += fmt::format(" Ignores {}: some nodes do not state how much they have.", text::enumerate(capacity.unsized));
  return Paragraph{text, "Capacity.", "", 0};
}

std::vector<CapacityGoalResult> capacity_goal_results(const rules::Facts& facts) {
  std::vector<CapacityGoalResult> results;
  if (!facts.capacity) return results;
  for (const capacity::CapacityGoalJudged& judged : facts.capacity->goals) {
    const std::string goal = fmt::format("capacity {} {}", judged.level, judged.count);
    if (!judged.met)
      results.push_back({goal, false,
                         fmt::format("without {} {}", text::enumerate(judged.worst->lost),
                                     capacity::bottlenecks_words(*judged.worst))});
    else if (judged.proved && facts.capacity->judged())
      results.push_back({goal, true, ""});
  }
  return results;
}

}  // namespace planner::report
