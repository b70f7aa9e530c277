#include "planner/base/text/index.hpp"

#include <doctest/doctest.h>

#include <concepts>
#include <span>
#include <type_traits>
#include <unordered_set>

#include "planner/base/model/topology.hpp"

namespace planner::test::index_test {
namespace {

template <class V, class I>
concept IndexedBy = requires(const V& vector, I index) {
  vector[index];
};

using Pools = IndexedVector<model::PoolIndex, model::Pool>;

static_assert(!std::is_same_v<model::NodeIndex, model::PlaceIndex>);
static_assert(!std::is_convertible_v<model::NodeIndex, model::PlaceIndex> &&
              !std::is_constructible_v<model::PlaceIndex, model::NodeIndex>);
static_assert(!std::is_convertible_v<int, model::NodeIndex> && !std::is_convertible_v<model::NodeIndex, int>);
static_assert(!std::equality_comparable_with<model::NodeIndex, model::PlaceIndex>);
static_assert(IndexedBy<Pools, model::PoolIndex> && !IndexedBy<Pools, model::NodeIndex> && !IndexedBy<Pools, int>);
static_assert(sizeof(model::NodeIndex) == sizeof(int) && std::is_trivially_copyable_v<model::NodeIndex>);
static_assert(sizeof(Pools) == sizeof(std::vector<model::Pool>));
static_assert(model::NodeIndex(3) + 2 - model::NodeIndex(1) == 4 && model::NodeIndex() < model::NodeIndex(1));

}  // namespace

TEST_CASE("a range of indices includes the first and excludes the end") {
  const IndexRange range(model::NodeIndex(2), 3);
  CHECK(std::vector<model::NodeIndex>(range.begin(), range.end()) ==
        std::vector<model::NodeIndex>{model::NodeIndex(2), model::NodeIndex(3), model::NodeIndex(4)});
  CHECK_FALSE(range.contains(model::NodeIndex(1)));
  CHECK(range.contains(model::NodeIndex(2)));
  CHECK(range.contains(model::NodeIndex(4)));
  CHECK_FALSE(range.contains(model::NodeIndex(5)));
  CHECK(range.size() == 3);
  CHECK(IndexRange<model::NodeIndex>().empty());
}

TEST_CASE("a vector returns the index of a new element, and knows its valid indices") {
  IndexedVector<model::NodeIndex, std::string> names;
  CHECK(names.next() == model::NodeIndex(0));
  CHECK(names.push_back("a") == model::NodeIndex(0));
  CHECK(names.push_back("b") == model::NodeIndex(1));
  CHECK(names[model::NodeIndex(1)] == "b");
  CHECK(names.has(model::NodeIndex(1)));
  CHECK_FALSE(names.has(model::NodeIndex(2)));
  CHECK_FALSE(names.has(model::NodeIndex(-1)));
  std::string all;
  for (const model::NodeIndex node : names.indices()) all += names[node];
  CHECK(all == "ab");
  const std::span<const std::string> span = names;
  CHECK(span.size() == 2);
}

TEST_CASE("flags can be set by index") {
  IndexedVector<model::PlaceIndex, bool> shown(2, false);
  shown[model::PlaceIndex(1)] = true;
  CHECK(shown == IndexedVector<model::PlaceIndex, bool>{false, true});
}

TEST_CASE("an index can be the key of a hash table") {
  const std::unordered_set<model::NodeIndex> nodes = {model::NodeIndex(1), model::NodeIndex(1), model::NodeIndex(2)};
  CHECK(nodes.size() == 2);
}

TEST_CASE("the nodes and pools of a place are contiguous") {
  model::Place place;
  place.first_node = model::NodeIndex(4);
  place.node_count = 2;
  place.first_pool = model::PoolIndex(1);
  place.pool_count = 1;
  CHECK(model::nodes_of(place).front() == model::NodeIndex(4));
  CHECK(model::nodes_of(place).contains(model::NodeIndex(5)));
  CHECK_FALSE(model::nodes_of(place).contains(model::NodeIndex(6)));
  CHECK(model::pools_of(place).size() == 1);
}

}  // namespace planner::test::index_test
