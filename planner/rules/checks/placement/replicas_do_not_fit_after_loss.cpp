// Tasks that do not fit after the loss of a zone, if the spec has no goal for it. Without several zones, of a node.
#include <fmt/format.h>

#include <algorithm>

#include "planner/analysis/capacity/capacity_words.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/quorum_members.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::replicas_do_not_fit_after_loss {
namespace {

text::Finding finding_of(const capacity::LevelCapacity& zones, const capacity::Bottleneck& bottleneck,
                         const JudgedStack& judged) {
  const std::string others = zones.crowded > 2 ? fmt::format(" (or of any one of {} other {}s)", zones.crowded - 1, zones.level)
                             : zones.crowded > 1 ? fmt::format(" (or of one other {})", zones.level)
                                                 : "";
  std::string help = capacity::capacity_cure(judged.layout, *zones.most_crowded);
  const std::optional<capacity::MoreNodes>& more = zones.most_crowded->cure;
  if (zones.crowded > 1 && zones.level == "zone" && more && more->for_any_loss.empty())
    help += ". Then plan again, and repeat this for each zone whose loss still leaves too little room";
  const std::string lost =
      judged.layout.has_layout() ? text::domain_name(zones.most_crowded->lost.front()) + others : "one of their nodes";
  const std::string& name = bottleneck.services.front();
  return {.severity = text::Severity::warning,
          .message = fmt::format("after the loss of {}, {}", lost, capacity::bottleneck_words(bottleneck)),
          .where = where_of(judged.stack, name),
          .place = name,
          .help = std::move(help),
          .services = bottleneck.services};
}

std::vector<text::Finding> check(const JudgedStack& judged) {
  const std::vector<model::CapacityGoal>& stated = judged.layout.goals.capacity;
  const std::vector<capacity::LevelCapacity>& levels = judged.capacity.levels;
  const std::string_view level = model::count_places(judged.layout.topology, model::Level::zone) > 1 ? "zone" : "node";
  if (std::ranges::find(stated, level, &model::CapacityGoal::level) != stated.end()) return {};
  if (judged.capacity.now.fits != capacity::Fits::yes) return {};
  const auto zones = std::ranges::find(levels, level, &capacity::LevelCapacity::level);
  if (zones == levels.end() || !zones->most_crowded) return {};
  const auto is_member = [&](const capacity::Bottleneck& bottleneck) {
    const auto service = std::ranges::find(judged.stack.services, bottleneck.services.front(), &model::Service::name);
    return bottleneck.kind == capacity::Shortage::Kind::alone &&
           may_be_member(*service, judged.layout);
  };
  std::vector<text::Finding> findings;
  for (const capacity::Bottleneck& bottleneck : zones->most_crowded->bottlenecks)
    // Else constraints tie it to the zone, or network-too-small reports it: not a lack of room.
    if (bottleneck.may_use > 0 && bottleneck.kind != capacity::Shortage::Kind::addresses && !is_member(bottleneck))
      findings.push_back(finding_of(*zones, bottleneck, judged));
  return findings;
}

}  // namespace

extern const RulePage page;  // replicas_do_not_fit_after_loss.md

extern const Rule rule{
    .name = "replicas-do-not-fit-after-loss",
    .severity = text::Severity::warning,
    .harm = model::Harm::comeback,
    .only_if = "fewer replicas of {} can carry the load",
    .page = page,
    .check = check,
};

}  // namespace planner::rules::replicas_do_not_fit_after_loss
