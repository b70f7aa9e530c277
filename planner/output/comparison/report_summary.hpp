#pragma once
// What a JSON report promises, in a form that can be compared. It reads the reports of all releases since 0.4.0.
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "planner/analysis/application/lost_data.hpp"

namespace planner::comparison {

/// A report of 0.4.0 says only which losses stop a part, and what the worst state of any part is.
struct StateRange {
  application::State best = application::State::works;
  application::State worst = application::State::works;

  friend bool operator==(const StateRange&, const StateRange&) = default;
};

/// Where a part with data keeps it, from the best to the worst.
enum class DataPlace {
  volume,       // a new task has the data, or waits for it
  left_behind,  // a volume on one node, and Swarm may start the task on another
  task,         // it has no volume
};

struct RestartBound {
  double seconds = 0;
  double delay_s = 0, health_check_s = 0;  // the settings of the service that it includes
};

struct PartSummary {
  std::string id, kind;
  bool required = true;
  std::optional<bool> runs = true;  // nullopt: the report does not say
  std::string why_not;              // if it does not run, or is not checked
  std::vector<std::string> uses;
  DataPlace data_place = DataPlace::volume;                // of a quorum: `task` if that holds for one member
  std::map<std::string, StateRange> states;                // by level
  std::map<std::string, application::DataLost> data_lost;  // by level; empty: it has no data
  std::map<std::string, std::string> reasons;              // by level; clauses
  std::map<std::string, RestartBound> restarts;            // by level
  std::string data_lost_because;
  std::string only_fatal_node;  // empty if it has none, or several
};

/// As in `only_if`. Up to 0.5.0 a condition has only its part and its text.
struct ConditionSummary {
  std::string part;  // empty: the whole application
  std::string text, kind;
  std::vector<std::string> subject;
  double amount = 0;
};

struct StoredMount {
  std::string target;
  std::string reach;  // "none" if the service keeps no data there
  stackfile::MountSource source;
};

/// An entry of `stored_data`.
struct StoredData {
  std::vector<StoredMount> mounts;
  std::vector<std::string> constraints;
  std::string data_folder;       // in the container; empty if it is not known
  std::set<std::string> nodes;   // that may run it; empty if they are not known
  std::set<std::string> places;  // of those nodes, if its data stays in its zone or region
  bool on_each_node = false;
  bool disposable = false;
};

using PartKey = std::pair<std::string, std::string>;  // the kind and the id

struct DowntimeSummary {
  double minutes_per_year = 0;
  std::map<PartKey, double> by_part;
  std::map<std::string, double> rates;  // by level or place; empty up to 0.5.0
};

struct ManagersSummary {
  int count = 0, majority = 0;
  std::map<std::string, int> survive;                            // by level
  std::map<std::string, std::vector<std::string>> fatal_losses;  // by level, one of the smallest
};

struct ReportSummary {
  std::string name;
  bool complete = true;             // false: it lacks the states of the parts, the lost data and the availability
  bool shows_data = true;           // false: it lacks the stored data, the restarts and the kinds of its conditions
  std::vector<std::string> levels;  // of which it has several domains, from small to large
  std::set<std::string> single;     // levels of which it has only one
  std::map<std::string, application::State> verdict;
  std::vector<PartSummary> parts;               // without the members of quorums, and without those that are absent
  std::map<std::string, std::string> services;  // all, each with the id of its quorum or ""
  ManagersSummary managers;
  std::set<std::string> without_replicas;  // jobs, and services that are turned off
  bool services_unread = false;
  double heartbeat_s = 0;  // 0: the report does not say
  std::optional<DowntimeSummary> downtime;
  std::optional<std::vector<ConditionSummary>> conditions;
  bool names_stack = false;                       // `name` is known to be that of the stack
  std::map<std::string, StoredData> stored_data;  // by service
};

struct SummaryReading {
  std::optional<ReportSummary> summary;
  std::string error;  // why there is none, a clause: "it is not JSON"
};

SummaryReading read_report(std::string_view json);

}  // namespace planner::comparison
