// Question: how many members of a quorum should each bucket hold?
// Model: see distribution.hpp. A domain is fatal if it holds more members than the quorum can afford to lose.
//
// Idea: use branch and bound. Buckets are decided one after another, and a branch ends as soon as no completion of it
// can beat the best distribution so far (partial.hpp). The zones that hold members today come first: once they are
// decided, the number of changes is known. Of two buckets that differ only by name, the later one never gets more
// members.
//
// Example: zone a has three members, and b and c have none. Keeping all three leaves zone a fatal. Keeping two does
// too, so that branch ends at once, because it also changes more. Keeping one leads to 1-1-1, which has no fatal
// domain.
//
// Cost: the time is at worst exponential in the members, and near linear in the buckets where the bounds are tight.
// Source: Land and Doig, An Automatic Method of Solving Discrete Programming Problems, 1960.
#include "planner/analysis/distribution/distribution.hpp"

#include <algorithm>
#include <map>
#include <numeric>
#include <tuple>

#include "planner/analysis/distribution/partial.hpp"
#include "planner/base/text/index.hpp"

namespace planner::distribution {
namespace {

std::vector<int> search_order(const Problem& problem) {
  std::vector<int> order(problem.buckets.size());
  std::iota(order.begin(), order.end(), 0);
  std::stable_partition(order.begin(), order.end(),
                        [&](int bucket) { return problem.zone_now[at(problem.buckets[at(bucket)].zone)] > 0; });
  return order;
}

bool equally_far(const std::vector<std::vector<double>>& ms, std::size_t a, std::size_t b) {
  for (std::size_t zone = 0; zone < ms.size(); ++zone) {
    const std::size_t swapped = zone == a ? b : zone == b ? a : zone;
    if (ms[a][zone] != ms[b][swapped] || ms[zone][a] != ms[swapped][b]) return false;
  }
  return true;
}

/// Returns for each bucket the nearest earlier one with which it could swap members without changing the score, or -1.
std::vector<int> find_twins(const Problem& problem) {
  std::vector<int> twins(problem.buckets.size(), -1);
  if (problem.missed) return twins;
  std::vector<int> buckets_in_domain(problem.level_of.size(), 0), buckets_in_zone(problem.zone_now.size(), 0);
  for (const Bucket& bucket : problem.buckets) {
    ++buckets_in_zone[at(bucket.zone)];
    for (const int domain : bucket.domains) ++buckets_in_domain[at(domain)];
  }
  // A domain whose loss splits the network is not interchangeable with another one.
  for (const Partition& partition : problem.partitions) ++buckets_in_domain[at(partition.domain)];
  for (const Partition& partition : problem.double_partitions)
    for (const int domain : {partition.domain, partition.second}) ++buckets_in_domain[at(domain)];
  std::map<std::vector<int>, int> last;
  for (std::size_t i = 0; i < problem.buckets.size(); ++i) {
    const Bucket& bucket = problem.buckets[i];
    std::vector<int> key;
    for (const int domain : bucket.domains)
      key.push_back(buckets_in_domain[at(domain)] > 1 ? domain : -1 - problem.level_of[at(domain)]);
    std::ranges::sort(key);
    for (const std::vector<Partition>* partitions : {&problem.partitions, &problem.double_partitions})
      for (const Partition& partition : *partitions) key.push_back(partition.side_of_bucket[i]);
    key.insert(key.end(), {bucket.now, bucket.with_data, std::min(bucket.most, problem.sizes.back().members),
                           problem.zone_now[at(bucket.zone)], buckets_in_zone[at(bucket.zone)] > 1 ? bucket.zone : -1});
    const auto [entry, first] = last.try_emplace(std::move(key), 0);
    if (!first && equally_far(problem.ms, at(problem.buckets[at(entry->second)].zone), at(bucket.zone)))
      twins[i] = entry->second;
    entry->second = static_cast<int>(i);
  }
  return twins;
}

class DistributionSearch {
 public:
  DistributionSearch(const Problem& problem, std::int64_t steps)
      : problem_(problem),
        order_(search_order(problem)),
        position_of_(order_.size()),
        capacity_from_(order_.size() + 1, 0),
        twins_(find_twins(problem)),
        partial_(problem, order_),
        limit_(steps) {
    for (std::size_t position = order_.size(); position-- > 0;) {
      position_of_[at(order_[position])] = position;
      capacity_from_[position] =
          std::min(kMostMembers, capacity_from_[position + 1] + problem.buckets[at(order_[position])].most);
    }
  }

  std::optional<Distribution> run() {
    std::vector<std::pair<Score, std::size_t>> sizes;  // The most promising size is tried first.
    for (std::size_t i = 0; i < problem_.sizes.size(); ++i) {
      partial_.aim_at(problem_.sizes[i]);
      sizes.emplace_back(partial_.bound(0), i);
    }
    std::ranges::sort(sizes);
    for (const auto& [bound, i] : sizes) {
      size_ = problem_.sizes[i];
      partial_.aim_at(size_);
      decide(0);
    }
    if (best_) best_->proved = !stopped_;
    return best_;
  }

 private:
  /// Returns true if some completion may have more members in the first buckets than the best one, with no more
  /// changes.
  bool may_win_by_name(std::size_t position) const {
    int left = partial_.left();
    const int additions = partial_.additions(position);
    for (std::size_t i = 0; i < order_.size(); ++i) {
      int count = partial_.counts()[i];
      if (position_of_[i] >= position) {
        const Bucket& bucket = problem_.buckets[i];
        count = std::min({left, bucket.most, problem_.zone_now[at(bucket.zone)] + additions});
        left -= count;
      }
      if (count != best_->counts[i]) return count > best_->counts[i];
    }
    return false;
  }

  /// Returns true if some completion may beat the best distribution. Adds the spread to `bound` if the spread can
  /// decide.
  bool may_win(Score& bound, std::size_t position) {
    const auto start = [](const Score& score) {
      return std::tie(score.missed, score.fatal, score.worse, score.changes, score.members);
    };
    if (problem_.even && (partial_.left() == 0 || (best_ && start(bound) == start(best_->score))))
      bound.spread = partial_.best_spread(position);
    return !best_ || bound < best_->score || (bound == best_->score && may_win_by_name(position));
  }

  void finish(Score score) {
    if (problem_.missed) {
      score.missed = problem_.missed(partial_.counts());
      limit_ -= problem_.missed_steps;
    }
    if (may_win(score, order_.size())) best_ = {partial_.counts(), size_, score, partial_.missed_goals()};
  }

  void try_count(std::size_t position, int count) {
    partial_.put(order_[position], count);
    decide(position + 1);
    partial_.undo();
  }

  /// Each round of the loop leaves one more bucket empty.
  void decide(std::size_t position) {
    for (; capacity_from_[position] >= partial_.left(); ++position) {
      stopped_ = stopped_ || (best_ && partial_.steps() > limit_);
      if (stopped_) return;
      if (partial_.left() == 0) position = order_.size();
      int most = 0;
      if (position < order_.size()) {
        const int bucket = order_[position], twin = twins_[at(bucket)];
        most = std::min({partial_.left(), problem_.buckets[at(bucket)].most,
                         twin < 0 ? kMostMembers : partial_.counts()[at(twin)]});
        if (most == 0) continue;
      }
      Score bound = partial_.bound(position);
      if (!may_win(bound, position)) return;
      if (partial_.left() == 0) return finish(bound);
      const int now = problem_.buckets[at(order_[position])].now;
      const int first = std::clamp(now, 1, most);
      for (int count = first; count > 0; --count) try_count(position, count);
      for (int count = first + 1; count <= most; ++count) try_count(position, count);
    }
  }

  const Problem& problem_;
  const std::vector<int> order_;
  std::vector<std::size_t> position_of_;  // `position_of_` maps each bucket to its position in order_.
  std::vector<int> capacity_from_;        // Entry i counts the members that the buckets from position i on can hold.
  const std::vector<int> twins_;
  PartialDistribution partial_;
  Size size_;
  std::int64_t limit_ = 0;
  bool stopped_ = false;
  std::optional<Distribution> best_;
};

}  // namespace

std::optional<Distribution> best_distribution(const Problem& problem, std::int64_t steps) {
  if (problem.sizes.empty()) return std::nullopt;
  return DistributionSearch(problem, steps).run();
}

}  // namespace planner::distribution
