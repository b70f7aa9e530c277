#include "cli/rehearse/timed_changes.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <optional>
#include <string>

#include "cli/process/process.hpp"
#include "cli/rehearse/docker.hpp"

namespace cli::inline rehearse {
namespace {

constexpr int kAlone = 5, kInARow = 10;  // changes for each manager
constexpr int kLimit = 60;               // seconds for one

/// The leader, then the first manager of each other zone.
std::vector<planner::drills::ChangesSeen> managers_to_ask(RehearsalContext& context) {
  const std::vector<planner::drills::EngineIndex> managers = managers_on(context);
  const auto zone_of = [&](planner::drills::EngineIndex engine) -> const std::string& {
    return context.plan.engines[engine].zone;
  };
  std::vector<planner::drills::ChangesSeen> asked;
  const auto nodes = nodes_at(context.programs, context.at(managers.front()));
  if (const auto leader = nodes ? leader_among(context, *nodes) : std::nullopt)
    asked.push_back({*leader, true, {}, {}, 0});
  for (const planner::drills::EngineIndex manager : managers)
    if (std::ranges::none_of(asked, [&](const auto& each) { return zone_of(each.asked) == zone_of(manager); }))
      asked.push_back({manager, false, {}, {}, 0});
  return asked;
}

}  // namespace

// Asks the engine itself: the docker client needs about 100 ms of its own.
std::optional<double> time_change(const Engine& engine, const std::string& name, int seconds) {
  const std::string body = fmt::format(R"({{"Name":"{}","Data":"Yw==","Labels":{{"swarmplan":"rehearsal"}}}})", name);
  const HttpRequest request{
      .path = "/configs/create", .method = "POST", .body = body, .limit = static_cast<double>(seconds)};
  const double start = now();
  const bool created = ask_api(engine, request).ok();
  return created ? std::optional<double>((now() - start) * 1000) : std::nullopt;
}

std::vector<planner::drills::ChangesSeen> time_changes(RehearsalContext& context) {
  double longest = 0;  // ms
  for (const std::vector<double>& row : context.plan.distances->ms)
    for (const double ms : row)
      if (std::isfinite(ms)) longest = std::max(longest, ms);
  std::vector<planner::drills::ChangesSeen> asked = managers_to_ask(context);
  for (planner::drills::ChangesSeen& each : asked) {
    const Engine& engine = context.at(each.asked);
    context.speaker.doing(1, fmt::format("timing changes asked of {}", engine.name));
    for (int i = 0; i < kAlone + kInARow; ++i) {
      // Until the other managers have heard of the change before, which takes three round trips.
      if (i <= kAlone) pause_for(0.2 + 4 * longest / 1000);
      if (const auto ms = time_change(engine, fmt::format("timed-{}-{}", each.asked.value(), i), kLimit))
        (i < kAlone ? each.alone_ms : each.in_a_row_ms).push_back(*ms);
      else
        ++each.refused;
    }
  }
  return asked;
}

}  // namespace cli::inline rehearse
