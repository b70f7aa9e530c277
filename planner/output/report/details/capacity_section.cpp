// Reports whether all tasks fit now and after the loss of any one domain of each level.
#include <fmt/format.h>

#include <algorithm>

#include "planner/analysis/capacity/capacity_words.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/output/report/details/detail_sections.hpp"
#include "planner/output/report/verdict/verdict_sections.hpp"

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
            ? fmt::format("any one {}", failing->level)
            : fmt::format("one {}, in {} of {} cases", failing->level, failing->failing, failing->domains);
    text += fmt::format(" They do not fit after the loss of {}. Without {}, {}.", scope,
                        text::enumerate(text::domain_names(failing->worst->lost)),
                        capacity::bottlenecks_words(*failing->worst));
  }
  if (!open.empty())
    text += fmt::format(" It is unknown whether they fit after the loss of any one {}.", text::join(open, " or "));
  return text;
}

std::string verdict(const capacity::Capacity& capacity) {
  if (capacity.now.fits == capacity::Fits::no)
    return fmt::format("SOME TASKS DO NOT FIT: {}.", capacity::bottlenecks_words(capacity.now));
  if (capacity.now.fits == capacity::Fits::unknown)
    return "It is unknown whether all tasks fit: the search found no placement, and no proof that there is none.";
  return after_losses(capacity);
}

}  // namespace

std::optional<Paragraph> capacity_paragraph(const rules::Facts& facts) {
  if (!facts.capacity || !facts.capacity->limited) return std::nullopt;
  const capacity::Capacity& capacity = *facts.capacity;
  std::string text = verdict(capacity);
  if (!capacity.reserves)
    text += fmt::format(" This counts only ports and replicas per node, not CPUs or memory: {}.",
                        capacity::unreserved_words(facts.cluster));
  if (std::ranges::any_of(facts.application.parts, [](const application::Part& part) {
        return part.basis.coverage == application::Coverage::idle;
      }))
    text += " Services that cannot run are not counted.";
  if (!capacity.unsized.empty())
    text +=
        fmt::format(" This ignores {}: some nodes do not state how much they have.", text::enumerate(capacity.unsized));
  return plain(text);
}

}  // namespace planner::report
