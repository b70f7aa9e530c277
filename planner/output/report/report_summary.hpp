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

namespace planner::report {

/// A report of 0.4.0 says only which losses stop a part, and what the worst state of any part is.
struct StateRange {
  application::State best = application::State::works;
  application::State worst = application::State::works;
};

/// Where a part with data keeps it, from the best to the worst.
enum class DataPlace {
  volume,       // a new task has the data, or waits for it
  left_behind,  // a volume on one node, and Swarm may start the task on another
  task,         // it has no volume
};

struct PartSummary {
  std::string id, kind;
  bool required = true;
  std::optional<bool> runs = true;  // nullopt: the report does not say
  std::string why_not;              // if it does not run
  std::vector<std::string> uses;
  DataPlace data_place = DataPlace::volume;                // of a quorum: `task` if that holds for one member
  std::map<std::string, StateRange> states;                // by level
  std::map<std::string, application::DataLost> data_lost;  // by level; empty: it has no data
};

struct ReportSummary {
  std::string name;
  bool complete = true;             // false: it lacks the states of the parts, the lost data and the availability
  std::vector<std::string> levels;  // of which it has several domains, from small to large
  std::set<std::string> single;     // levels of which it has only one
  std::map<std::string, application::State> verdict;
  std::vector<PartSummary> parts;               // without the members of quorums, and without those that are absent
  std::map<std::string, int> managers_survive;  // by level
  std::set<std::string> without_replicas;       // jobs, and services that are turned off
  bool services_unread = false;
  std::optional<double> minutes_per_year;
  std::optional<std::set<std::pair<std::string, std::string>>> conditions;  // the part or "", and the text
};

struct SummaryReading {
  std::optional<ReportSummary> summary;
  std::string error;  // why there is none, a clause: "it is not JSON"
};

SummaryReading read_report(std::string_view json);

}  // namespace planner::report
