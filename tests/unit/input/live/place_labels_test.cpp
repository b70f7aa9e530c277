// docs/running-swarm.md has the table of the labels that give places, as the program has it.
#include <doctest/doctest.h>

#include "planner/input/live/places.hpp"
#include "tests/support/repository.hpp"

namespace planner::test::place_labels_test {

TEST_CASE("docs/running-swarm.md lists every label of place, in order") {
  const std::string page = read_file(repository("docs/running-swarm.md"));
  for (const model::Level level : live::kPlaceLevels) {
    std::string row = "| " + std::string(model::name_of(level)) + " |";
    for (const std::string_view key : live::common_place_labels(level)) row += " `" + std::string(key) + "`";
    CHECK_MESSAGE(page.find("\n" + row) != std::string::npos, row);
  }
}

}  // namespace planner::test::place_labels_test
