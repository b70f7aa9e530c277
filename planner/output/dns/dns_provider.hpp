#pragma once
// What the files for DNS providers have in common.
#include <string>
#include <string_view>
#include <vector>

#include "planner/analysis/geodns/decision_table.hpp"
#include "planner/rules/facts.hpp"

namespace planner::dns {

/// The addresses of one region's load balancers by the type of their records. Sorted, each once.
struct RegionAddresses {
  std::string id;  // of the region
  model::Coordinates location;
  std::vector<std::string> ipv4, ipv6;
  std::vector<std::string> names;  // of managed load balancers
};

/// Regions that have any, by id.
std::vector<RegionAddresses> region_addresses(const model::Topology& topology, const geodns::Entrances& entrances);

struct RecordType {
  std::string_view name;  // "A", "AAAA"
  std::vector<std::string> RegionAddresses::*addresses;
};

/// A, and AAAA if every region has an IPv6 address. Otherwise clients with IPv6, which prefer it, would all go to the
/// regions that have one. CNAME if no load balancer has an address.
std::vector<RecordType> record_types(const std::vector<RegionAddresses>& regions);

/// The port that health checks ask: of [dns].check, else the first published one of 443, 80, the lowest.
int checked_port(const model::Cluster& cluster);

/// Name of a record inside the zone: "www", "" for the zone itself.
std::string name_in_zone(std::string_view name, std::string_view zone);

/// False for a CNAME of the zone itself, which DNS forbids.
bool has_record(const model::Cluster& cluster, const std::string& name, const RecordType& type);

/// Whether the spec wants configuration for this server or provider: [dns].providers names it, or none.
bool names_provider(const model::Cluster& cluster, std::string_view provider);

/// Whether a provider chooses between addresses, or between names too.
enum class Chooses { addresses, names_too };

/// Returns why `plan` writes no file for this provider; empty if it does.
std::string no_provider_file(const model::Cluster& cluster, std::string_view provider, Chooses between);

/// Returns why a provider that chooses by coordinates alone cannot serve this plan; empty if it can.
std::string other_order(const model::Cluster& cluster, std::string_view provider);

}  // namespace planner::dns
