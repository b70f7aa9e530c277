// A dispatcher heartbeat that is too short for the longest round trip.
#include <fmt/format.h>

#include <cmath>

#include "planner/analysis/failure/failover.hpp"
#include "planner/base/docker/heartbeat.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::heartbeat_tight {
namespace {

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.latency.latency) return {};
  const links::Latency& latency = *facts.latency.latency;
  const model::Network& network = facts.cluster.network;
  const double heartbeat = docker::heartbeat_of(facts.cluster);
  if (latency.longest_rtt_ms * network.heartbeat_rtts <= heartbeat * 1000) return {};
  const double enough = std::ceil(latency.longest_rtt_ms * network.heartbeat_rtts / 1000);
  const auto id = [&](model::PlaceIndex place) { return facts.cluster.topology.places[place].id; };
  return {{.severity = text::Severity::warning,
           .message = {fmt::format("the round trip between {} and {} takes {}{}, so fewer than {:g} round trips fit "
                                   "into a heartbeat of {:g} s",
                                   id(latency.longest_from), id(latency.longest_to),
                                   text::milliseconds(latency.longest_rtt_ms), latency.estimated ? " (estimated)" : "",
                                   network.heartbeat_rtts, heartbeat),
                       "Swarm may mark a live node down and start its tasks elsewhere"},
           .where = network.dispatcher_heartbeat ? network.dispatcher_heartbeat->where : facts.cluster.where,
           .place = id(latency.longest_to),
           .help = fmt::format("set network.dispatcher_heartbeat = \"{:.0f}s\" or more; Swarm then notices a dead node "
                               "after up to {:.0f} s. network.heartbeat_rtts changes the threshold",
                               enough, failure::failover_times(enough).down_leader_outside.most)}};
}

}  // namespace

extern const RulePage page;  // heartbeat_tight.md

extern const Rule rule{
    .name = "heartbeat-tight",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::heartbeat_tight
