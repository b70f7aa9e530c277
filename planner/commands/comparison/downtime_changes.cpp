// Compares restart times and yearly downtime. The side effects of a fix do not count as worse: a part that no longer
// stops may run in more places, a manager that now runs tasks may be lost with them, and the heartbeat that the earlier
// report demanded slows every restart.
#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <optional>

#include "planner/base/text/wording.hpp"
#include "planner/commands/comparison/aspects.hpp"

namespace planner::comparison {
namespace {

constexpr double kWorseRestart = 1.5;  // A restart is worse if its bound grows by more than this factor.
constexpr double kWorseShare = 0.01;   // Downtime must change by more than this share to be reported.
constexpr double kWorseMinutes = 1;    // Downtime must also change by more than this many minutes a year.
constexpr double kUsualWaits = 65;     // These seconds cover Docker's restart delay and a health check each minute.

double demanded_heartbeat(const ReportSummary& before) {
  for (const ConditionSummary& condition : before.conditions)
    if (condition.kind == model::kHeartbeatCondition) return condition.amount;
  return before.heartbeat_s;
}

/// Returns the seconds that the part's own settings add to a restart, or nullopt if the report shows no restart.
std::optional<double> own_waits_of(const PartSummary& part) {
  if (part.restarts.empty()) return std::nullopt;
  return part.restarts.begin()->second.delay_s + part.restarts.begin()->second.health_check_s;
}

class Repairs {
 public:
  explicit Repairs(const ReportPair& reports)
      : reports_(reports), too_slow_(reports.after.heartbeat_s > demanded_heartbeat(reports.before)) {}

  /// Returns true if the part may take longer because of a fix, and not because of a setting that nothing demanded.
  bool explain(const PartSummary& part) const {
    const std::optional<double> waits = own_waits_of(part);
    if (!waits) return reports_.is_better(part.id);
    const PartSummary* earlier = reports_.earlier_part(part);
    if (earlier == nullptr || too_slow_ || *waits > own_waits_of(*earlier).value_or(kUsualWaits)) return false;
    return reports_.has_better_part() || reports_.after.heartbeat_s > reports_.before.heartbeat_s;
  }

 private:
  const ReportPair& reports_;
  bool too_slow_;  // The heartbeat period is longer than the earlier report demanded.
};

std::string why_restart_is_slower(const ReportPair& reports, const RestartBound& earlier, const RestartBound& now) {
  std::vector<std::string> causes;
  const auto add = [&](std::string_view what, double before_s, double after_s) {
    if (after_s > before_s) causes.push_back(fmt::format("{} went from {:g} s to {:g} s", what, before_s, after_s));
  };
  add("its restart delay", earlier.delay_s, now.delay_s);
  add("the wait for its first health check", earlier.health_check_s, now.health_check_s);
  add("the heartbeat", reports.before.heartbeat_s, reports.after.heartbeat_s);
  return causes.empty() ? "one loss can now take the leader of the managers with it, or several of its nodes"
                        : text::join(causes, " and ");
}

/// The report gives one bound for a part, which is the longest of all levels.
std::optional<ReportChange> restart_change(const ReportPair& reports, const Repairs& repairs, const PartSummary& before,
                                           const PartSummary& after) {
  RestartBound earlier;
  RestartBound now;
  for (const auto& [level, bound] : before.restarts) {
    if (bound.seconds > earlier.seconds) earlier = bound;
    const auto found = after.restarts.find(level);
    if (found != after.restarts.end() && found->second.seconds > now.seconds) now = found->second;
  }
  const bool slower = now.seconds > kWorseRestart * earlier.seconds;
  if (now.seconds == 0 || (!slower && earlier.seconds <= kWorseRestart * now.seconds)) return std::nullopt;
  return ReportChange{.aspect = Aspect::restart,
                      .part = after.id,
                      .kind = after.kind,
                      .before = earlier.seconds,
                      .after = now.seconds,
                      .worse = slower && !repairs.explain(after),
                      .why = slower ? why_restart_is_slower(reports, earlier, now) : ""};
}

double minutes_in(const DowntimeSummary& downtime, const PartKey& part) {
  const auto found = downtime.by_part.find(part);
  return found == downtime.by_part.end() ? 0 : found->second;
}

/// Returns the minutes a year by which the downtime has grown, apart from the side effects of fixes.
double unexplained_growth(const ReportPair& reports, const Repairs& repairs, const DowntimeSummary& before,
                          const DowntimeSummary& after) {
  std::set<PartKey> explained;
  for (const PartSummary& part : reports.after.parts)
    if (repairs.explain(part)) explained.emplace(part.kind, part.id);
  double of_repairs = 0;
  double of_another_part = 0;
  for (const auto& [part, minutes] : after.by_part)
    if (explained.contains(part))
      of_repairs += minutes;
    else
      of_another_part =
          std::max(of_another_part, minutes - minutes_in(before, {part.first, reports.earlier_name(part.second)}));
  return std::max(of_another_part, after.minutes_per_year - before.minutes_per_year - of_repairs);
}

std::vector<std::string> raised_rates(const DowntimeSummary& before, const DowntimeSummary& after) {
  std::vector<std::string> raised;
  for (const auto& [of, p] : after.rates)
    if (const auto earlier = before.rates.find(of); earlier == before.rates.end() || p > earlier->second)
      raised.push_back(of);
  return raised;
}

std::string why_downtime_grows(const ReportPair& reports, const DowntimeSummary& before, const DowntimeSummary& after) {
  if (const std::vector<std::string> raised = raised_rates(before, after); !raised.empty())
    return "the spec has a new or higher failure rate for " + text::enumerate(raised);
  std::string why = "the services may now be in more locations, each of which can fail";
  double largest = kWorseShare * (after.minutes_per_year - before.minutes_per_year);
  for (const auto& [part, minutes] : after.by_part) {
    const auto& [kind, id] = part;
    const double growth = minutes - minutes_in(before, {kind, reports.earlier_name(id)});
    if (growth <= largest) continue;
    largest = growth;
    why = fmt::format("{} may be down for {} more", part_words(kind, id), text::downtime(growth));
  }
  return why;
}

std::optional<ReportChange> availability_change(const ReportPair& reports, const Repairs& repairs) {
  const std::optional<DowntimeSummary>&before = reports.before.downtime, &after = reports.after.downtime;
  if (!before && !after) return std::nullopt;
  ReportChange change{.aspect = Aspect::availability};
  if (before) change.before = before->minutes_per_year;
  if (after) change.after = after->minutes_per_year;
  if (!before || !after) return change;

  const double growth = after->minutes_per_year - before->minutes_per_year;
  const double noticeable = std::max(kWorseShare * before->minutes_per_year, kWorseMinutes);
  if (std::abs(growth) <= noticeable) return std::nullopt;
  if (growth < 0) return change;
  change.worse =
      !raised_rates(*before, *after).empty() || unexplained_growth(reports, repairs, *before, *after) > noticeable;
  change.why = why_downtime_grows(reports, *before, *after);
  return change;
}

}  // namespace

std::vector<ReportChange> downtime_changes(const ReportPair& reports) {
  const Repairs repairs(reports);
  std::vector<ReportChange> changes;
  for (const PartSummary& part : reports.after.parts)
    if (const PartSummary* earlier = reports.earlier_part(part))
      if (std::optional<ReportChange> change = restart_change(reports, repairs, *earlier, part))
        changes.push_back(std::move(*change));
  if (std::optional<ReportChange> change = availability_change(reports, repairs)) changes.push_back(std::move(*change));
  return changes;
}

}  // namespace planner::comparison
