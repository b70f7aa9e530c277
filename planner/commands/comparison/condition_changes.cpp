// Compares the conditions of two reports. A condition demands something of each of its subjects. It is new only if no
// earlier condition, of any part, made that demand: a second service on the same file server demands nothing new.
#include <algorithm>

#include "planner/base/text/wording.hpp"
#include "planner/commands/comparison/aspects.hpp"

namespace planner::comparison {
namespace {

/// Indexes the conditions of one report. Renamed parts are indexed under their names in the earlier report.
class KnownConditions {
 public:
  /// `reports` and `conditions` must outlive this object.
  KnownConditions(const ReportPair& reports, const std::vector<ConditionSummary>& conditions) : reports_(reports) {
    for (const ConditionSummary& condition : conditions) {
      texts_.insert(condition.text);
      for (const Demand& demand : demands_of(condition))
        amounts_[demand] = std::max(amounts_[demand], condition.amount);
    }
  }

  /// Returns true if the indexed conditions demand everything that `condition`, from the present report, demands.
  bool imply(const ConditionSummary& condition) const {
    return std::ranges::all_of(demands_of(condition), [&](const Demand& demand) {
      const auto found = amounts_.find(demand);
      return found != amounts_.end() && found->second >= condition.amount;
    });
  }

  /// Returns true if the indexed conditions make the same kind of demand on at least one subject of `condition`.
  bool overlap(const ConditionSummary& condition) const {
    return std::ranges::any_of(demands_of(condition), [&](const Demand& demand) { return amounts_.contains(demand); });
  }

  bool has_text(const std::string& text) const { return texts_.contains(text); }

 private:
  using Demand = std::pair<std::string, std::string>;  // A demand is a kind of condition and one subject.

  std::vector<Demand> demands_of(const ConditionSummary& condition) const {
    if (condition.subject.empty()) return {Demand(condition.kind, "")};
    std::vector<Demand> demands;
    for (const std::string& subject : condition.subject)
      demands.emplace_back(condition.kind, reports_.earlier_name(subject));
    return demands;
  }

  const ReportPair& reports_;
  std::map<Demand, double> amounts_;
  std::set<std::string_view> texts_;
};

bool managers_survive_more(const ReportPair& reports) {
  return std::ranges::any_of(reports.after.managers.survive, [&](const auto& now) {
    const auto earlier = reports.before.managers.survive.find(now.first);
    return earlier != reports.before.managers.survive.end() && now.second > earlier->second;
  });
}

bool comes_with_repair(const ReportPair& reports, const ConditionSummary& condition) {
  if (condition.kind == model::kHeartbeatCondition && managers_survive_more(reports)) return true;
  // This condition belongs to no part, and a recipe adds it for its password.
  if (condition.kind == model::kVariablesCondition) return reports.has_better_part();
  return reports.is_better(condition.part);
}

/// Returns the conditions that are the price of an improvement. They do not count as worse, and neither does the same
/// demand by another part.
std::vector<ConditionSummary> conditions_of_better_parts(const ReportPair& reports) {
  std::vector<ConditionSummary> found;
  for (const ConditionSummary& condition : reports.after.conditions)
    if (comes_with_repair(reports, condition)) found.push_back(condition);
  return found;
}

}  // namespace

std::vector<ReportChange> condition_changes(const ReportPair& reports) {
  std::vector<ConditionSummary> accepted = conditions_of_better_parts(reports);
  std::ranges::copy(reports.before.conditions, std::back_inserter(accepted));

  const KnownConditions earlier(reports, reports.before.conditions);
  const KnownConditions present(reports, reports.after.conditions);
  const KnownConditions harmless(reports, accepted);

  std::vector<ReportChange> changes;
  for (const ConditionSummary& condition : reports.after.conditions) {
    if (earlier.imply(condition)) continue;
    // The text of a storage condition names the volumes, but its subject names their servers.
    const bool hides_subject = condition.kind == model::kStorageCondition;
    changes.push_back({.aspect = Aspect::condition,
                       .part = condition.part,
                       .after = condition.text,
                       .worse = !harmless.imply(condition),
                       .why = hides_subject ? "it uses " + text::enumerate(condition.subject) : ""});
  }
  std::set<std::string> stopped;  // The report omits the conditions of stopped parts, but they still matter.
  for (const PartSummary& part : reports.after.parts)
    if (!part.runs) stopped.insert(part.id);
  for (const ConditionSummary& condition : reports.before.conditions)
    if (!present.overlap(condition) && !present.has_text(condition.text) && !stopped.contains(condition.part))
      changes.push_back({.aspect = Aspect::condition, .part = condition.part, .before = condition.text});
  return changes;
}

}  // namespace planner::comparison
