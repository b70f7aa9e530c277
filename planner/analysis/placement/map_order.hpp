#pragma once
// The iteration order of a Go map. It decides wherever swarmkit's scheduler has no order of its own. Its random numbers
// are equal on every compiler, unlike those of the std:: distributions.
#include <cassert>
#include <cstdint>
#include <utility>
#include <vector>

#include "planner/base/text/index.hpp"

namespace planner::placement {

/// SplitMix64. Source: Steele, Lea, Flood, 2014, "Fast splittable pseudorandom number generators".
class Random {
 public:
  explicit Random(std::uint64_t seed) : state_(seed * 0x9E3779B97F4A7C15ULL + 0x1234567ULL) {}

  std::uint64_t next() {
    std::uint64_t z = state_ += 0x9E3779B97F4A7C15ULL;
    z = (z ^ (z >> 30)) * 0xBF58476D1CE4E5B9ULL;
    z = (z ^ (z >> 27)) * 0x94D049BB133111EBULL;
    return z ^ (z >> 31);
  }

  /// Returns 0 … n − 1 with equal probability. n ≥ 1.
  int below(int n) {
    assert(n >= 1);
    const auto range = static_cast<std::uint64_t>(n);
    std::uint64_t drawn = next();
    while (drawn > UINT64_MAX - range && drawn >= UINT64_MAX - UINT64_MAX % range) drawn = next();
    return static_cast<int>(drawn % range);
  }

  template <class T>
  void shuffle(std::vector<T>& values) {
    for (std::size_t i = values.size(); i > 1; --i) std::swap(values[i - 1], values[at(below(static_cast<int>(i)))]);
  }

 private:
  std::uint64_t state_;
};

/// The keys of a map, numbered in the order of insertion, by slot.
struct MapOrder {
  std::vector<int> keys;
  std::vector<int> slots;  // of keys; ascending
  int capacity = 8;
};

/// Inserts `count` keys in the order 0, 1, … The result takes over the memory of `used`.
MapOrder map_order(int count, Random& random, MapOrder used = {});

/// Returns where in `keys` the next iteration starts; it wraps around.
int start_of_walk(const MapOrder& order, Random& random);

}  // namespace planner::placement
