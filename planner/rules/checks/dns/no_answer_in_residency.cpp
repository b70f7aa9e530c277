// Clients whom [residency].users keeps in places with one load balancer region, or none.
#include <fmt/format.h>

#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::no_answer_in_residency {
namespace {

constexpr std::size_t kCountriesNamed = 4;

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  if (!facts.dns_weaknesses || !facts.cluster.residency) return findings;
  const model::Topology& topology = facts.cluster.topology;
  const std::string kept = text::enumerate(model::place_ids(topology, facts.cluster.residency->places));
  for (const geodns::OnlyAnswer& only : facts.dns_weaknesses->only) {
    const std::string clients = text::folded(only.countries, kCountriesNamed);
    text::Finding finding{.where = facts.cluster.residency->where,
                          .help = fmt::format("add a load balancer and a `location` to a second region of {}", kept)};
    if (only.region) {
      finding.severity = text::Severity::warning;
      finding.place = topology.places[*only.region].id;
      finding.message = {fmt::format("while {} is down, clients in {} get no answer", finding.place, clients),
                         fmt::format("residency.users keeps them in {}", kept)};
    } else {
      finding.message = {
          fmt::format("clients in {} get no answer", clients),
          fmt::format("residency.users keeps them in {}, where no region has a load balancer and a location", kept)};
      finding.help = fmt::format("give a region of {} both a load balancer and a `location`", kept);
    }
    findings.push_back(std::move(finding));
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // no_answer_in_residency.md

extern const Rule rule{
    .name = "no-answer-in-residency",
    .severity = text::Severity::error,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::no_answer_in_residency
