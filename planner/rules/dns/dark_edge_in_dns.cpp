// Edges that keep their clients when they reach no home.
#include <fmt/format.h>

#include "planner/analysis/geodns/countries_after.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::dark_edge_in_dns {
namespace {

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

extern const RulePage page;  // dark_edge_in_dns.md

extern const Rule rule{
    .name = "dark-edge-in-dns",
    .severity = text::Severity::warning,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::dark_edge_in_dns
