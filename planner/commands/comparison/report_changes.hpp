#pragma once
// Compares an earlier report with the present one for `report --against`, and prints what changed and what got worse. A
// report's verdict says which failures an application on a Swarm survives. A part is one thing that the application
// needs, such as a service, a replicated cluster or the managers. A level is a kind of failure domain, such as "node"
// or "zone". A state says what the loss of one such domain does to a part: "works", "recovers" (by itself, after an
// interruption), "unknown", "may_stop" (depending on where Swarm has placed the tasks) or "stops", from best to worst.
#include <cstdint>
#include <string>
#include <variant>
#include <vector>

#include "planner/commands/comparison/report_summary.hpp"

namespace planner::comparison {

/// An aspect says what has changed, and what the values ReportChange::before and ReportChange::after mean. Equally
/// severe changes are printed in this order.
enum class Aspect : std::uint8_t {
  /// A deploy may leave data behind. The values say where the service had its data, and where it now looks for it.
  data_left,
  /// The part has begun or ceased to work while nothing is lost. The values are "works" and "stops".
  runs,
  /// All nodes are now, or are no longer, in one domain of the level. The values are states.
  one_domain,
  /// A loss has another effect on the part. The values are states, and a new part has no `before`.
  state,
  /// A permanent loss destroys more or less data: "none", "recent" (the last writes), "unknown" or "all". A part
  /// without data has no value.
  data_lost,
  /// The data is stored differently: in a "volume", in a volume that is "left_behind" on its node if the task moves, or
  /// only in the container of the "task".
  volume,
  /// The longest restart time has changed. The values are seconds.
  restart,
  /// The managers survive the loss of more or fewer domains. The values are those counts.
  managers,
  /// The expected downtime has changed. The values are minutes a year.
  availability,
  /// A condition of the verdict ("holds only if ...") is new or gone. Its text is in `after` if it is new, and in
  /// `before` if it is gone.
  condition,
  /// A part is new, is gone, or has another role. The values are "required" or "optional" where the part exists.
  part,
  /// A part was renamed. The values are its names.
  name,
};

/// The value is std::monostate if the report has nothing to compare.
using ChangedValue = std::variant<std::monostate, std::string, double>;

struct ReportChange {
  Aspect aspect = Aspect::state;
  /// The id of the part is empty if the change concerns the whole application.
  std::string part = {};
  /// The kind of the part is named as in the JSON report, for example "service".
  std::string kind = {};
  /// The change applies to losses of this level, such as "zone". The string is empty if it applies to no specific
  /// level.
  std::string loss = {};
  ChangedValue before = {}, after = {};
  bool worse = false;
  /// This rank orders ReportChanges::changes. A higher one means a worse present state.
  int gravity = 0;
  /// The reason is worded to follow "because". For Aspect::data_left, it describes the whole change in sentences.
  std::string why = {};
  /// If the deploy certainly leaves data behind, these words say where and why. They follow the word "behind".
  std::string left_behind = {};
};

struct ReportChanges {
  /// The name of the cluster comes from the present report.
  std::string name;
  /// If false, the earlier report has no services, because its compose files had errors.
  bool services_compared = true;
  /// If true, a change may come from a release with other checks, and not from the user's files.
  bool checks_differ = false;
  /// The earlier report has these topics, and only they were compared.
  ReportTopics topics;
  /// The changes with `worse` come first. Within both groups, Aspect::data_left leads, followed by falling `gravity`.
  std::vector<ReportChange> changes;

  /// Returns true if anything got worse.
  bool worse() const { return !changes.empty() && changes.front().worse; }
};

/// Lists the differences between two parsed JSON reports. `after` is the present one.
ReportChanges compare_reports(const ReportSummary& before, const ReportSummary& after);

/// Returns the name of a part for use in a sentence, such as "web", "the database" or "the Swarm".
std::string part_words(const std::string& kind, const std::string& id);

/// Returns a paragraph for each change that is worse, or for each other one.
std::vector<std::string> change_paragraphs(const std::vector<ReportChange>& changes, bool worse);

/// Returns the changes in the `format` "text", "markdown" or "json". `file` is the path of the earlier report, for the
/// title. Plain text is wrapped at `columns`.
std::string print_changes(const ReportChanges& changes, const std::string& file, std::string_view format, int columns);

}  // namespace planner::comparison
