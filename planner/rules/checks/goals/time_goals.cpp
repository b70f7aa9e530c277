// Goals on downtime and latency, and the failure rates behind them.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/text/wording.hpp"
#include "planner/base/toml_text/typed_number.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/wording/availability_words.hpp"
#include "planner/rules/wording/part_findings.hpp"
#include "planner/rules/wording/placement_fix.hpp"

namespace planner::rules::availability_goal_missed {
namespace {

/// Returns the part that causes `downtime`. For shared storage, returns the first service that uses such storage.
const application::Part& part_of(const Facts& facts, const availability::PartDowntime& downtime) {
  return *std::ranges::find_if(facts.application.parts, [&](const application::Part& part) {
    if (downtime.id == availability::kSharedStorageId) return !part.service.data.systems.empty();
    return part.kind == downtime.kind && part.id == downtime.id;
  });
}

std::vector<std::string> services_most_down(const Facts& facts) {
  const availability::Availability& found = *facts.availability;
  for (const auto& downtime : found.never_guaranteed.empty() ? found.by_part : found.never_guaranteed)
    if (std::vector<std::string> services = services_in(facts.cluster, part_of(facts, downtime)); !services.empty())
      return services;
  return {};
}

std::string help(const Facts& facts) {
  const availability::PartDowntime* cause = facts.availability->main_cause();
  if (cause != nullptr && cause->id == availability::kSharedStorageId)
    return "use shared storage that fails less often, such as a replicated one; or lower the goal";
  const std::string own = cause == nullptr ? "" : part_fix_words(facts, part_of(facts, *cause));
  return own.empty() ? "`swarmplan report` says what to change; or lower the goal" : own;
}

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  const std::optional<model::AvailabilityGoal>& goal = facts.cluster.goals.availability;
  if (!goal || availability::meets(facts.availability, *goal)) return {};
  if (!facts.availability)
    return {{.message = {fmt::format("the goal of {} % availability could not be judged", goal->percent),
                         "the spec does not say how often anything fails"},
             .where = goal->where,
             .help = R"(give figures in [availability], such as node = { mtbf = "1y", mttr = "2h" })"}};
  const availability::PartDowntime* cause = facts.availability->main_cause();
  return {{.message = {fmt::format("the goal of {} % availability is missed", goal->percent),
                       missed_availability_words(*facts.availability, *goal)},
           .where = goal->where,
           .place = cause == nullptr ? "" : cause->id,
           .help = help(facts),
           .services = services_most_down(facts)}};
}

}  // namespace planner::rules::availability_goal_missed

namespace planner::rules::downtime_goal_missed {
namespace {

/// No manager is outside of the place.
bool holds_all_managers(const Facts& facts, std::string_view place) {
  return std::ranges::any_of(facts.quorum->domains, [&](const quorum::DomainQuorum& each) {
    return each.left == 0 && facts.cluster.topology.domains[each.domain].id == place;
  });
}

std::string help(const Facts& facts) {
  const chance::QuorumLoss& loss = *facts.loss;
  if (loss.with_links && *loss.with_links > 2 * loss.total.probability)
    return fmt::format(
        "most of it comes from links: without them it would be {} a year; add a second path between the sides",
        text::minutes(loss.total.probability * chance::kMinutesPerYear));
  std::string text;
  if (!loss.importance.empty()) {
    const auto& [id, level, birnbaum] = loss.importance.front();
    text = holds_all_managers(facts, id) && level != "node"
               ? fmt::format("{} holds all managers, so its failure loses the quorum: put some into a second {}", id,
                             level)
               : fmt::format("{} contributes most: move managers out of it", id);
  }
  if (loss.one_more_zone && loss.one_more_zone->probability < loss.total.probability)
    text += fmt::format("{}one more zone with {} would make it {} a year", text.empty() ? "" : "; ",
                        loss.one_more_zone->moved_from.empty()
                            ? "one more manager"
                            : fmt::format("a manager from {}", loss.one_more_zone->moved_from),
                        text::minutes(loss.one_more_zone->probability * chance::kMinutesPerYear));
  return text.empty() ? "spread the managers over more locations, or raise the goal" : text;
}

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  const std::optional<model::StatedTime>& goal = facts.cluster.goals.downtime;
  if (!goal || !facts.quorum) return {};
  const double limit = goal->seconds / 60;
  if (!facts.loss)
    return {{.message = {fmt::format("the goal of at most {} a year without a quorum could not be judged",
                                     text::minutes(limit)),
                         "the spec does not say how often anything fails"},
             .where = goal->where,
             .help = "give figures in [availability], such as zone = { mtbf = \"1y\", mttr = \"4h\" }"}};
  const double probability = facts.loss->with_links.value_or(facts.loss->total.probability);
  if (facts.limits.downtime->met) return {};
  return {{.message = {fmt::format("the goal of at most {} a year without a quorum is missed", text::minutes(limit)),
                       fmt::format("{} are expected, a chance of {:.2g} at any moment{}",
                                   text::minutes(facts.limits.downtime->found), probability,
                                   facts.loss->with_links ? ", failing links included" : "")},
           .where = goal->where,
           .place = facts.loss->importance.empty() ? "" : facts.loss->importance.front().id,
           .help = help(facts)}};
}

}  // namespace planner::rules::downtime_goal_missed

namespace planner::rules::failure_rate_implausible {
namespace {

constexpr double kMostlyDown = 0.5;
constexpr double kSecondsPerHour = 3600;
constexpr double kDaysPerMonth = 30;

std::string fix_of_rate(const model::StatedRate& rate) {
  if (!rate.mtbf_s)
    return "p is the fraction of the time that it is down, not up: write p = " +
           toml_text::number_to_write("p", fmt::format("{}", rate.p));
  const double minutes = *rate.mtbf_s / 60;
  const double repair_s = *rate.mtbf_s * rate.p / (1 - rate.p);
  const bool is_swapped = *rate.mtbf_s >= kSecondsPerHour || repair_s >= 7 * 24 * kSecondsPerHour;
  if (is_swapped) return "swap the two values: mtbf is the time between failures, and mttr the time until the repair";
  if (minutes < 1) return R"(mtbf is the time between two failures, such as "180d")";
  return fmt::format(R"(the unit m means minutes; for {:g} months, write mtbf = "{:g}d")", minutes,
                     minutes * kDaysPerMonth);
}

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  for (const model::StatedRate& rate : facts.cluster.rates) {
    const bool fails_all_the_time = rate.mtbf_s && *rate.mtbf_s < kSecondsPerHour;
    // A rate of exactly 1 is a way to ask what is left without that place.
    if (rate.p == 1 || (rate.p <= kMostlyDown && !fails_all_the_time)) continue;
    const std::string how_often =
        rate.mtbf_s ? fmt::format("fails after {} and ", text::minutes(*rate.mtbf_s / 60)) : "";
    findings.push_back({.message = fmt::format("the failure rate of {} says that it {}is down for {:.4g} % of the "
                                               "time, so the figures that follow from it are of no use",
                                               rate.of.empty() ? "this link" : rate.of, how_often, 100 * rate.p),
                        .where = rate.where,
                        .help = fix_of_rate(rate)});
  }
  return findings;
}

}  // namespace planner::rules::failure_rate_implausible

namespace planner::rules::latency_goal_missed {

std::vector<text::Finding> check(const Facts& facts) {
  const std::optional<model::StatedTime>& goal = facts.cluster.goals.commit_latency;
  if (!goal || !facts.quorum) return {};
  const double limit = goal->seconds * 1000;
  if (!facts.latency.latency) {
    const std::string& reason = facts.latency.reason;
    return {{.message = {fmt::format("the goal to commit in {} could not be judged", text::milliseconds(limit)),
                         reason.empty() ? "the spec gives no round-trip time" : reason},
             .where = goal->where,
             .help = "give rtt_ms in [[links]], a matrix in [latency], or a location to every region"}};
  }
  const links::Latency& latency = *facts.latency.latency;
  if (facts.limits.commit_latency->met) return {};
  const auto worst = std::ranges::max_element(latency.leaders, {}, &links::Leader::commit_ms);
  const std::string& place = facts.cluster.topology.places[worst->place].id;
  return {
      {.message =
           {fmt::format("the goal to commit in {} is missed", text::milliseconds(limit)),
            fmt::format(
                "with the leader in {} a change takes {}{}, the round trip to the {} of {} managers that must write it",
                place, text::milliseconds(latency.worst_ms), latency.estimated ? " (estimated from coordinates)" : "",
                facts.quorum->majority, facts.quorum->managers)},
       .where = goal->where,
       .place = place,
       .help = managers_fix(facts)}};
}

}  // namespace planner::rules::latency_goal_missed
