// A dispatcher heartbeat that is too short for the longest round trip.
#include <fmt/format.h>

#include <cmath>

#include "planner/docker/timing.hpp"
#include "planner/failure/failover.hpp"
#include "planner/rules/rule.hpp"
#include "planner/text/wording.hpp"

namespace planner::rules::heartbeat_tight {
namespace {

constexpr text::SourceFile bad[] = {{"cluster.toml", R"([network]
dispatcher_heartbeat = "2s"

[ocean]
fra = { managers = 1 }
lon = { managers = 1 }
syd = { managers = 1 }

[latency]
"ocean.syd" = { "ocean.fra" = 290, "ocean.lon" = 280 }
)"}};

constexpr text::SourceFile good[] = {{"cluster.toml", R"([network]
dispatcher_heartbeat = "5s"

[ocean]
fra = { managers = 1 }
lon = { managers = 1 }
syd = { managers = 1 }

[latency]
"ocean.syd" = { "ocean.fra" = 290, "ocean.lon" = 280 }
)"}};

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.latency.latency) return {};
  const links::Latency& latency = *facts.latency.latency;
  const model::Network& network = facts.cluster.network;
  const double heartbeat =
      network.dispatcher_heartbeat ? network.dispatcher_heartbeat->seconds : docker::kDispatcherHeartbeat;
  if (latency.longest_rtt_ms * network.heartbeat_rtts <= heartbeat * 1000) return {};
  const double enough = std::ceil(latency.longest_rtt_ms * network.heartbeat_rtts / 1000);
  const auto id = [&](model::PlaceIndex place) { return facts.cluster.topology.places[place].id; };
  return {{.severity = text::Severity::warning,
           .message = fmt::format(
               "the round trip between {} and {} takes {}{}, so fewer than {:g} round trips fit into a heartbeat of "
               "{:g} s: Swarm may mark a live node down and start its tasks elsewhere",
               id(latency.longest_from), id(latency.longest_to), text::milliseconds(latency.longest_rtt_ms),
               latency.estimated ? " (estimated)" : "", network.heartbeat_rtts, heartbeat),
           .where = network.dispatcher_heartbeat ? network.dispatcher_heartbeat->where : facts.cluster.where,
           .place = id(latency.longest_to),
           .help = fmt::format("set network.dispatcher_heartbeat = \"{:.0f}s\" or more; Swarm then notices a dead node "
                               "after up to {:.0f} s. network.heartbeat_rtts changes the threshold",
                               enough, failure::failover_times(enough).down_leader_outside.most)}};
}

}  // namespace

extern const Rule rule{
    .name = "heartbeat-tight",
    .severity = text::Severity::warning,
    .summary = "the dispatcher's heartbeat leaves little room for the longest round trip",
    .why =
        "Every node sends a heartbeat to a manager every 5 s (dispatcher heartbeat). After three missed heartbeats "
        "Swarm marks the node down and starts its tasks elsewhere, while the old ones may still run. Over a long "
        "distance a heartbeat needs several round trips, and more after a lost packet. Docker does not say how many "
        "should fit. On three releases live nodes were marked down where 2.5 or fewer fitted, and never where 5 or "
        "more did, with up to 5 % of the packets lost (docs/distance.md). Those runs took minutes, so the default of "
        "network.heartbeat_rtts, 10, leaves a margin. Swarm's heartbeat call itself gives up after 5 s, whatever the "
        "period.\n"
        "Sources: swarmkit manager/dispatcher/dispatcher.go, agent/session.go; "
        "https://github.com/moby/moby/issues/36311, https://github.com/docker/for-linux/issues/909",
    .fix =
        "Set a longer heartbeat (`docker swarm update --dispatcher-heartbeat 10s`; bootstrap.sh sets it at init). "
        "Swarm then notices dead nodes later. Or run one Swarm on each continent.",
    .automatic = by_hand::kDecision,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::heartbeat_tight
