// Question: which share of the time is some required part down, with the placement that is worst?
// Model: domains and machines fail independently, as for the loss of the quorum. A part is down while the evaluator
// does not guarantee that it works or recovers, and for the time of the restart or failover after each single failure.
// Idea: single failures cause nearly all of that time, and are counted place by place (single_failures.cpp). Of several
// failures at once, the states are searched where the placement does not matter and the machines are few
// (state_search.cpp), and bounded elsewhere (several_failures.cpp).
//
// Example: nodes are down for 120 minutes a year, and so are zones. A database with one task is down for 240 minutes.
// Three managers in three zones add a third of a minute.
//
// Cost: the work is about that of the verdict, plus a limited number of evaluations for the search. Source: own.
#include "planner/analysis/availability/availability.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "planner/analysis/application/conditions.hpp"
#include "planner/analysis/availability/manager_failures.hpp"
#include "planner/analysis/availability/several_failures.hpp"
#include "planner/analysis/availability/single_failures.hpp"
#include "planner/analysis/chance/loss_model.hpp"
#include "planner/analysis/chance/quorum_loss.hpp"

namespace planner::availability {
namespace {

using application::Part;

constexpr std::int64_t kMostEvaluations = 400'000;
constexpr std::int64_t kFewestEvaluations = 1'000;
/// The limit counts machines. All of them must fail, which is negligibly rare for a larger number.
constexpr std::ptrdiff_t kMostSearchedForRestarts = 8;

/// Holds the results for one representative of a set of equivalent parts.
struct PartEstimate {
  PartAtRisk at_risk;  // The risks that alone are certain to stop the part are left out.
  SingleFailures single;
  bool searched = false;
  chance::LossProbability several = {};
};

double upper_bound_of(const chance::LossProbability& found) { return found.probability + found.error_bound; }

bool all_restart(const Part& part) {
  return std::ranges::all_of(part.members.groups, [&](const auto& group) { return restarts_elsewhere(part, group); });
}

class DowntimeFinder {
 public:
  DowntimeFinder(const model::Cluster& cluster, application::Application application)
      : cluster_(cluster), application_(std::move(application)), risks_(cluster, application_) {
    // The managers and the services of the entry are required parts themselves.
    application_.assumes_quorum = true;
    for (Part& part : application_.parts) part.dependencies.includes.clear();
  }

  Availability find() {
    Availability found{set_aside_parts_never_guaranteed()};
    const std::vector<std::vector<Part*>> alike = required_parts();
    const std::int64_t evaluations = std::max(kFewestEvaluations, kMostEvaluations / (std::ssize(alike) + 1));
    std::vector<PartEstimate> all;
    for (const std::vector<Part*>& parts : alike) {
      const PartEstimate& estimate =
          all.emplace_back(estimate_part(*parts.front(), static_cast<int>(parts.size()), evaluations));
      if (const double minutes = minutes_of_one(estimate); minutes > 0)
        for (const Part* part : parts) found.by_part.push_back({part->kind, part->id, minutes});
      found.counts_failovers = found.counts_failovers || estimate.single.fails_over;
    }
    found.minutes_per_year = minutes_of_all(all, alike);
    add_shared_storage(found);
    std::ranges::stable_sort(found.by_part, std::greater<>(), &PartDowntime::minutes_per_year);
    return found;
  }

 private:
  std::vector<PartDowntime> set_aside_parts_never_guaranteed() {
    std::vector<PartDowntime> found;
    const application::HostLoss none = application::with_links(application_, {});
    const auto is_guaranteed = [&](const Part& part) { return outcome_of(application_, part, none).promised(); };
    for (Part& part : application_.parts) {
      if (!part.required || is_guaranteed(part)) continue;
      found.push_back({part.kind, part.id, chance::kMinutesPerYear});
      part.uncertainties.always.reset();
      part.required = is_guaranteed(part);
    }
    return found;
  }

  /// Each storage system fails independently of the layout, and its failure stops the application.
  void add_shared_storage(Availability& found) const {
    const std::set<std::size_t> quorums = application::required_quorums(application_);
    const bool on_hosts = cluster_.control == model::Control::decentralized;  // The hosts represent their services.
    stackfile::StorageServers servers(cluster_.topology);
    std::set<std::string> systems;
    for (const Part& part : application_.parts)
      if (on_hosts || application::counts_for_verdict(part, quorums))
        systems.insert(part.service.data.systems.begin(), part.service.data.systems.end());
    double share = 0;
    for (const std::string& system : systems) {
      if (servers.node_named(system)) continue;
      found.shared_storage.push_back(system);
      share = chance::either_fails(share, cluster_.shared_storage_p.value_or(0));
    }
    if (share == 0) return;
    found.by_part.push_back(
        {application::PartKind::storage, std::string(kSharedStorageId), share * chance::kMinutesPerYear});
    found.minutes_per_year += share * (chance::kMinutesPerYear - found.minutes_per_year);
  }

  /// Returns the required parts in sets of equivalent ones. A quorum has its own set, because its system matters too.
  std::vector<std::vector<Part*>> required_parts() {
    const std::vector<std::size_t> first = application::first_alike(application_);
    std::map<std::size_t, std::vector<Part*>> by_first;
    for (std::size_t i = 0; i < first.size(); ++i)
      if (Part& part = application_.parts[i]; part.required && part.members.needs > 0)
        by_first[part.quorum ? i : first[i]].push_back(&part);
    std::vector<std::vector<Part*>> alike;
    alike.reserve(by_first.size());
    for (auto& [number, parts] : by_first) alike.push_back(std::move(parts));
    return alike;
  }

  bool can_be_searched(const PartEstimate& estimate) const {
    const auto is_machine = [&](RiskIndex index) { return !risks_[index].what.domain; };
    const std::ptrdiff_t machines = std::ranges::count_if(estimate.at_risk.risks, is_machine);
    const Part& part = *estimate.at_risk.part;
    if (application::is_determined(application_, part)) return at(machines) <= kMostSearchedMachines;
    return all_restart(part) && estimate.single.stops.chosen.empty() && machines <= kMostSearchedForRestarts;
  }

  PartEstimate estimate_part(Part& part, int alike, std::int64_t evaluations) const {
    std::vector<RiskIndex> risks = risks_.of(part);
    SingleFailures single = single_failures_of(cluster_, application_, risks_, part, risks, alike);
    std::erase_if(risks, [&](RiskIndex index) { return single.stops.certain.contains(index); });
    // The single failures already count every loss of the part's storage server.
    if (part.members.groups.size() == 1) part.members.groups.front().servers.clear();

    PartEstimate estimate{{&part, std::move(risks)}, std::move(single)};
    estimate.searched = can_be_searched(estimate);
    if (estimate.searched)
      estimate.several = search_states(application_, risks_, std::span(&estimate.at_risk, 1), evaluations);
    else if (const auto counted = count_manager_failures(application_, risks_, estimate.at_risk))
      estimate.several.probability = upper_bound_of(*counted);
    else
      estimate.several.probability = bound_several_failures(cluster_.topology, application_, risks_, estimate.at_risk);
    return estimate;
  }

  double minutes_of_one(const PartEstimate& estimate) const {
    SingleFailures single = estimate.single;
    for (SingleCosts* costs : {&single.stops, &single.pauses})
      for (ChosenCosts& chosen : costs->chosen) chosen.parts = 1;
    return share_of(single, risks_, estimate.several.probability) * chance::kMinutesPerYear;
  }

  double minutes_of_all(const std::vector<PartEstimate>& all, const std::vector<std::vector<Part*>>& alike) const {
    SingleFailures single;
    for (const PartEstimate& estimate : all) merge(single, estimate.single);

    // The joint search only removes the overlap between parts, so it skips a part that adds less than this share.
    const double negligible =
        std::max(kShareLeftOut * share_of(single, risks_, 0), kMinutesLeftOut / chance::kMinutesPerYear) /
        static_cast<double>(std::ranges::count_if(all, &PartEstimate::searched) + 1);
    std::vector<PartAtRisk> searched;
    double searched_one_by_one = 0, bounded = 0;
    for (std::size_t i = 0; i < all.size(); ++i) {
      PartAtRisk at_risk = all[i].at_risk;
      std::erase_if(at_risk.risks, [&](RiskIndex index) { return single.stops.certain.contains(index); });
      if (at_risk.risks.empty()) continue;
      const bool is_negligible = at_risk.risks.size() > kFewRisks && upper_bound_of(all[i].several) < negligible;
      if (all[i].searched && is_negligible) {
        bounded += upper_bound_of(all[i].several);
        continue;
      }
      if (all[i].searched) {
        searched_one_by_one += upper_bound_of(all[i].several);
        searched.push_back(std::move(at_risk));
        continue;
      }
      const bool fail_together = application::is_determined(application_, *at_risk.part);
      bounded += all[i].several.probability * (fail_together ? 1 : static_cast<double>(alike[i].size()));
    }
    const double together = searched.size() < 2 && single.stops.certain.empty()
                                ? searched_one_by_one
                                : upper_bound_of(search_states(application_, risks_, searched, kMostEvaluations));
    return share_of(single, risks_, std::min(searched_one_by_one, together) + bounded) * chance::kMinutesPerYear;
  }

  const model::Cluster& cluster_;
  application::Application application_;
  Risks risks_;
};

}  // namespace

double Availability::guaranteed_minutes() const {
  return never_guaranteed.empty() ? minutes_per_year : chance::kMinutesPerYear;
}

const PartDowntime* Availability::main_cause() const {
  if (!never_guaranteed.empty()) return &never_guaranteed.front();
  return by_part.empty() ? nullptr : &by_part.front();
}

double Availability::minutes_of(application::PartKind kind, const std::string& id) const {
  const auto found =
      std::ranges::find_if(by_part, [&](const PartDowntime& each) { return each.kind == kind && each.id == id; });
  return found == by_part.end() ? 0 : found->minutes_per_year;
}

bool has_failure_rates(const model::Cluster& cluster) {
  const auto has_rate = [](const model::FailureDomain& domain) { return domain.p.has_value(); };
  return cluster.node_p || cluster.shared_storage_p || std::ranges::any_of(cluster.topology.domains, has_rate);
}

Availability find_availability(const model::Cluster& cluster, application::Application application) {
  return DowntimeFinder(cluster, std::move(application)).find();
}

double percent_without(double minutes) { return 100 * (1 - minutes / chance::kMinutesPerYear); }

double minutes_allowed_by(double percent) { return (100 - percent) / 100 * chance::kMinutesPerYear; }

bool meets(const std::optional<Availability>& availability, const model::AvailabilityGoal& goal) {
  return availability && percent_without(availability->guaranteed_minutes()) >= goal.percent;
}

}  // namespace planner::availability
