// Compares who answered the clients of edges with the prediction.
#include <fmt/format.h>

#include "planner/base/text/index.hpp"
#include "planner/commands/drills/network_rehearsal.hpp"

namespace planner::drills {
namespace {

std::string nobody_if_empty(const std::string& region) { return region.empty() ? "nobody" : region; }

}  // namespace

std::vector<std::string> differences(const NetworkPlan& plan, const NetworkDrill& drill, const NetworkDrillSeen& seen) {
  std::vector<std::string> lines;
  for (std::size_t i = 0; i < plan.edges.size() && i < seen.edges.size(); ++i) {
    if (!drill.answers[i]) continue;
    const EdgeSeen& edge = seen.edges[i];
    if (edge.answers != *drill.answers[i])
      lines.push_back(fmt::format("{} answered the clients of {}; predicted: {}", nobody_if_empty(edge.answers),
                                  plan.edges[i].id, nobody_if_empty(*drill.answers[i])));
    else if (!edge.after || *edge.after > kNoticedAtLatestS)
      lines.push_back(fmt::format("{} answered the clients of {} only {}; predicted: after {:.0f} s",
                                  nobody_if_empty(edge.answers), plan.edges[i].id,
                                  edge.after ? fmt::format("after {:.0f} s", *edge.after) : "now and then",
                                  kNoticedByHaproxyS));
  }
  return lines;
}

std::size_t count_differing(const NetworkPlan& plan, const NetworkSeen& seen) {
  std::size_t differing = 0;
  for (std::size_t i = 0; i < plan.drills.size(); ++i)
    if (i >= seen.drills.size() || !differences(plan, plan.drills[i], seen.drills[i]).empty()) ++differing;
  return differing;
}

}  // namespace planner::drills
