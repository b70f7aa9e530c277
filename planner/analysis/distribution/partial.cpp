// Each field of the score is bounded separately, by placing the remaining members in the best way for that field.
//
// For fatal domains and goals, the remaining members go to the emptiest domains of a layer that still have an undecided
// bucket. If that puts more members into a domain than the quorum can lose, one more domain is fatal. For changes, the
// remaining members stay where members are today. For latency, they are next to the leader.
#include "planner/analysis/distribution/partial.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <numeric>
#include <string_view>
#include <utility>

#include "planner/analysis/quorum/worst_loss.hpp"
#include "planner/base/text/index.hpp"

namespace planner::distribution {
namespace {

/// One call of quorum::worst_loss costs this many steps.
constexpr std::int64_t kWorstLossSteps = 20;
constexpr std::int64_t kSpreadSteps = 2;

}  // namespace

PartialDistribution::PartialDistribution(const Problem& problem, const std::vector<int>& order)
    : problem_(problem),
      order_(order),
      domain_end_(problem.level_of.size(), 0),
      zone_now_from_(order.size() + 1, 0),
      bucket_now_from_(order.size() + 1, 0),
      with_data_from_(order.size() + 1, 0),
      even_(problem, order),
      today_(std::accumulate(problem.zone_now.begin(), problem.zone_now.end(), 0)),
      counts_(problem.buckets.size(), 0),
      in_zone_(problem.zone_now.size(), 0),
      in_domain_(problem.level_of.size(), 0) {
  for (std::size_t position = order.size(); position-- > 0;) {
    const Bucket& bucket = problem.buckets[at(order[position])];
    const bool last = position + 1 == order.size() || problem.buckets[at(order[position + 1])].zone != bucket.zone;
    zone_now_from_[position] = zone_now_from_[position + 1] + (last ? problem.zone_now[at(bucket.zone)] : 0);
    bucket_now_from_[position] = bucket_now_from_[position + 1] + bucket.now;
    with_data_from_[position] = with_data_from_[position + 1] + bucket.with_data;
    for (const int domain : bucket.domains) domain_end_[at(domain)] = std::max(domain_end_[at(domain)], position + 1);
  }
  add_layers();
}

void PartialDistribution::add_layers() {
  std::vector<std::vector<int>> buckets_of(problem_.level_of.size());
  for (const int bucket : order_)
    for (const int domain : problem_.buckets[at(bucket)].domains) buckets_of[at(domain)].push_back(bucket);
  for (std::size_t domain = 0; domain < buckets_of.size(); ++domain) {
    if (buckets_of[domain].empty()) continue;
    const int level = problem_.level_of[domain];
    layers_of_level_.resize(std::max(layers_of_level_.size(), at(level) + 1));
    std::vector<std::size_t>& own = layers_of_level_[at(level)];
    auto found = std::ranges::find_if(own, [&](std::size_t layer) {
      return std::ranges::all_of(buckets_of[domain],
                                 [&](int bucket) { return layers_[layer].domain_of_bucket[at(bucket)] < 0; });
    });
    if (found == own.end()) {
      found = own.insert(own.end(), layers_.size());
      layers_.push_back({level, std::vector<int>(order_.size(), -1), std::vector<int>(order_.size() + 1, 0)});
    }
    for (const int bucket : buckets_of[domain]) layers_[*found].domain_of_bucket[at(bucket)] = static_cast<int>(domain);
    ++layers_[*found].open_from[domain_end_[domain] - 1];
  }
  for (Layer& layer : layers_) {
    std::partial_sum(layer.open_from.rbegin(), layer.open_from.rend(), layer.open_from.rbegin());
    for (std::size_t position = 0; position < order_.size(); ++position)
      if (layer.domain_of_bucket[at(order_[position])] < 0) layer.uncovered_end = position + 1;
  }
}

void PartialDistribution::put(int bucket, int count) {
  const Bucket& here = problem_.buckets[at(bucket)];
  int& in_zone = in_zone_[at(here.zone)];
  kept_in_zones_ += std::clamp(problem_.zone_now[at(here.zone)] - in_zone, 0, count);
  kept_in_buckets_ += std::min(here.now, count);
  kept_holders_ += std::min(here.with_data, count);
  in_zone += count;
  placed_ += count;
  counts_[at(bucket)] = count;
  taken_.push_back(bucket);
  for (Layer& layer : layers_) {
    const int domain = layer.domain_of_bucket[at(bucket)];
    if (domain < 0) continue;
    if (in_domain_[at(domain)] == 0) layer.used.push_back(domain);
    in_domain_[at(domain)] += count;
  }
}

void PartialDistribution::undo() {
  const int bucket = taken_.back();
  const int count = std::exchange(counts_[at(bucket)], 0);
  const Bucket& here = problem_.buckets[at(bucket)];
  int& in_zone = in_zone_[at(here.zone)];
  taken_.pop_back();
  placed_ -= count;
  in_zone -= count;
  kept_in_zones_ -= std::clamp(problem_.zone_now[at(here.zone)] - in_zone, 0, count);
  kept_in_buckets_ -= std::min(here.now, count);
  kept_holders_ -= std::min(here.with_data, count);
  for (Layer& layer : layers_) {
    const int domain = layer.domain_of_bucket[at(bucket)];
    if (domain < 0) continue;
    in_domain_[at(domain)] -= count;
    if (in_domain_[at(domain)] == 0) layer.used.pop_back();
  }
}

int PartialDistribution::least_fatal(const Layer& layer, std::size_t position) const {
  int fatal = 0;
  int free_capacity = layer.open_from[position] * tolerated();
  bool unlimited = position < layer.uncovered_end;
  for (const int domain : layer.used) {
    const bool over = in_domain_[at(domain)] > tolerated();
    fatal += over ? 1 : 0;
    if (domain_end_[at(domain)] <= position) continue;
    free_capacity -= in_domain_[at(domain)];
    unlimited = unlimited || over;
  }
  return fatal + (!unlimited && free_capacity < left() ? 1 : 0);
}

int PartialDistribution::least_heaviest(const Layer& layer, std::size_t position, int count) {
  weights_.clear();
  for (const int domain : layer.used)
    if (domain_end_[at(domain)] > position) weights_.push_back(in_domain_[at(domain)]);
  if (position >= layer.uncovered_end && layer.open_from[position] > 0) {
    weights_.resize(std::min(at(layer.open_from[position]), weights_.size() + at(left())), 0);
    for (int member = 0; member < left(); ++member) ++*std::ranges::min_element(weights_);
  }
  for (const int domain : layer.used)
    if (domain_end_[at(domain)] <= position) weights_.push_back(in_domain_[at(domain)]);
  std::ranges::sort(weights_, std::greater<>());
  weights_.resize(std::min(weights_.size(), at(count)));
  return std::accumulate(weights_.begin(), weights_.end(), 0);
}

int PartialDistribution::worst_loss_so_far(const Goal& goal) {
  steps_ += kWorstLossSteps;
  std::vector<quorum::LevelDomains> levels(goal.losses.size());
  std::vector<quorum::AnyOf> choices;
  for (std::size_t i = 0; i < levels.size(); ++i) {
    std::map<int, quorum::Domain> domains;
    int member = 0;
    for (const int bucket : taken_)
      for (const int end = member + counts_[at(bucket)]; member < end; ++member)
        for (const int domain : problem_.buckets[at(bucket)].domains)
          if (problem_.level_of[at(domain)] == goal.losses[i].first) domains[domain].managers.push_back(member);
    for (auto& [number, domain] : domains) levels[i].domains.push_back(std::move(domain));
    levels[i].total = static_cast<int>(domains.size());
    levels[i].disjoint = false;
    choices.push_back({&levels[i], goal.losses[i].second});
  }
  return quorum::worst_loss(choices, 0, std::vector<std::string_view>(at(placed_))).lost;
}

bool PartialDistribution::misses(const Goal& goal, std::size_t position) {
  const int allowed = tolerated() - goal.nodes;
  std::size_t layers = 0;
  int domains = 0;
  for (const auto& [level, count] : goal.losses) {
    if (at(level) >= layers_of_level_.size()) continue;
    if (std::ranges::find(parted_levels_, level) != parted_levels_.end()) return true;
    for (const std::size_t layer : layers_of_level_[at(level)])
      if (least_heaviest(layers_[layer], position, count) > allowed) return true;
    layers += layers_of_level_[at(level)].size();
    domains += count;
  }
  return allowed < 0 || (layers > 1 && domains > 1 && placed_ > allowed && worst_loss_so_far(goal) > allowed);
}

bool PartialDistribution::is_worse(const Goal& kept, std::size_t position) {
  return misses(kept, position) || std::ranges::any_of(problem_.double_partitions, [&](const Partition& partition) {
           return problem_.level_of[at(partition.domain)] == kept.losses.front().first &&
                  best_side(partition) < size_.needs;
         });
}

std::vector<int> PartialDistribution::best_spread(std::size_t position) {
  steps_ += kSpreadSteps;
  return even_.best(taken_, counts_, position, left());
}

std::vector<std::string> PartialDistribution::missed_goals() {
  std::vector<std::string> names;
  for (const Goal& goal : problem_.goals)
    if (misses(goal, order_.size())) names.push_back(goal.name);
  return names;
}

int PartialDistribution::best_side(const Partition& partition) {
  weights_.assign(at(partition.sides) + 1, 0);
  int everywhere = left();
  for (const int bucket : taken_) {
    const int side = partition.side_of_bucket[at(bucket)];
    if (side == Partition::kEverySide) everywhere += counts_[at(bucket)];
    if (side >= 0) weights_[at(side)] += counts_[at(bucket)];
  }
  return *std::ranges::max_element(weights_) + everywhere;
}

int PartialDistribution::today_from(std::size_t position) const {
  if (position == order_.size()) return 0;
  const int zone = problem_.buckets[at(order_[position])].zone;
  return zone_now_from_[position] - std::min(in_zone_[at(zone)], problem_.zone_now[at(zone)]);
}

int PartialDistribution::additions(std::size_t position) const { return std::max(0, left() - today_from(position)); }

double PartialDistribution::least_commit_ms() {
  double worst = 0;
  if (problem_.ms.empty() || left() >= size_.needs) return worst;
  steps_ += std::ssize(taken_) / 2;
  for (const int leader : taken_) {
    const std::vector<double>& row = problem_.ms[at(problem_.buckets[at(leader)].zone)];
    nearest_.clear();
    for (const int bucket : taken_)
      nearest_.emplace_back(row[at(problem_.buckets[at(bucket)].zone)], counts_[at(bucket)]);
    std::ranges::sort(nearest_);
    int reached = left();
    const auto last =
        std::ranges::find_if(nearest_, [&](const auto& each) { return (reached += each.second) >= size_.needs; });
    worst = std::max(worst, last->first);
  }
  return worst;
}

Score PartialDistribution::bound(std::size_t position) {
  steps_ += 1 + std::ssize(layers_) / 8 + std::ssize(problem_.partitions) + std::ssize(problem_.double_partitions);
  Score score;
  score.members = size_.members;
  for (const Layer& layer : layers_) score.fatal += least_fatal(layer, position);
  parted_levels_.clear();
  for (const Partition& partition : problem_.partitions) {
    if (best_side(partition) >= size_.needs) continue;
    parted_levels_.push_back(problem_.level_of[at(partition.domain)]);
    // If the domain can end up with more members than are tolerated, least_fatal may have counted it already.
    if (in_domain_[at(partition.domain)] + left() <= tolerated()) ++score.fatal;
  }
  for (const Goal& goal : problem_.goals) score.missed += misses(goal, position) ? 1 : 0;
  for (const Goal& kept : problem_.kept) score.worse += is_worse(kept, position) ? 1 : 0;
  score.displaced = with_data_from_[0] - kept_holders_ - std::min(left(), with_data_from_[position]);
  score.commit_ms = least_commit_ms();
  if (problem_.commit_goal_ms && score.commit_ms > *problem_.commit_goal_ms) ++score.missed;

  score.changes = today_ + size_.members - 2 * (kept_in_zones_ + std::min(left(), today_from(position)));
  score.bucket_changes =
      bucket_now_from_[0] + size_.members - 2 * (kept_in_buckets_ + std::min(left(), bucket_now_from_[position]));
  return score;
}

}  // namespace planner::distribution
