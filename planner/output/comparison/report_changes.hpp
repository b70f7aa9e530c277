#pragma once
// What differs between two reports, and whether it is worse.
#include <cstdint>
#include <string>
#include <variant>
#include <vector>

#include "planner/output/comparison/report_summary.hpp"

namespace planner::comparison {

/// In the order in which changes are told.
enum class Aspect : std::uint8_t {
  data_left,     // where the service had its data, and where it now looks for it
  runs,          // the states without a loss: "works" and "stops"
  one_domain,    // all nodes are now in one domain of the level; states
  state,         // `before` is null for a new part
  data_lost,     // names of DataLost; null on a side where the part has no data
  volume,        // names of DataPlace
  restart,       // its bound in seconds
  managers,      // how many losses they survive
  availability,  // minutes a year
  condition,     // its text, on the side that has it
  part,          // "required", "optional", or null on the side that lacks it
  name,          // of a part that is renamed
};

using ChangedValue = std::variant<std::monostate, std::string, double>;

struct ReportChange {
  Aspect aspect = Aspect::state;
  std::string part = {};  // empty: the whole application
  std::string kind = {};
  std::string loss = {};  // the level; empty: it belongs to none
  ChangedValue before = {}, after = {};
  bool worse = false;
  bool exact = true;     // false: the earlier report shows only that the state was no worse, or no better
  int gravity = 0;       // the higher, the worse it is now
  std::string why = {};  // the reason, as a clause; of Aspect::data_left, the whole change in sentences
};

struct ReportChanges {
  std::string name;
  bool complete = true;               // false: the earlier report lacks some of what is compared
  bool services_compared = true;      // false: the earlier report could not read them
  bool data_compared = true;          // false: the earlier report lacks the volumes, the folders and the restarts
  std::vector<ReportChange> changes;  // the worst first

  bool worse() const { return !changes.empty() && changes.front().worse; }
};

/// `after` must be complete.
ReportChanges compare_reports(const ReportSummary& before, const ReportSummary& after);

/// "web", "the entry", "the Swarm".
std::string part_words(const std::string& kind, const std::string& id);

/// `format`: text, markdown or json. `file` has the earlier report. `columns`: of the text.
std::string print_changes(const ReportChanges& changes, const std::string& file, std::string_view format, int columns);

}  // namespace planner::comparison
