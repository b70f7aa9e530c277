#pragma once
// Typed indices: a vector of nodes accepts only a NodeIndex, and the
// compiler refuses a PlaceIndex. An Index is one int, an IndexedVector
// one std::vector, an IndexRange two ints, at the same cost.
#include <cassert>
#include <compare>
#include <concepts>
#include <cstddef>
#include <functional>
#include <initializer_list>
#include <iterator>
#include <utility>
#include <vector>

namespace planner {

/// Converts a plain index or count, at least 0, to std::size_t.
template <std::signed_integral Number>
constexpr std::size_t at(Number number) {
  return static_cast<std::size_t>(number);
}

/// The position of an element, from 0. Indices of the same type can be compared, incremented, decremented and
/// subtracted, like iterators. Tag needs no definition.
template <class Tag>
class Index {
 public:
  constexpr Index() = default;
  template <std::integral Number>
  constexpr explicit Index(Number value) : value_(static_cast<int>(value)) {}

  constexpr int value() const { return value_; }

  friend constexpr auto operator<=>(Index, Index) = default;

  constexpr Index& operator++() {
    ++value_;
    return *this;
  }
  constexpr Index& operator--() {
    --value_;
    return *this;
  }
  friend constexpr Index operator+(Index index, int distance) { return Index(index.value_ + distance); }
  friend constexpr Index operator-(Index index, int distance) { return Index(index.value_ - distance); }
  friend constexpr int operator-(Index a, Index b) { return a.value_ - b.value_; }

 private:
  int value_ = 0;
};

/// A range of consecutive indices: `for (const NodeIndex node : nodes_of(place))`.
template <class I>
class IndexRange {
 public:
  class Iterator {
   public:
    using value_type = I;
    using difference_type = std::ptrdiff_t;
    using reference = I;
    using pointer = const I*;
    using iterator_category = std::forward_iterator_tag;

    constexpr Iterator() = default;
    constexpr explicit Iterator(I index) : index_(index) {}

    constexpr I operator*() const { return index_; }
    constexpr Iterator& operator++() {
      ++index_;
      return *this;
    }
    constexpr Iterator operator++(int) {
      const Iterator before = *this;
      ++index_;
      return before;
    }
    friend constexpr bool operator==(Iterator, Iterator) = default;

   private:
    I index_;
  };

  constexpr IndexRange() = default;
  constexpr IndexRange(I first, int count) : first_(first), count_(count) {}

  constexpr Iterator begin() const { return Iterator(first_); }
  constexpr Iterator end() const { return Iterator(first_ + count_); }
  constexpr I front() const { return first_; }
  constexpr int count() const { return count_; }
  constexpr std::size_t size() const { return at(count_); }
  constexpr bool empty() const { return count_ == 0; }
  constexpr bool contains(I index) const { return index >= first_ && index - first_ < count_; }

 private:
  I first_;
  int count_ = 0;
};

/// A vector with a typed index. Iteration, size and growth are those of std::vector.
template <class I, class T>
class IndexedVector {
 public:
  using Values = std::vector<T>;
  using value_type = T;
  using size_type = std::size_t;
  using reference = typename Values::reference;
  using const_reference = typename Values::const_reference;
  using iterator = typename Values::iterator;
  using const_iterator = typename Values::const_iterator;

  IndexedVector() = default;
  explicit IndexedVector(std::size_t size) : values_(size) {}
  IndexedVector(std::size_t size, const T& value) : values_(size, value) {}
  IndexedVector(std::initializer_list<T> values) : values_(values) {}
  explicit IndexedVector(Values values) : values_(std::move(values)) {}

  reference operator[](I index) { return values_[at(index.value())]; }
  const_reference operator[](I index) const { return values_[at(index.value())]; }

  /// All indices, in order.
  IndexRange<I> indices() const { return {I(), next().value()}; }
  /// The index of the next element to be added.
  I next() const { return I(values_.size()); }
  bool has(I index) const { return index >= I() && index < next(); }

  I push_back(T value) {
    values_.push_back(std::move(value));
    return I(values_.size() - 1);
  }
  template <class... Arguments>
  reference emplace_back(Arguments&&... arguments) {
    return values_.emplace_back(std::forward<Arguments>(arguments)...);
  }
  void pop_back() { values_.pop_back(); }
  void reserve(std::size_t size) { values_.reserve(size); }
  void shrink_to_fit() { values_.shrink_to_fit(); }
  void resize(std::size_t size) { values_.resize(size); }
  void resize(std::size_t size, const T& value) { values_.resize(size, value); }
  void assign(std::size_t size, const T& value) { values_.assign(size, value); }
  void clear() { values_.clear(); }
  void swap(IndexedVector& other) noexcept { values_.swap(other.values_); }

  std::size_t size() const { return values_.size(); }
  bool empty() const { return values_.empty(); }
  reference front() { return values_.front(); }
  const_reference front() const { return values_.front(); }
  reference back() { return values_.back(); }
  const_reference back() const { return values_.back(); }
  iterator begin() { return values_.begin(); }
  iterator end() { return values_.end(); }
  const_iterator begin() const { return values_.begin(); }
  const_iterator end() const { return values_.end(); }

  /// The elements as a plain vector.
  const Values& values() const { return values_; }

  bool operator==(const IndexedVector&) const = default;

 private:
  Values values_;
};

}  // namespace planner

template <class Tag>
struct std::hash<planner::Index<Tag>> {
  std::size_t operator()(planner::Index<Tag> index) const noexcept { return std::hash<int>()(index.value()); }
};
