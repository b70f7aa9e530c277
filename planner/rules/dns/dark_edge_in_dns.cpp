// Edges that keep their clients when they reach no home.
#include <fmt/format.h>

#include "planner/geodns/dark_edges.hpp"
#include "planner/rules/rule.hpp"
#include "planner/text/wording.hpp"

namespace planner::rules::dark_edge_in_dns {
namespace {

constexpr text::SourceFile bad[] = {{"cluster.toml", R"([dns]
zone = "shop.example"

[eu.fra]
location = { lat = 50.1, lon = 8.7 }
a = { loadbalancer = 1, services = 2 }
[eu.par]
location = { lat = 48.9, lon = 2.3 }
a = { loadbalancer = 1, services = 2 }
[us.iad]
location = { lat = 39.0, lon = -77.5 }
a = { loadbalancer = 1, services = 2 }

[pop.lon]
location = { lat = 51.5, lon = -0.1 }
kind = "edge"
home = ["eu.fra", "eu.par"]
a = { loadbalancer = 1 }
)"}};

constexpr text::SourceFile good[] = {{"cluster.toml", R"([dns]
zone = "shop.example"
check = { path = "/health" }

[eu.fra]
location = { lat = 50.1, lon = 8.7 }
a = { loadbalancer = 1, services = 2 }
[eu.par]
location = { lat = 48.9, lon = 2.3 }
a = { loadbalancer = 1, services = 2 }
[us.iad]
location = { lat = 39.0, lon = -77.5 }
a = { loadbalancer = 1, services = 2 }

[pop.lon]
location = { lat = 51.5, lon = -0.1 }
kind = "edge"
home = ["eu.fra", "eu.par"]
a = { loadbalancer = 1 }
)"}};

std::vector<text::Finding> check(const Facts& facts) {
  constexpr std::size_t named_at_most = 4;
  if (!facts.dns || geodns::check_reaches_home(facts.cluster)) return {};
  const bool has_path = !facts.cluster.dns->check.path.empty();
  for (const edges::EdgeLoss& loss : facts.edges.losses) {
    std::vector<std::string> dark;
    for (const edges::EdgeServed& served : loss.changed)
      if (!served.way) dark.push_back(facts.cluster.topology.places[served.edge].id);
    if (dark.empty()) continue;
    return {{.severity = text::Severity::warning,
             .message = fmt::format("without {} no home serves {}, and DNS goes on sending clients there: {}", loss.id,
                                    text::folded(dark, named_at_most),
                                    has_path ? "a service at the edge answers the health check"
                                             : "the health check only opens a connection"),
             .where = facts.cluster.dns->where,
             .place = dark.front(),
             .help = "check = { path = \"/health\", port = PORT } under [dns], with the port of a service that runs in "
                     "the homes alone"}};
  }
  return {};
}

}  // namespace

extern const Rule rule{
    .name = "dark-edge-in-dns",
    .severity = text::Severity::warning,
    .summary = "DNS keeps an edge that reaches no home",
    .why =
        "The load balancer of an edge accepts connections even if none of its homes answers; then it fails each "
        "request, with status 503 on port 80. A health check that only connects passes, so DNS keeps the edge, and "
        "also gives it the clients of the lost homes nearby. A check with a path goes through the edge to the home, "
        "and fails with it.\n"
        "Source: docs/dns.md",
    .fix = "Let the health check ask for a path of a service that runs in the homes.",
    .automatic = by_hand::kDecision,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::dark_edge_in_dns
