#pragma once
// Converts the GeoDNS decision table, which lists for each country the regions that serve it in order of preference,
// into the form that octoDNS takes: rules for client networks, US states, countries and continents.
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "planner/analysis/geodns/decision_table.hpp"
#include "planner/analysis/geodns/record_sets.hpp"

namespace planner::geodns {

/// A rule lists at most this many regions. If all of them are down, octoDNS answers with all addresses.
constexpr std::size_t kRegionsInRule = 3;

/// Lists regions in failover order, as indices into the `regions` argument of geo_rules().
using Chain = std::vector<std::size_t>;

/// Says how a rule selects its clients, from the narrowest scope to the widest.
enum class ClientScope { network, state, country, continent, everyone };

/// Sends the matching clients to the first region of `chain` that is up.
struct GeoRule {
  ClientScope scope = ClientScope::everyone;
  /// The list has one network, or octoDNS codes such as "NA-US-CA", "EU-FR" and "EU". It is empty for `everyone`.
  std::vector<std::string> clients;
  Chain chain;
};

/// Returns whether the states of this country get their own rules. octoDNS also has codes for the provinces of Canada,
/// but its provider for Route 53 refuses a zone that uses them.
inline bool has_state_rules(std::string_view country) { return country == "US"; }

/// Returns the rules for one record type (A, AAAA or CNAME), using only regions that have an address of that type. The
/// first rule that matches a client applies, so the narrowest comes first and the last one matches everyone. `cluster`
/// is the user's parsed configuration, and `table` is built from it. `regions` has the load balancer addresses of each
/// region in the table, as region_addresses returns them.
std::vector<GeoRule> geo_rules(const model::Cluster& cluster, const DecisionTable& table,
                               const std::vector<RegionAddresses>& regions, const RecordType& type);

}  // namespace planner::geodns
