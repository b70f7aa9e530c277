#pragma once
// How clients come in, and where an application stores files and records.
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/model/topology.hpp"
#include "planner/base/text/source_range.hpp"

namespace planner::model {

/// How DNS finds out that a load balancer is down. Without a path the port only has to accept connections.
struct HealthCheck {
  std::string path;         // of an HTTP request, "/health"; may be empty
  std::optional<int> port;  // nullopt: not stated
  int interval = 10;        // seconds
  int timeout = 10;         // seconds
  int threshold = 3;        // consecutive failures after which it is down
};

/// A domain of the user's own.
struct OwnDomain {
  std::string name;
  std::optional<PlaceIndex> region;  // where its requests run; nullopt: at the nearest edge
};

/// Places that answer clients before all others, however far they are.
struct DnsOverride {
  std::vector<std::string> countries;  // sorted: "FR"; empty for a network
  std::string network;                 // "203.0.113.0/24", without host bits; empty for countries
  std::vector<PlaceIndex> first;       // regions, or groups of them, in order
};

/// A share of the users, compared with the other shares.
struct UsersOf {
  std::vector<std::string> countries;  // sorted
  int share = 1;
};

/// How clients find a load balancer.
struct Dns {
  std::string zone;                // "cdn.example"; may be empty
  std::vector<std::string> names;  // "www.cdn.example"; never empty
  std::vector<OwnDomain> domains;
  std::vector<DnsOverride> overrides;    // of several for a country the one with the fewest countries counts
  std::vector<UsersOf> users;            // empty: as many in each country as use the internet there
  std::optional<std::int64_t> requests;  // a second, of all users at the busiest time
  int ttl = 60;                          // seconds
  HealthCheck check;
  std::vector<std::string> providers;  // to write configuration for; empty: all
  std::vector<std::string> servers;    // DNS servers of the zone, by name or address; may be empty
  std::vector<std::string> caa;        // certificate authorities that may issue for the zone; empty: no CAA records
  double failover_s = 0;    // at worst, from the failure of a region's load balancers until its clients ask another one
  text::SourceRange where;  // [dns]
};

/// Names are those of planner/base/catalogue.
struct Storage {
  std::string driver;                // from the catalogue; "s3-compatible" if s3 has an endpoint
  std::string bucket;                // empty: set at deploy time
  std::string endpoint;              // empty: the driver's own
  std::vector<std::string> regions;  // the provider's names of the regions with the data; may be empty
  std::vector<std::string> uses;     // what is stored there: files, builds, deployments; never empty
  text::SourceRange where;           // of the driver
  text::SourceRange uses_where;

  static constexpr std::string_view kBucketMark = "{bucket}";
  /// Returns true if the endpoint has the bucket in its host name. Otherwise, the bucket is the start of each path.
  bool has_bucket_in_host() const { return endpoint.find(kBucketMark) != std::string::npos; }
};

enum class Hosting { unknown, managed, self };

/// Whether a standby takes over by itself when the primary is lost.
enum class Failover { unknown, automatic, manual };

struct Database {
  std::string engine;  // of the catalogue
  Hosting hosting = Hosting::unknown;
  std::string host;                  // empty: set at deploy time
  std::vector<std::string> regions;  // zones or regions; the first has the primary
  std::vector<std::string> backups;  // regions that hold them
  text::SourceRange where;           // of the engine
  std::optional<int> port{};         // nullopt: the engine's usual one
  std::string user{};                // empty: set at deploy time
  Failover failover = Failover::unknown;
};

}  // namespace planner::model
