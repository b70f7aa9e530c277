#pragma once
// How many minutes a year the application is down, from the failure rates of the spec and the answers of the judge.
#include <optional>
#include <string>
#include <vector>

#include "planner/analysis/application/application.hpp"
#include "planner/base/model/cluster.hpp"

namespace planner::availability {

/// What a failover of a database counts if it was not measured. Amazon RDS typically takes 60 to 120 s:
/// https://docs.aws.amazon.com/AmazonRDS/latest/UserGuide/Concepts.MultiAZ.Failover.html
inline constexpr double kFailoverSeconds = 120;

/// The measured pauses of a recipe count so many times, because other machines and more data may be slower.
inline constexpr double kMarginOnMeasured = 1.5;

/// The id in Availability::by_part of all shared storage that is not on a node. Its kind is Kind::storage.
inline constexpr std::string_view kSharedStorageId = "shared storage";

/// The figure counts states that were not tried as down. Unless the input is very large, they are less than this share
/// of it, or than these minutes a year.
inline constexpr double kShareLeftOut = 1e-3;
inline constexpr double kMinutesLeftOut = 1.0 / 60;

struct PartDowntime {
  application::Kind kind = application::Kind::service;
  std::string id;
  double minutes_per_year = 0;
};

struct Availability {
  /// Required parts that stop or are not known even without a failure. The other members take them to work.
  std::vector<PartDowntime> never_promised = {};
  double minutes_per_year = 0;  // no placement that Swarm may choose gives more
  /// Each required part by itself, while the managers have a quorum; the longest first, and none with 0. One failure
  /// may take several parts down, so the sum may exceed `minutes_per_year`.
  std::vector<PartDowntime> by_part = {};
  bool counts_failovers = false;  // with kFailoverSeconds
  /// The file servers and storage clusters that required parts use, and that are not nodes; sorted. Each counts with
  /// Cluster::shared_storage_p, if there is one.
  std::vector<std::string> shared_storage = {};

  /// All of the year if a part is never promised.
  double promised_minutes() const;
  /// The part that causes most of these; null if none causes any.
  const PartDowntime* main_cause() const;
  /// 0 for a part that `by_part` lacks.
  double minutes_of(application::Kind kind, const std::string& id) const;
};

/// False also for an [availability] that is empty, or that names only levels which the layout lacks.
bool has_failure_rates(const model::Cluster& cluster);

/// What has no failure rate in the spec never fails.
Availability find_availability(const model::Cluster& cluster, application::Application application);

/// The share of the year that is left after so many minutes.
double percent_without(double minutes);

/// The minutes a year that a percentage allows.
double minutes_allowed_by(double percent);

/// False also without a figure.
bool meets(const std::optional<Availability>& availability, const model::AvailabilityGoal& goal);

}  // namespace planner::availability
