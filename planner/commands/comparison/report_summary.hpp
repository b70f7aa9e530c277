#pragma once
// Parses a JSON report into the values that `report --against` compares. A
// report's verdict says which failures an application on a Swarm survives. A part is one thing that the application
// needs, such as a service or a quorum (a group of services, its members, that replicate each other). A part is
// unchecked if the input said too little to evaluate it. A level is a kind of failure domain, such as "node" or "zone".
// A state says what the loss of one such domain does to a part. From best to worst, the states are works, recovers (by
// itself), unknown, may_stop (with some task placements) and stops.
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "planner/analysis/application/part_standing.hpp"
#include "planner/analysis/left_data/stored_data.hpp"
#include "planner/base/text/finding.hpp"

namespace planner::comparison {

using application::DataPlace;
using left_data::StoredData;
using left_data::StoredMount;

struct RestartBound {
  /// The part is down for at most this long while Swarm restarts it.
  double seconds = 0;
  /// `seconds` includes the restart delay of the service, and the wait for its first health check.
  double delay_s = 0, health_check_s = 0;
};

/// Adds the names and the explanations to the standing. A quorum has DataPlace::task if any of its members has.
struct PartSummary : application::PartStanding {
  /// The id is the name of the part. The kind is, for example, "service" or "quorum".
  std::string id, kind;
  /// If true, the application cannot work without the part.
  bool required = true;
  /// The text says why the part does not run, or why it was not checked. Otherwise it is empty.
  std::string why_not;
  /// The part depends on, or routes requests to, the parts with these ids.
  std::vector<std::string> uses;
  /// Maps a level to the explanation of the state, such as "it has only one task".
  std::map<std::string, std::string> reasons;
  /// Maps a level to the restart time, if the part recovers from such a loss by a restart.
  std::map<std::string, RestartBound> restarts;
  /// The text explains `data_lost`.
  std::string data_lost_because;
};

/// A condition is something that must be true for the verdict to hold; the JSON lists them under `only_if`.
struct ConditionSummary {
  std::string part;                  // The id is empty for the whole application.
  std::string text, kind;            // The text is for people. The kind is a stable id, such as "heartbeat".
  std::vector<std::string> subject;  // The condition is about these things, such as services or file servers.
  double amount = 0;                 // A larger amount demands more, such as more nodes with a label.
};

/// A part is identified by its kind and its id, in that order.
using PartKey = std::pair<std::string, std::string>;

struct DowntimeSummary {
  /// The application as a whole is expected to be down for this long.
  double minutes_per_year = 0;
  /// Maps each part to its own minutes of downtime a year.
  std::map<PartKey, double> by_part;
  /// Maps a level, or one domain such as a certain zone, to the probability that it is down, as the user gave it.
  std::map<std::string, double> rates;
};

struct ManagersSummary {
  /// The Swarm has `count` managers, and needs `majority` of them.
  int count = 0, majority = 0;
  /// Maps each level to the number of its domains that can be lost at once while the managers keep their majority.
  std::map<std::string, int> survive;
  /// Maps a level to one of the smallest sets of domains whose loss leaves no majority.
  std::map<std::string, std::vector<std::string>> fatal_losses;
};

/// Says which topics a report has. Each has the verdict and the managers, but early releases wrote no more.
struct ReportTopics {
  bool parts = true, conditions = true, downtime = true, stored_data = true;

  bool are_all() const { return parts && conditions && downtime && stored_data; }
};

struct ReportSummary {
  /// Two reports with different numbers may judge the same files differently. It is 0 if the report does not say.
  int checks_revision = 0;
  ReportTopics topics;
  /// The report is about the cluster of this name.
  std::string name;
  /// The cluster has several domains on each of these levels, which go from small to large: "node", then "zone".
  std::vector<std::string> levels;
  /// The cluster has only one domain on each of these levels, such as "region" if all nodes are in one region.
  std::set<std::string> single;
  /// Maps each level to the state of the whole application.
  std::map<std::string, application::State> verdict;
  /// The list omits the members of quorums and the unchecked parts, unless they are required themselves.
  std::vector<PartSummary> parts;
  /// Maps every service to the id of its quorum, or to an empty string if it is not a member of one.
  std::map<std::string, std::string> services;
  ManagersSummary managers;
  /// These jobs and services are scaled to 0 replicas.
  std::set<std::string> without_replicas;
  /// If true, the report has no services, because the compose files had errors.
  bool services_unread = false;
  /// Swarm's dispatcher heartbeat has this period in seconds. The value is 0 if the report does not say.
  double heartbeat_s = 0;
  /// The downtime is nullopt if the spec has no failure rates.
  std::optional<DowntimeSummary> downtime;
  std::vector<ConditionSummary> conditions;
  /// If true, `name` is known to be the name of the Docker stack.
  bool names_stack = false;
  /// If true, a plan would call the stack `name`, but only because its spec has that file name.
  bool named_after_file = false;
  /// The names of services begin with those of these stacks.
  std::set<std::string> stacks;
  /// Maps a service to the hosts that it names and that no service answers to.
  std::map<std::string, std::set<std::string>> missing_hosts;
  /// The keys are the names of services.
  std::map<std::string, StoredData> stored_data;
  /// These errors and warnings have only their rule, their place and their message.
  std::vector<text::Finding> findings;
};

struct SummaryReading {
  std::optional<ReportSummary> summary;
  std::string error;  // If there is no summary, the text says why: "it is not JSON".
};

/// Parses the text of a JSON report. Invalid input gives an error, not an exception.
SummaryReading read_report(std::string_view json);

}  // namespace planner::comparison
