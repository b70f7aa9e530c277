#pragma once
// A hash table from keys to the numbers of a decision diagram's nodes. A diagram spends most of its time here, and
// std::unordered_map allocates for each entry. boost::unordered_flat_map would do, but needs Boost 1.81.
#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

namespace planner::graph {

/// Uses linear probing, and stays at most half full. The key 0 marks a free slot, and cannot be stored.
class NumberTable {
 public:
  std::optional<std::uint32_t> find(std::uint64_t key) const {
    const Slot& slot = slots_[position_of(key)];
    return slot.key == key ? std::optional(slot.number) : std::nullopt;
  }

  /// Stores a number under a new key, and returns it.
  std::uint32_t add(std::uint64_t key, std::uint32_t number) {
    if (2 * ++entries_ > slots_.size())
      for (const Slot& slot : std::exchange(slots_, std::vector<Slot>(2 * slots_.size())))
        if (slot.key != 0) slots_[position_of(slot.key)] = slot;
    slots_[position_of(key)] = {key, number};
    return number;
  }

 private:
  struct Slot {
    std::uint64_t key = 0;
    std::uint32_t number = 0;
  };

  /// Returns the slot that has the key, or the free one where it belongs.
  std::size_t position_of(std::uint64_t key) const {
    constexpr std::uint64_t kGoldenRatio = 0x9e3779b97f4a7c15;  // Knuth's multiplicative hash
    const std::size_t last = slots_.size() - 1;
    std::size_t position = ((key ^ key >> 32U) * kGoldenRatio >> 32U) & last;
    while (slots_[position].key != key && slots_[position].key != 0) position = (position + 1) & last;
    return position;
  }

  std::vector<Slot> slots_ = std::vector<Slot>(16);  // The size is a power of two.
  std::size_t entries_ = 0;
};

/// Returns one key for two numbers, of which the first is not 0.
constexpr std::uint64_t key_of_pair(std::uint32_t a, std::uint32_t b) { return std::uint64_t{a} << 32U | b; }

}  // namespace planner::graph
