#pragma once
// The zone for your own DNS servers: regions with numeric addresses, distinct orders, records, name servers.
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "planner/analysis/edges/endpoints.hpp"
#include "planner/analysis/geodns/decision_table.hpp"

namespace planner::geodns {

struct ZoneRegion {
  std::string id;                   // "eu.fra"
  std::vector<std::string> v4, v6;  // unique, in the order of the spec
};

/// A name that clients resolve.
struct ServedName {
  std::string name;                         // "www.cdn.example", "*.fra.cdn.example"
  std::optional<model::PlaceIndex> region;  // always this one; nullopt: the nearest
};

/// Those of [dns].records, then those of endpoints in the zone, each once. `endpoints`: of the same cluster.
std::vector<ServedName> served_names(const model::Cluster& cluster, const std::vector<edges::Endpoint>& endpoints);

/// The same for the regions of a zone.
struct ZoneRecord {
  std::string name;
  std::optional<std::size_t> region;
};

struct NameServer {
  std::string name;
  std::string address;  // empty: its name is in another zone
  std::string region;   // whose load balancer it is; empty: the spec names the server
};

struct DnsZone {
  std::string name;                                                 // "cdn.example"
  std::vector<ZoneRegion> regions;                                  // sorted by id
  std::vector<std::string> left_out;                                // "ap.sin has no location"
  std::vector<std::vector<std::size_t>> orders;                     // the different ones, of regions
  std::vector<std::pair<std::string_view, std::size_t>> countries;  // by code, each with its order
  std::vector<std::pair<std::string, std::size_t>> networks;        // the same, the narrowest first
  std::vector<std::size_t> elsewhere;                               // the order for unknown countries
  std::vector<ZoneRecord> records;
  std::vector<NameServer> servers;    // at least one
  std::vector<std::string> caa = {};  // certificate authorities
};

/// Which port DNS checks, and how. Without a port in the spec: 443, 80 or the lowest that a service publishes.
struct PortCheck {
  int port = 443;
  bool https = true;  // the port is 443
  std::string path;   // empty: the port only has to accept connections
};
PortCheck port_check(const model::Cluster& cluster);

/// The nodes of the plan among [dns].servers, by address or host name. Others are machines that the plan does not know.
std::vector<model::NodeIndex> own_servers(const model::Cluster& cluster);

/// Returns why there is no such zone: "no load balancer has an address". Empty if there is one.
std::string missing_zone(const model::Cluster& cluster);

/// Needs a zone that is not missing.
DnsZone make_zone(const model::Cluster& cluster, const DecisionTable& table,
                  const std::vector<edges::Endpoint>& endpoints);

}  // namespace planner::geodns
