#pragma once
// Estimates for how many minutes a year the application is down, from the failure rates of nodes and failure domains in
// the user's TOML spec. The application is down while any required part is down. A part is one thing that the
// application needs, such as a service, the managers or the database. Parts that it can work without, such as a
// dashboard or a job, are not required.
//
// `cluster` is the parsed input (nodes, services and settings). `application` is built from it, and lists the parts and
// the hosts on which they may run.
#include <optional>
#include <string>
#include <vector>

#include "planner/analysis/application/application.hpp"
#include "planner/base/model/cluster.hpp"

namespace planner::availability {

/// A database failover that was not measured counts as this long. Amazon RDS typically takes 60 to 120 s:
/// https://docs.aws.amazon.com/AmazonRDS/latest/UserGuide/Concepts.MultiAZ.Failover.html
inline constexpr double kFailoverSeconds = 120;

/// The measured failover times of a recipe (a tested stack that swarmplan ships) are multiplied by this factor, because
/// other machines and more data may be slower.
inline constexpr double kMarginOnMeasured = 1.5;

/// Availability::by_part lists all shared storage that is not on a node under this id, with PartKind::storage.
inline constexpr std::string_view kSharedStorageId = "shared storage";

/// find_availability skips unlikely combinations of failures, and counts them as downtime. Unless the input is very
/// large, they add at most the share kShareLeftOut of the result or kMinutesLeftOut a year, whichever is more.
inline constexpr double kShareLeftOut = 1e-3;
inline constexpr double kMinutesLeftOut = 1.0 / 60;

struct PartDowntime {
  /// The kind is `swarm` (the managers), `entry` (the load balancers), `quorum` (a replicated store such as etcd),
  /// `service`, or the external `database` or `storage`.
  application::PartKind kind = application::PartKind::service;
  /// The id names the part. For a service, it is the name of the service.
  std::string id;
  double minutes_per_year = 0;
};

struct Availability {
  /// These required parts are stopped, or in an unknown state, even without a failure. Each is listed with a whole year
  /// of downtime. The other fields assume that they work.
  std::vector<PartDowntime> never_guaranteed = {};
  double minutes_per_year = 0;  // No placement that Swarm may choose gives more downtime.
  /// Lists the downtime of each required part by itself, assuming that the managers can restart tasks. The longest
  /// comes first, and parts with none are omitted. One failure may take several parts down, so the sum may exceed
  /// `minutes_per_year`.
  std::vector<PartDowntime> by_part = {};
  bool counts_failovers = false;  // The result includes failovers that are estimated with kFailoverSeconds.
  /// Lists, in sorted order, the file servers and storage clusters that required parts use and that are not nodes. Each
  /// is down with the probability Cluster::shared_storage_p, if that is set.
  std::vector<std::string> shared_storage = {};

  /// Returns `minutes_per_year`, or the whole year if `never_guaranteed` has a part.
  double guaranteed_minutes() const;
  /// Returns the first part of `never_guaranteed`, or else the first of `by_part`, or null if both are empty.
  const PartDowntime* main_cause() const;
  /// Returns the yearly downtime of one part, or 0 if `by_part` lacks it.
  double minutes_of(application::PartKind kind, const std::string& id) const;
};

/// Returns true if the spec gives a failure rate for the nodes, the shared storage or an existing failure domain. An
/// [availability] table that is empty, or names only levels (such as racks) that the cluster lacks, does not count.
bool has_failure_rates(const model::Cluster& cluster);

/// Computes the downtime. Anything without a failure rate in the spec is assumed never to fail.
Availability find_availability(const model::Cluster& cluster, application::Application application);

/// Converts minutes of downtime a year to a percentage of availability.
double percent_without(double minutes);

/// Converts a percentage of availability to minutes of downtime a year.
double minutes_allowed_by(double percent);

/// Returns true if `availability` has a value whose guaranteed_minutes() give at least `goal.percent` of availability.
bool meets(const std::optional<Availability>& availability, const model::AvailabilityGoal& goal);

}  // namespace planner::availability
