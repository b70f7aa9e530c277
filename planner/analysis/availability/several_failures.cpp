// Question: how probable is it, with the worst placement, that several failures together take a part down?
// Idea: the evaluator says whether the loss of a given number of machines and of domains of each level may stop the
// part. For each smallest such combination, the probability of that many failures counts. Two facts lower it. If the
// tasks stay where they are, each failure that matters takes a member that no other takes, so m members give m!/(m-k)!
// ways to have k failures. If they restart, at least one of the failures takes a member.
//
// Example: three members, of which two are needed, are each in a different one of five zones. Any two zones may stop
// them, but only three pairs do: 3 p² counts, and not 10 p².
//
// Cost: each combination of domains that is not negligible takes a few calls of outcome_of_any. Source: own.
#include "planner/analysis/availability/several_failures.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <numeric>

#include "planner/analysis/application/client_paths.hpp"

namespace planner::availability {
namespace {

/// This share is less than a millisecond a year. Anything rarer counts as down without being evaluated.
constexpr double kNegligible = 1e-11;
constexpr int kMostCombinations = 300;

struct LevelAtRisk {
  std::string name;
  std::vector<double> p = {};  // Each risk of the level has its probability here.
  bool machines = false;
  bool by_members = true;    // A failure matters only through the members that it takes, or the nodes left for them.
  double of_one_member = 0;  // A given member is lost on this level with at most this probability.
  std::map<int, double> at_least = {};  // Caches the results of `probability_of`.

  /// Returns the probability that `count` or more risks fail at once. All machines fail equally often.
  double probability_of(int count) {
    const auto [found, fresh] = at_least.try_emplace(count, count <= std::ssize(p) ? 1 : 0);
    if (!fresh || count == 0 || found->second == 0) return found->second;
    if (!machines) return found->second = chance::loss_probability({count, p, {}}).probability;
    const auto all = static_cast<double>(p.size());
    const double sets = std::lgamma(all + 1) - std::lgamma(count + 1) - std::lgamma(all - count + 1);
    return found->second = std::min(1.0, std::exp(sets + count * std::log(p.front())));
  }
};

class SeveralFailures {
 public:
  SeveralFailures(const model::Topology& topology, const application::Application& application, const Risks& risks,
                  const PartAtRisk& at_risk)
      : topology_(topology), application_(application), part_(*at_risk.part), members_(part_.members.up) {
    bool may_lack_capacity = false;
    for (const application::Group& group : part_.members.groups) {
      members_ += static_cast<int>(group.servers.size());
      stays_ = stays_ && !restarts_elsewhere(part_, group);
      may_lack_capacity = may_lack_capacity || (group.free_capacity && group.free_capacity->at_deploy);
    }
    if (application.links) members_ += static_cast<int>(application.links->relays.size());
    if (part_.client_paths)
      for (const auto& hosts : part_.client_paths->hosts) members_ += static_cast<int>(hosts.size());
    const bool places_matter =
        application.links || part_.client_paths || part_.uncertainties.unsure || part_.members.unseen > 0;

    for (const RiskIndex index : at_risk.risks) {
      const Risk& risk = risks[index];
      const RiskLevel& of_risk = risks.levels()[risk.level];
      auto level = std::ranges::find(levels_, of_risk.name, &LevelAtRisk::name);
      if (level == levels_.end()) level = levels_.insert(level, {of_risk.name});
      level->p.push_back(risk.p);
      level->machines = !risk.what.domain;
      level->by_members = !may_lack_capacity && (level->machines || !places_matter);
      level->of_one_member = std::max(level->of_one_member, of_risk.depth * risk.p);
    }
    counts_.assign(levels_.size(), 0);
  }

  double bound() { return levels_.empty() ? 0 : std::min(1.0, from_level(0)); }

 private:
  int failures() const { return std::accumulate(counts_.begin(), counts_.end(), 0); }

  double of_any_places() {
    double probability = 1;
    for (std::size_t i = 0; i < levels_.size(); ++i) probability *= levels_[i].probability_of(counts_[i]);
    return probability;
  }

  double with_a_member_each() {
    double probability = 1;
    int members = members_;
    for (std::size_t i = 0; i < levels_.size(); ++i) {
      LevelAtRisk& level = levels_[i];
      if (!level.by_members) probability *= level.probability_of(counts_[i]);
      for (int failure = 1; level.by_members && failure <= counts_[i]; ++failure)
        probability *= level.of_one_member * std::max(0, members--) / failure;
    }
    return probability;
  }

  double with_one_member() {
    double probability = 0;
    for (std::size_t i = 0; i < levels_.size(); ++i) {
      if (counts_[i] == 0) continue;
      if (!levels_[i].by_members) return 1;
      --counts_[i];
      probability += members_ * levels_[i].of_one_member * of_any_places();
      ++counts_[i];
    }
    return probability;
  }

  /// Returns the probability that the failures of `counts_`, or more, happen in places where they matter.
  double probability() { return std::min(of_any_places(), stays_ ? with_a_member_each() : with_one_member()); }

  bool counts_as_down() { return failures() > 1 && (probability() < kNegligible || may_stop()); }

  bool may_stop() {
    if (++evaluations_ > kMostCombinations) return true;
    application::AnyLoss any;
    for (std::size_t i = 0; i < levels_.size(); ++i)
      if (counts_[i] > 0) any.emplace_back(levels_[i].name, counts_[i]);
    return !application::outcome_of_any(application_, topology_, part_, any).worst.promised();
  }

  /// The counts of the levels before `level` are set, and do not stop the part by themselves.
  double from_level(std::size_t level) {
    if (level + 1 == levels_.size()) return of_last_level();
    double sum = from_level(level + 1);
    for (counts_[level] = 1; !counts_as_down(); ++counts_[level]) sum += from_level(level + 1);
    sum += probability();
    counts_[level] = 0;
    return sum;
  }

  /// The last level may have thousands of machines. Most parts survive as many failures of them as are not negligible.
  double of_last_level() {
    int& count = counts_.back();
    int survived = failures() == 0 ? 1 : 0;  // Single failures are counted elsewhere.
    count = survived + 1;
    while (probability() >= kNegligible) ++count;
    int fatal = count;
    for (count = fatal - 1; count > survived; count = (survived + fatal) / 2) (may_stop() ? fatal : survived) = count;
    count = fatal;
    const double found = probability();
    count = 0;
    return found;
  }

  const model::Topology& topology_;
  const application::Application& application_;
  const application::Part& part_;
  int members_;  // The count includes the members' storage servers and the nodes that forward packets.
  bool stays_ = true;
  std::vector<LevelAtRisk> levels_;  // The machines come last.
  std::vector<int> counts_;          // Counts the failures on each level.
  int evaluations_ = 0;
};

}  // namespace

double bound_several_failures(const model::Topology& topology, const application::Application& application,
                              const Risks& risks, const PartAtRisk& at_risk) {
  return SeveralFailures(topology, application, risks, at_risk).bound();
}

bool restarts_elsewhere(const application::Part& part, const application::Group& group) {
  return group.restarts_on && !group.holds_volume && !part.uncertainties.if_restarted && !part.uncertainties.if_lost;
}

}  // namespace planner::availability
