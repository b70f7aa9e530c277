// Question: how long do single failures take the application down, with the worst placement?
// Idea: the evaluator says of each domain and machine whether its loss may stop or interrupt a part. If Swarm chooses
// the nodes, they cannot all do so at once: a part with m members, of which f must be lost, has at most m / f such
// places on each level. The costliest ones count. Parts add up, but no place counts twice.
//
// Example: a database with one task may be on any of four nodes. One node counts. Two such databases count two nodes,
// and six count four.
//
// Cost: the evaluator runs once for each domain of a part, and for each of its machines if the loss of one does
// anything. Source: own.
#include "planner/analysis/availability/single_failures.hpp"

#include <algorithm>
#include <cstdint>
#include <functional>
#include <numeric>

#include "planner/analysis/application/member_hosts.hpp"
#include "planner/analysis/availability/availability.hpp"
#include "planner/analysis/chance/loss_model.hpp"
#include "planner/analysis/chance/quorum_loss.hpp"

namespace planner::availability {
namespace {

using application::Outcome;
using application::Part;
using application::State;

constexpr double kSecondsPerYear = chance::kMinutesPerYear * 60;

bool is_measured(const model::Cluster& cluster, const Part& part) {
  return part.quorum && cluster.quorums[*part.quorum].measured;
}

/// Returns how long a store pauses when it survives the loss of a member.
model::Pauses pauses_of(const model::Cluster& cluster, const Part& part) {
  if (part.fails_over()) return {kFailoverSeconds, 0};
  if (!part.quorum) return {};
  const model::DataQuorum& quorum = cluster.quorums[*part.quorum];
  if (!quorum.measured) return {quorum.has_primary ? kFailoverSeconds : 0, 0};
  return {kMarginOnMeasured * quorum.measured->primary_s, kMarginOnMeasured * quorum.measured->other_s};
}

/// Returns the seconds that the restart delay and the health check add to any restart, also on a node that has
/// returned.
double own_waits_of(const Part& part) {
  double seconds = 0;
  for (const application::Group& group : part.members.groups) seconds = std::max(seconds, group.waits.after(1, false));
  return seconds;
}

double share_of_seconds(const Risk& risk, double seconds) {
  return std::min(1.0, risk.failures_per_year * seconds / kSecondsPerYear);
}

/// Returns false if the part may be hit although the loss takes none of its members.
bool hits_only_members(const application::Application& application, const Part& part,
                       const application::HostLoss& loss) {
  const auto is_hit_otherwise = [&](const application::Group& group) {
    return application::count_in(group.servers, loss.down) > 0 ||
           (group.free_capacity && group.free_capacity->at_deploy);
  };
  const bool uncertain =
      part.uncertainties.unsure && application::count_in(application.sets[*part.uncertainties.unsure], loss.down) > 0;
  const bool relies_on_unseen = !loss.places.empty() && part.members.up - part.members.unseen < part.members.needs;
  return !loss.partition && !uncertain && !relies_on_unseen &&
         std::ranges::none_of(part.members.groups, is_hit_otherwise);
}

/// Returns how many places of one level can each hold enough members to stop or to interrupt the part.
int fatal_places(const Part& part) {
  const int must_be_lost =
      part.uncertainties.if_lost ? 1 : std::max(1, part.members.up - part.members.unseen - part.members.needs + 1);
  return std::max(1, part.members.up / must_be_lost);
}

/// Returns 0 if the part is not interrupted, or only by a failover.
double seconds_of_pause(const Part& part, const Outcome& outcome) {
  if (outcome.state == State::recovers) return outcome.seconds.value_or(0);
  return part.kind == application::PartKind::entry ? outcome.seconds.value_or(0) : 0;
}

/// Returns true if no loss of one machine interrupts the part. One evaluation covers all machines, of which there may
/// be thousands.
bool ignores_machines(const model::Cluster& cluster, const application::Application& application, const Part& part) {
  if (pauses_of(cluster, part).primary_s > 0) return false;
  const application::AnyLoss one_machine{{std::string(model::name_of(model::Level::node)), 1}};
  const Outcome worst = application::outcome_of_any(application, cluster.topology, part, one_machine).worst;
  return worst.state == State::works && seconds_of_pause(part, worst) == 0;
}

void raise(Costs& costs, RiskIndex risk, double cost) {
  double& known = costs[risk];
  known = std::max(known, cost);
}

double sum_of_largest(std::vector<double> numbers, std::int64_t count) {
  const auto end = numbers.begin() + std::min<std::int64_t>(count, std::ssize(numbers));
  std::partial_sort(numbers.begin(), end, numbers.end(), std::greater<>());
  return std::accumulate(numbers.begin(), end, 0.0);
}

/// Returns the share that the chosen costs of one level add to the certain ones. The risks in `counted` add nothing.
double chosen_share(const SingleCosts& costs, const Costs& counted, const Risks& risks, std::size_t level) {
  const std::int64_t depth = risks.levels()[level].depth;
  double part_by_part = 0;
  std::int64_t places = 0;
  Costs of_any_part;
  for (const ChosenCosts& chosen : costs.chosen) {
    std::vector<double> added;
    for (const auto& [risk, cost] : chosen.costs) {
      if (risks[risk].level != level || counted.contains(risk)) continue;
      const auto certain = costs.certain.find(risk);
      added.push_back(std::max(0.0, cost - (certain == costs.certain.end() ? 0 : certain->second)));
      raise(of_any_part, risk, added.back());
    }
    if (!added.empty()) places += depth * chosen.places * chosen.parts;
    part_by_part += chosen.parts * sum_of_largest(std::move(added), depth * chosen.places);
  }
  std::vector<double> added;
  for (const auto& [risk, cost] : of_any_part) added.push_back(cost);
  return std::min(part_by_part, sum_of_largest(std::move(added), places));
}

double chosen_share(const SingleCosts& costs, const Costs& counted, const Risks& risks) {
  double share = 0;
  for (std::size_t level = 0; level < risks.levels().size(); ++level)
    share += chosen_share(costs, counted, risks, level);
  return share;
}

void merge(SingleCosts& costs, const SingleCosts& more) {
  for (const auto& [risk, cost] : more.certain) raise(costs.certain, risk, cost);
  costs.chosen.insert(costs.chosen.end(), more.chosen.begin(), more.chosen.end());
}

void add_chosen(SingleCosts& costs, ChosenCosts chosen) {
  if (!chosen.costs.empty()) costs.chosen.push_back(std::move(chosen));
}

}  // namespace

SingleFailures single_failures_of(const model::Cluster& cluster, const application::Application& application,
                                  const Risks& risks, const Part& part, std::span<const RiskIndex> risks_of_part,
                                  int alike) {
  SingleFailures failures;
  ChosenCosts stops{{}, fatal_places(part), alike};
  ChosenCosts restarts = stops;
  ChosenCosts failovers{{}, 1, alike};  // Only one member is the primary.
  ChosenCosts other_members{{}, part.members.up - 1, alike};
  const model::Pauses pauses = pauses_of(cluster, part);
  const double own_waits = own_waits_of(part);
  const bool determined = application::is_determined(application, part);
  const bool skips_machines = ignores_machines(cluster, application, part);
  for (const RiskIndex index : risks_of_part) {
    const Risk& risk = risks[index];
    if (skips_machines && !risk.what.domain) break;
    const application::HostLoss loss = application::loss_of(application, risk.what);
    const Outcome outcome = application::outcome_of(application, part, loss);
    const bool certain = determined || outcome.state == State::stops || !hits_only_members(application, part, loss);
    const double outage = std::max(risk.p, share_of_seconds(risk, own_waits));
    if (!outcome.promised()) {
      (certain ? failures.stops.certain : stops.costs)[index] = outage;
      continue;
    }
    if (risk.failures_per_year == 0) continue;
    // A pause ends at the latest when what has failed is back.
    const auto cost_of = [&](double seconds) { return std::min(outage, share_of_seconds(risk, seconds)); };
    if (const double seconds = seconds_of_pause(part, outcome); seconds > 0)
      (certain ? failures.pauses.certain : restarts.costs)[index] = cost_of(seconds);
    if (outcome.left == part.members.up || pauses.primary_s == 0) continue;
    failovers.costs[index] = cost_of(pauses.primary_s);
    if (pauses.other_s > 0)
      (determined ? failures.pauses.certain : other_members.costs).emplace(index, cost_of(pauses.other_s));
    failures.fails_over = !is_measured(cluster, part);
  }
  add_chosen(failures.stops, std::move(stops));
  add_chosen(failures.pauses, std::move(restarts));
  add_chosen(failures.pauses, std::move(failovers));
  add_chosen(failures.pauses, std::move(other_members));
  return failures;
}

void merge(SingleFailures& failures, const SingleFailures& more) {
  merge(failures.stops, more.stops);
  merge(failures.pauses, more.pauses);
  failures.fails_over = failures.fails_over || more.fails_over;
}

double share_of(const SingleFailures& failures, const Risks& risks, double share_of_several) {
  const Costs& fatal = failures.stops.certain;
  double stopped = std::min(1.0, share_of_several + chosen_share(failures.stops, fatal, risks));
  for (const auto& [risk, p] : fatal) stopped = chance::either_fails(stopped, p);

  double paused = chosen_share(failures.pauses, fatal, risks);
  for (const auto& [risk, cost] : failures.pauses.certain) paused += fatal.contains(risk) ? 0 : cost;
  return std::min(1.0, stopped + paused);
}

}  // namespace planner::availability
