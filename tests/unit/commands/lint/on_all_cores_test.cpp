// Work that is divided among threads.
#include "planner/commands/lint/on_all_cores.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <stdexcept>
#include <vector>

namespace planner::test::on_all_cores_test {
namespace {

TEST_CASE("every part is done once") {
  for (const std::size_t count : {0U, 1U, 7U, 1000U}) {
    std::vector<int> done(count);
    lint::on_all_cores(count, [&](std::size_t number) { ++done[number]; });
    CHECK(std::ranges::count(done, 1) == static_cast<std::ptrdiff_t>(count));
  }
}

TEST_CASE("what a part throws reaches the caller") {
  const auto fail = [](std::size_t number) {
    if (number == 500) throw std::runtime_error("500");
  };
  CHECK_THROWS_WITH(lint::on_all_cores(1000, fail), "500");
}

}  // namespace
}  // namespace planner::test::on_all_cores_test
