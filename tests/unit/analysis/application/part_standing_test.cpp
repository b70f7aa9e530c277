// The one answer to "is it worse?", for the advice, `report --fix`, `--against` and the second plan.
#include "planner/analysis/application/part_standing.hpp"

#include <doctest/doctest.h>

#include <algorithm>

namespace planner::test::part_standing_test {
namespace {

using application::DataPlace;
using application::PartStanding;
using application::State;

bool is_worse(const PartStanding& before, const PartStanding& after) {
  return std::ranges::any_of(changes_of(before, after, is_repaired(before, after)),
                             &application::StandingChange::worse);
}

PartStanding with_node_loss(State state) { return {.states = {{"node", state}}}; }

}  // namespace

TEST_CASE("each step from works to stops is worse, and no step back is") {
  const std::vector states{State::works, State::recovers, State::unknown, State::may_stop, State::stops};
  for (std::size_t from = 0; from < states.size(); ++from)
    for (std::size_t to = 0; to < states.size(); ++to)
      CHECK(is_worse(with_node_loss(states[from]), with_node_loss(states[to])) == (to > from));
}

TEST_CASE("a pin that keeps a part with its data is not worse, although the loss of that node now stops it") {
  PartStanding unpinned = with_node_loss(State::may_stop);
  unpinned.data_place = DataPlace::left_behind;
  CHECK_FALSE(is_worse(unpinned, with_node_loss(State::stops)));
  unpinned.states["node"] = State::recovers;
  CHECK(is_worse(unpinned, with_node_loss(State::stops)));
}

TEST_CASE("a level that only one standing has is not compared") {
  CHECK_FALSE(is_worse(with_node_loss(State::works), {.states = {{"node", State::works}, {"zone", State::stops}}}));
}

TEST_CASE("a part is worse if it no longer runs, lacks more tasks, or can lose more data") {
  const PartStanding safe{.has_data = true, .states = {{"node", State::works}}};
  const auto is_worse_with = [&](const auto& change) {
    PartStanding changed = safe;
    change(changed);
    return is_worse(safe, changed) && !is_worse(changed, safe);
  };
  CHECK(is_worse_with([](PartStanding& part) { part.runs = false; }));
  CHECK(is_worse_with([](PartStanding& part) { part.missing = 1; }));
  CHECK(is_worse_with([](PartStanding& part) { part.data_place = DataPlace::task; }));
  CHECK(is_worse_with([](PartStanding& part) { part.data_lost["node"] = application::DataLost::recent; }));
}

}  // namespace planner::test::part_standing_test
