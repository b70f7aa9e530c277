// Which region answers for the clients of a country.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/docker/address.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::failover_out_of_residency {
namespace {

constexpr std::size_t kCountriesNamed = 4;

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  if (!facts.dns_weaknesses || !facts.cluster.residency) return findings;
  const model::Topology& topology = facts.cluster.topology;
  const model::Residency& residency = *facts.cluster.residency;
  for (const geodns::BorderCrossing& crossing : facts.dns_weaknesses->crossings) {
    const model::FailureDomain& lost = topology.domains[crossing.lost];
    findings.push_back(
        {.severity = residency.users.empty() ? text::Severity::error : text::Severity::info,
         .message = {fmt::format("while {} is down, DNS sends clients in {} to {}", lost.id,
                                 text::folded(crossing.countries, kCountriesNamed),
                                 text::enumerate(model::place_ids(topology, crossing.regions))),
                     fmt::format("what they write is decrypted there, and data may be in {} only",
                                 text::enumerate(model::place_ids(topology, residency.places)))},
         .where = lost.where,
         .place = lost.id,
         .help = "name the countries whose requests must stay inside in residency.users: DNS gives them no region "
                 "outside"});
  }
  return findings;
}

}  // namespace planner::rules::failover_out_of_residency

namespace planner::rules::no_answer_in_residency {
namespace {

constexpr std::size_t kCountriesNamed = 4;

}  // namespace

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

}  // namespace planner::rules::no_answer_in_residency

namespace planner::rules::region_by_name_alone {

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.dns) return {};
  const model::Topology& topology = facts.cluster.topology;
  std::vector<model::PlaceIndex> places;
  for (const auto& [region, why] : facts.dns->entrances.unlisted)
    if (why == geodns::Unlisted::only_name) places.push_back(region);
  if (places.empty()) return {};
  const std::vector<std::string> regions = model::place_ids(topology, places);
  const model::Place& first = topology.places[places.front()];
  return {{.severity = text::Severity::warning,
           .message = {fmt::format("the load balancer of {} has a name, and those of other regions have addresses",
                                   text::enumerate(regions)),
                       fmt::format("one DNS name cannot have both, so the files for DNS leave {} out",
                                   regions.size() == 1 ? "this region" : "these regions")},
           .where = first.where,
           .place = first.id,
           .help = "the fixed address of the load balancer, if its provider gives one; or names for all regions"}};
}

}  // namespace planner::rules::region_by_name_alone

namespace planner::rules::region_without_location {
namespace {

constexpr std::size_t kNamedAtMost = 6;

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.dns || facts.dns->entrances.without_location.empty()) return {};
  const model::Topology& topology = facts.cluster.topology;
  const std::vector<std::string> regions = model::place_ids(topology, facts.dns->entrances.without_location);
  const model::Place& first = topology.places[facts.dns->entrances.without_location.front()];
  const bool one = regions.size() == 1;
  if (one && facts.dns->entrances.regions.empty()) return {};  // nothing to choose from
  return {
      {.severity = text::Severity::warning,
       .message = {fmt::format("{} {} and no location, so DNS cannot compute whose nearest region {}",
                               text::folded(regions, kNamedAtMost), one ? "has a load balancer" : "have load balancers",
                               one ? "it is" : "they are"),
                   "no client gets there"},
       .where = first.where,
       .place = first.id,
       .help = fmt::format("add location = {{ lat = …, lon = … }} to [{}]{}", first.id, one ? "" : " and the others")}};
}

}  // namespace planner::rules::region_without_location
