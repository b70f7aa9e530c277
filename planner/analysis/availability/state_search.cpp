// Question: how probable is a state of the domains and machines in which some part is down?
// Idea: a state is a set of failures. The search adds one failure after another, and ends a branch once a part is down,
// because more failures do not help it. Branches below a threshold of probability are left out, and the threshold falls
// until their sum is negligible. For each state of the domains, parts without common machines are independent, so each
// such group has a search of its own. A group that would be too large is divided, which can only raise the result:
// failures make all parts worse, never one better (Harris, 1960).
//
// Example: three members are on a1, a2 and b1, and two are needed. {a} ends its branch; {b} goes on to {b, a1}.
//
// Cost: the evaluator runs once for each part and each state above the threshold. Source: own.
#include "planner/analysis/availability/state_search.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "planner/analysis/application/member_hosts.hpp"
#include "planner/analysis/availability/availability.hpp"
#include "planner/analysis/availability/manager_failures.hpp"
#include "planner/analysis/chance/loss_model.hpp"
#include "planner/analysis/chance/quorum_loss.hpp"

namespace planner::availability {
namespace {

using application::HostLoss;

constexpr double kFirstThreshold = 1e-6;
constexpr double kThresholdFactor = 1e-3;
constexpr double kShareOfFewRisks = 1e-6;
/// More managers than this form a group of their own, which is counted and not searched.
constexpr std::size_t kMostSearchedManagers = 7;

struct PartGroup {
  std::vector<const application::Part*> parts;
  std::vector<RiskIndex> risks;  // The list is sorted.
};

std::vector<RiskIndex> machines_among(const std::vector<RiskIndex>& all, const Risks& risks) {
  const auto is_machine = [&](RiskIndex index) { return !risks[index].what.domain; };
  return {std::ranges::find_if(all, is_machine), all.end()};
}

/// Groups the parts that share machines. The risks of each group are its machines.
std::vector<PartGroup> groups_by_machines(std::span<const PartAtRisk> parts, const Risks& risks) {
  std::vector<PartGroup> groups;
  std::map<RiskIndex, std::size_t> group_of;
  for (const PartAtRisk& each : parts) {
    PartGroup joined{{each.part}, machines_among(each.risks, risks)};
    if (each.part->kind == application::PartKind::swarm && joined.risks.size() > kMostSearchedManagers) {
      groups.push_back(std::move(joined));
      continue;
    }
    std::set<std::size_t> neighbours;
    for (const RiskIndex machine : joined.risks)
      if (const auto found = group_of.find(machine); found != group_of.end()) neighbours.insert(found->second);
    for (const std::size_t neighbour : neighbours) {
      PartGroup& other = groups[neighbour];
      std::vector<RiskIndex> both;
      std::ranges::set_union(joined.risks, other.risks, std::back_inserter(both));
      if (both.size() > kMostSearchedMachines) continue;
      joined.risks = std::move(both);
      joined.parts.insert(joined.parts.end(), other.parts.begin(), other.parts.end());
      other = {};
    }
    for (const RiskIndex machine : joined.risks) group_of[machine] = groups.size();
    groups.push_back(std::move(joined));
  }
  std::erase_if(groups, [](const PartGroup& group) { return group.risks.empty(); });
  return groups;
}

PartGroup group_of_domains(std::span<const PartAtRisk> parts, const Risks& risks) {
  PartGroup all;
  std::set<RiskIndex> domains;
  for (const PartAtRisk& each : parts) {
    all.parts.push_back(each.part);
    for (const RiskIndex index : each.risks)
      if (risks[index].what.domain) domains.insert(index);
  }
  all.risks.assign(domains.begin(), domains.end());
  return all;
}

/// Sums the probabilities of the states in which a part is down, and of those that were left out.
struct Sums {
  double down = 0, left_out = 0;

  void add(const Sums& more, double weight) {
    down += weight * more.down;
    left_out += weight * more.left_out;
  }
};

class StateSearch {
 public:
  StateSearch(const application::Application& application, const Risks& risks, std::span<const PartAtRisk> parts,
              std::int64_t evaluations)
      : application_(application),
        risks_(risks),
        domains_(group_of_domains(parts, risks)),
        machines_(groups_by_machines(parts, risks)),
        most_evaluations_(evaluations) {}

  chance::LossProbability run() {
    Sums best{0, 1};
    for (threshold_ = kFirstThreshold; evaluations_ < most_evaluations_ && !is_enough(best);
         threshold_ *= kThresholdFactor) {
      const Sums sums = follow(domains_, {}, 0, 1);
      if (sums.left_out < best.left_out) best = sums;
    }
    return {best.down, best.left_out, is_enough(best)};
  }

 private:
  bool is_enough(const Sums& sums) const {
    std::size_t risks = domains_.risks.size();
    for (const PartGroup& group : machines_) risks += group.risks.size();
    if (risks <= kFewRisks) return sums.left_out <= kShareOfFewRisks * sums.down;
    return sums.left_out <= std::max(kShareLeftOut * sums.down, kMinutesLeftOut / chance::kMinutesPerYear);
  }

  bool is_down(const PartGroup& group, const HostLoss& loss) {
    const application::LossEvaluator evaluator(application_, loss);
    return std::ranges::any_of(group.parts, [&](const application::Part* part) {
      ++evaluations_;
      return !evaluator.outcome_of(*part).promised();
    });
  }

  /// The failure of a machine changes the connectivity only if the machine forwards packets.
  HostLoss with_failure(const HostLoss& before, const application::Losable& failed) const {
    if (failed.domain || (application_.links && std::ranges::binary_search(application_.links->relays, failed.host)))
      return application::loss_of(application_, std::span(&failed, 1), before);
    const application::HostRuns down = application::united(before.down, {{failed.host, failed.host + 1}});
    return {down, down, before.places, before.partition};
  }

  /// Returns the probabilities conditional on `loss`, which has the probability `mass` and leaves all parts up. The
  /// risks before `next` are decided.
  Sums follow(const PartGroup& group, const HostLoss& loss, std::size_t next, double mass) {
    Sums sums;
    double none_failed = 1;
    for (std::size_t i = next; i < group.risks.size(); ++i) {
      const Risk& risk = risks_[group.risks[i]];
      if (!risk.what.domain && application::contains(loss.down, risk.what.host)) continue;
      const double first_to_fail = none_failed * risk.p;
      none_failed *= 1 - risk.p;
      if (mass * first_to_fail <= threshold_ || evaluations_ >= most_evaluations_) {
        sums.left_out += first_to_fail;
        continue;
      }
      if (risk.what.domain && application_.links) evaluations_ += static_cast<std::int64_t>(application_.links->cost);
      const HostLoss more = with_failure(loss, risk.what);
      sums.add(is_down(group, more) ? Sums{1, 0} : follow(group, more, i + 1, mass * first_to_fail), first_to_fail);
    }
    if (&group == &domains_) sums.add(follow_machines(loss, mass * none_failed), none_failed);
    return sums;
  }

  /// Returns true if the group has only the managers, and all that are up reach each other whichever of them fail.
  bool is_counted(const PartGroup& group, const HostLoss& loss) const {
    const bool has_relays = application_.links && !application_.links->relays.empty();
    return group.parts.size() == 1 && group.parts.front()->kind == application::PartKind::swarm && !loss.partition &&
           !has_relays;
  }

  Sums count_managers(const PartGroup& group, const HostLoss& loss) const {
    const application::PartMembers& managers = group.parts.front()->members;
    const int spare = managers.up - application::count_in(managers.groups.front().fixed, loss.down) - managers.needs;
    const auto is_up = [&](RiskIndex index) { return !application::contains(loss.down, risks_[index].what.host); };
    const auto at_risk = static_cast<int>(std::ranges::count_if(group.risks, is_up));
    return {probability_of_at_least(spare + 1, at_risk, risks_[group.risks.front()].p), 0};
  }

  Sums follow_machines(const HostLoss& loss, double mass) {
    Sums all;
    for (const PartGroup& group : machines_) {
      const Sums own = is_counted(group, loss) ? count_managers(group, loss) : follow(group, loss, 0, mass);
      all.left_out = all.left_out * (1 - own.down) + own.left_out * (1 - all.down - all.left_out);
      all.down = chance::either_fails(all.down, own.down);
    }
    return all;
  }

  const application::Application& application_;
  const Risks& risks_;
  PartGroup domains_;                // This group has all parts.
  std::vector<PartGroup> machines_;  // These groups are independent of each other.
  std::int64_t most_evaluations_, evaluations_ = 0;
  double threshold_ = kFirstThreshold;
};

}  // namespace

chance::LossProbability search_states(const application::Application& application, const Risks& risks,
                                      std::span<const PartAtRisk> parts, std::int64_t evaluations) {
  if (parts.size() == 1)
    if (const auto counted = count_manager_failures(application, risks, parts.front())) return *counted;
  return StateSearch(application, risks, parts, evaluations).run();
}

}  // namespace planner::availability
