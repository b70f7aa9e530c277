// Question: what are the minimal cut sets of domains that overlap without nesting?
// Model: a set of domains is a cut if its union has at least T = managers − majority + 1 managers. It is minimal if the
// union without any one member has fewer than T.
//
// Idea: for each size choose domains in the order of their names. A branch ends
// - if even the largest gains of the remaining domains do not sum up to T (gains only shrink later);
// - if a chosen domain has no manager of its own any more, because it is then unnecessary;
// - if T is reached before the last choice, because the last one is then unnecessary.
// These conditions hold for every completion, so no result is lost. Sizes and names ascend, so the first set that fails
// certain managers represents them. A minimal cut has at most T members, because each has a manager of its own. The
// search ends earlier if no branch can lead to a larger size.
//
// Example: four managers w x y z, T = 2; domains p = {w, x}, q = {x, y}, r = {z}. Size 1: p, q. Size 2: {p, …} and {q,
// …} reach T with one choice; r has no successor. Two sets.
//
// Cost: exponential at worst, so it counts its steps. Managers are bits, 64 per word.
// Source: branch and bound for minimal covers; the bound is that of the greedy cover of Nemhauser and Wolsey, 1978.
#include "planner/analysis/quorum/overlap.hpp"

#include <algorithm>
#include <limits>
#include <numeric>
#include <unordered_set>
#include <utility>

#include "planner/base/text/index.hpp"

namespace planner::quorum {
namespace {

using Words = std::vector<std::uint64_t>;

struct HashOfWords {
  std::size_t operator()(const Words& words) const {
    std::uint64_t hash = 0xcbf29ce484222325;
    for (const std::uint64_t word : words) hash = (hash ^ word ^ (word >> 32)) * 0x100000001b3;
    return static_cast<std::size_t>(hash ^ (hash >> 29));
  }
};

struct Union {
  Words once;   // managers lost
  Words twice;  // managers lost by two chosen domains or more
  int lost = 0;
};

/// The memory of one depth of the search, which all its branches use in turn.
struct Frame {
  std::vector<int> gains;
  Union next;
};

struct OverlapSearch {
  std::span<const Domain> domains;
  std::vector<Words> bits;  // by domain
  int fatal;
  Alike alike;
  std::int64_t steps;
  CutSearch result;
  std::vector<std::size_t> chosen = {};
  std::unordered_set<Words, HashOfWords> counted = {};
  std::vector<Words> by_word = {};  // `bits` again, by word and then by domain, as the gains read them
  std::vector<Frame> frames = {};
  bool listed = false;        // the listing is full
  bool larger_alive = false;  // some branch can lead to a set larger than the present size
};

Words bits_of(const Domain& domain, std::size_t words) {
  Words bits(words, 0);
  for (const int manager : domain.managers)
    bits[at(manager) / 64] |= std::uint64_t{1} << (static_cast<unsigned>(manager) % 64U);
  return bits;
}

// std::popcount calls a function, because the processor that the program is built for cannot count bits.
inline int count_bits(std::uint64_t word) {
  word -= (word >> 1) & 0x5555555555555555;
  word = (word & 0x3333333333333333) + ((word >> 2) & 0x3333333333333333);
  return static_cast<int>((((word + (word >> 4)) & 0x0f0f0f0f0f0f0f0f) * 0x0101010101010101) >> 56);
}

// Returns the number of elements of `of` that are not in `without`.
inline int count_outside(const Words& of, const Words& without) {
  if (of.size() == 1) return count_bits(*of.data() & ~*without.data());
  int count = 0;
  for (auto other = without.begin(); const std::uint64_t word : of) count += count_bits(word & ~*other++);
  return count;
}

void join(const Union& before, const Words& bits, int gain, Union& after) {
  after.once.resize(bits.size());
  after.twice.resize(bits.size());
  for (std::size_t i = 0; i < bits.size(); ++i) {
    after.twice[i] = before.twice[i] | (before.once[i] & bits[i]);
    after.once[i] = before.once[i] | bits[i];
  }
  after.lost = before.lost + gain;
}

// Returns the smallest number of managers that only one chosen domain contains. Without that domain, they are not lost.
int least_own(const OverlapSearch& search, const Union& now) {
  int least = now.lost;
  for (const std::size_t domain : search.chosen) least = std::min(least, count_outside(search.bits[domain], now.twice));
  return least;
}

void record(OverlapSearch& search, const Union& now) {
  search.steps -= 16;  // memory for the union
  if (search.alike == Alike::counted_once && !search.counted.insert(now.once).second) return;
  const int size = static_cast<int>(search.chosen.size());
  ++search.result.count;
  if (!search.result.smallest) search.result.smallest = size;
  if (search.result.smallest == size) ++search.result.of_smallest;
  if (search.listed) return;
  std::vector<std::string> ids;
  for (const std::size_t domain : search.chosen) ids.emplace_back(search.domains[domain].id);
  search.result.listing.sets.push_back(std::move(ids));
  search.listed = is_full(search.result.listing);
}

// Returns the managers lost after adding the `left` largest gains. Gains have few different values.
int best_reach(const Union& now, const std::vector<int>& gains, int left) {
  int reach = now.lost;
  for (int below = std::numeric_limits<int>::max(); left > 0;) {
    int largest = 0;
    for (const int gain : gains) largest = std::max(largest, gain < below ? gain : 0);
    if (largest == 0) break;
    const int taken = left == 1 ? 1 : std::min(left, static_cast<int>(std::ranges::count(gains, largest)));
    reach += taken * largest;
    left -= taken;
    below = largest;
  }
  return reach;
}

// Returns false if the steps run out.
bool grow(OverlapSearch& search, const Union& now, std::size_t from, int left) {
  const auto words = static_cast<std::int64_t>(now.once.size());
  search.steps -= static_cast<std::int64_t>(search.bits.size() - from) * words;
  if (search.steps < 0) return false;
  auto& [gains, next] = search.frames[search.chosen.size()];
  gains.assign(search.bits.size() - from, 0);
  for (std::size_t word = 0; word < now.once.size(); ++word) {
    const std::uint64_t up = ~now.once[word];
    auto bits = search.by_word[word].begin() + static_cast<std::ptrdiff_t>(from);
    for (int& gain : gains) gain += count_bits(*bits++ & up);
  }
  int reach = std::accumulate(gains.begin(), gains.end(), now.lost);  // with all domains from the present one on
  if (reach < search.fatal) return true;
  if (best_reach(now, gains, left) < search.fatal) {
    search.larger_alive = true;
    return true;
  }
  for (std::size_t i = from; i < search.bits.size() && reach >= search.fatal; ++i) {
    const int gain = gains[i - from];
    const bool cut = now.lost + gain >= search.fatal;
    reach -= gain;
    if (!cut && left == 1 && reach + gain >= search.fatal) search.larger_alive = true;
    if (gain == 0 || cut != (left == 1)) continue;
    search.steps -= static_cast<std::int64_t>(search.chosen.size() + 1) * words;
    join(now, search.bits[i], gain, next);
    search.chosen.push_back(i);
    const int own = least_own(search, next);
    bool goes_on = true;
    if (cut && next.lost - own < search.fatal) record(search, next);
    if (!cut && own > 0) goes_on = grow(search, next, i + 1, left - 1);
    search.chosen.pop_back();
    if (!goes_on || search.steps < 0) return false;
  }
  return true;
}

// Finds one minimal cut, not necessarily a smallest one: repeatedly adds the largest gain, then removes unnecessary
// domains.
void take_greedily(OverlapSearch& search, std::size_t managers) {
  std::vector<int> times(managers, 0);
  const auto gain_of = [&](const Domain& domain, int now) {
    return std::ranges::count_if(domain.managers, [&](int m) { return times[at(m)] == now; });
  };
  const auto add = [&](const Domain& domain, int by) {
    for (const int manager : domain.managers) times[at(manager)] += by;
  };
  std::ptrdiff_t lost = 0;
  while (lost < search.fatal) {
    std::size_t best = 0;
    for (std::size_t i = 1; i < search.domains.size(); ++i)
      if (gain_of(search.domains[i], 0) > gain_of(search.domains[best], 0)) best = i;
    const std::ptrdiff_t gain = search.domains.empty() ? 0 : gain_of(search.domains[best], 0);
    if (gain == 0) return;
    lost += gain;
    add(search.domains[best], 1);
    search.chosen.push_back(best);
  }
  std::erase_if(search.chosen, [&](std::size_t domain) {
    const std::ptrdiff_t own = gain_of(search.domains[domain], 1);
    if (lost - own < search.fatal) return false;
    add(search.domains[domain], -1);
    lost -= own;
    return true;
  });
  std::ranges::sort(search.chosen);
  search.result.count = search.result.of_smallest = 1;
  search.result.smallest = static_cast<int>(search.chosen.size());
}

}  // namespace

CutSearch search_cuts(std::span<const Domain> domains, int managers, int fatal, Alike alike, std::int64_t steps,
                      std::optional<int> within) {
  OverlapSearch search{domains, {}, fatal, alike, steps, {}};
  const std::size_t words = (at(managers) + 63) / 64;
  const bool small = static_cast<std::int64_t>(words * domains.size()) <= steps;
  for (std::size_t i = 0; small && i < domains.size(); ++i) search.bits.push_back(bits_of(domains[i], words));
  search.by_word.resize(words);
  for (const Words& bits : search.bits)
    for (std::size_t word = 0; word < words; ++word) search.by_word[word].push_back(bits[word]);
  const int most = std::min({fatal, static_cast<int>(domains.size()), within.value_or(fatal)});
  search.larger_alive = true;
  for (int size = 1; small && size <= most && search.larger_alive; ++size) {
    search.larger_alive = false;
    search.frames.resize(at(size));
    if (!grow(search, {Words(words, 0), Words(words, 0), 0}, 0, size)) break;
    search.result.sizes_done = size;
  }
  search.result.complete = search.steps >= 0 && small;
  search.result.listing.complete = search.result.complete && search.result.listing.sets.size() == search.result.count;
  if (!search.result.complete && !search.result.smallest && !within) take_greedily(search, at(managers));
  return std::move(search.result);
}

}  // namespace planner::quorum
