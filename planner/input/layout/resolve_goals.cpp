// Goals: checks their levels and counts.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "planner/base/text/nearest.hpp"
#include "planner/base/toml_text/typed_number.hpp"
#include "planner/input/layout/resolve.hpp"

namespace planner::layout {
bool known_level(Resolver& resolver, const Located<std::string>& level, std::string_view what) {
  const std::vector<std::string>& levels = resolver.cluster.topology.levels;
  if (std::find(levels.begin(), levels.end(), level.value) != levels.end()) return true;
  if (resolver.cluster.topology.places.empty()) return false;  // Every location has an error of its own.
  const std::vector<std::string_view> names(levels.begin(), levels.end());
  const std::string_view near = text::nearest(level.value, names);
  const char* hint = level.value == "rack" ? ". Racks stand under `racks` in a zone, as in [dc1.hall-a.racks.r1]"
                     : what == "availability" ? "; for a file server, write shared_storage"
                                              : "";
  resolver.decoder.error("unknown-reference", level.where,
                         fmt::format("{}: this layout has no failure domain of the kind {}{}", what, level.value,
                                     near.empty() ? "" : fmt::format("; did you mean {}?", near)),
                         fmt::format("kinds in this layout: {}{}", fmt::join(levels, ", "), hint));
  return false;
}

namespace {

/// 0.999, or 5 for five nines, would be met by an application that is down nearly all year.
void resolve_availability_goal(Resolver& resolver, const Located<double>& percent) {
  if (percent.value > 0 && percent.value < toml_text::kLeastAvailability)
    resolver.decoder.error("out-of-range", percent.where,
                           fmt::format("goals.availability is a percentage, so {} allows the application to be down "
                                       "for most of the year; did you mean {}?",
                                       percent.value,
                                       toml_text::number_to_write("availability", fmt::format("{}", percent.value))));
  resolver.cluster.goals.availability = model::AvailabilityGoal{percent.value, percent.where};
}

}  // namespace

void resolve_goals(Resolver& resolver) {
  if (!resolver.spec.goals) return;
  const GoalsSpec& spec = *resolver.spec.goals;
  model::Goals& goals = resolver.cluster.goals;
  goals.levels_stated = !spec.survive.empty();
  for (const IntegerEntry& entry : spec.survive) {
    if (!known_level(resolver, entry.key, "goals.survive")) continue;
    goals.survive.push_back({{{entry.key.value, static_cast<int>(entry.value.value)}}, false, entry.key.where});
  }
  for (const LossSpec& loss : spec.survive_together) {
    model::SurvivalGoal goal{{}, true, loss.where};
    if (loss.counts.empty() && !resolver.decoder.damaged.contains(loss.where))
      resolver.decoder.error("missing-key", loss.where,
                             "goals.survive_together: name what is lost, such as { zone = 1 }");
    for (const IntegerEntry& entry : loss.counts)
      if (known_level(resolver, entry.key, "goals.survive_together"))
        goal.losses.emplace_back(entry.key.value, static_cast<int>(entry.value.value));
    if (!goal.losses.empty()) goals.survive.push_back(std::move(goal));
  }
  for (const IntegerEntry& entry : spec.application)
    if (known_level(resolver, entry.key, "goals.application"))
      goals.application.push_back({{{entry.key.value, static_cast<int>(entry.value.value)}}, false, entry.key.where});
  for (const IntegerEntry& entry : spec.capacity)
    if (known_level(resolver, entry.key, "goals.capacity"))
      goals.capacity.push_back({entry.key.value, static_cast<int>(entry.value.value), entry.key.where});
  for (const IntegerEntry& entry : spec.edges)
    if (known_level(resolver, entry.key, "goals.edges"))
      goals.edges.push_back({entry.key.value, static_cast<int>(entry.value.value), entry.key.where});
  if (spec.edge_rtt) goals.edge_rtt = model::StatedTime{spec.edge_rtt->value, spec.edge_rtt->where};
  if (spec.commit_latency)
    goals.commit_latency = model::StatedTime{spec.commit_latency->value, spec.commit_latency->where};
  if (spec.downtime) goals.downtime = model::StatedTime{spec.downtime->value, spec.downtime->where};
  if (spec.availability) resolve_availability_goal(resolver, *spec.availability);
  if (spec.max_managers)
    goals.max_managers = model::MaxManagers{static_cast<int>(spec.max_managers->value), spec.max_managers->where};
}

}  // namespace planner::layout
