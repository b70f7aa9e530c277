#include "cli/rehearse/distance.hpp"

#include <cmath>

#include "cli/process/process.hpp"
#include "cli/rehearse/network.hpp"

namespace cli::inline rehearse {

Passage usual_passage(const planner::drills::RehearsalPlan& plan, std::size_t from, std::size_t to) {
  const double ms = plan.distances ? plan.distances->ms[from][to] : 0;
  if (!std::isfinite(ms)) return {.loss = 1};
  planner::drills::ZoneWay way;
  if (plan.distances && !plan.distances->ways.empty()) way = plan.distances->ways[from][to];
  return {static_cast<float>(ms / 2), static_cast<float>(way.quality.loss),
          static_cast<float>(way.quality.jitter_ms / 2), static_cast<float>(way.quality.mbit), way.narrowest};
}

PacketSwitch join_zones(const Programs& programs, const planner::drills::RehearsalPlan& plan) {
  PacketSwitch between(plan.zones.size());
  for (std::size_t zone = 0; zone < plan.zones.size(); ++zone) {
    for (std::size_t to = 0; to < plan.zones.size(); ++to) between.set(zone, to, usual_passage(plan, zone, to));
    expect_success(
        run_program({{programs.ip, "link", "set", PacketSwitch::device_of(zone), "master", bridge_of(zone), "up"},
                     programs.environment}),
        "ip link");
  }
  return between;
}

}  // namespace cli::inline rehearse
