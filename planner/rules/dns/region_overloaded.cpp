// More requests than load balancers or workers carry, now or after one loss.
#include <fmt/format.h>

#include "planner/rules/rule.hpp"
#include "planner/rules/task_nodes.hpp"

namespace planner::rules::region_overloaded {
namespace {

constexpr text::SourceFile bad[] = {{"cluster.toml", R"([dns]
zone     = "shop.example"
requests = 1000
users    = { europe = 1 }

[defaults]
loadbalancer = { requests = 600 }

[fra]
location = { lat = 50.1, lon = 8.7 }
a = { loadbalancer = 2, services = 2 }

[par]
location = { lat = 48.9, lon = 2.3 }
a = { loadbalancer = 1, services = 2 }
)"}};

constexpr text::SourceFile good[] = {{"cluster.toml", R"([dns]
zone     = "shop.example"
requests = 1000
users    = { europe = 1 }

[defaults]
loadbalancer = { requests = 600 }

[fra]
location = { lat = 50.1, lon = 8.7 }
a = { loadbalancer = 2, services = 2 }

[par]
location = { lat = 48.9, lon = 2.3 }
a = { loadbalancer = 2, services = 2 }
)"}};

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  if (!facts.load) return findings;
  for (const geodns::Overload& overload : facts.load->overloads) {
    const std::string when = overload.lost.empty() ? "" : fmt::format("while {} is down, ", overload.lost);
    const std::string requests = fmt::format("{} requests per second at the busiest time", overload.requests);
    text::Finding finding{.severity = overload.lost.empty() ? text::Severity::error : text::Severity::warning};
    if (overload.region) {
      const model::Place& region = facts.cluster.topology.places[*overload.region];
      const std::string_view machines = overload.hosts ? "service hosts" : "load balancers";
      finding.message =
          fmt::format("{}{} gets {}, and its {} carry {}", when, region.id, requests, machines, overload.carried);
      finding.where = region.where;
      finding.place = region.id;
      finding.help =
          fmt::format("add {} for {} more, or a region nearby", machines, overload.requests - overload.carried);
    } else {
      const model::Role role = task_nodes(facts.cluster).role;
      const std::string machines = fmt::format("{}s", model::name_of(role));
      finding.message =
          fmt::format("{}the Swarm gets {}, and its {} carry {}", when, requests, machines, overload.carried);
      finding.where = facts.cluster.dns->where;
      finding.help = role == model::Role::worker
                         ? fmt::format("add workers for {} more", overload.requests - overload.carried)
                         : fmt::format("add workers that carry {}", overload.requests);
    }
    findings.push_back(std::move(finding));
  }
  return findings;
}

}  // namespace

extern const Rule rule{
    .name = "region-overloaded",
    .severity = text::Severity::error,
    .summary = "a region gets more requests than its machines carry",
    .why =
        "When a region is down, DNS sends all its users to the next nearest ones, and edges take the next home. If "
        "those "
        "have no room for them, they fail too, and the users of both move on to a third region. Load balancers drop "
        "connections long before they are reported as down. Requests are those of [dns].requests, shared out by "
        "[dns].users or by the internet users of each country.\n"
        "Source: docs/dns.md",
    .fix = "Add load balancers, or workers, until every region carries what it gets after the loss of any other one.",
    .automatic = by_hand::kMachines,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::region_overloaded
