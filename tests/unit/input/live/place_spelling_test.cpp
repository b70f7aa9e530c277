#include "planner/input/live/place_spelling.hpp"

#include <doctest/doctest.h>

namespace planner::test::place_spelling_test {

TEST_CASE("the key of a name has no case, accents or blanks") {
  CHECK(live::name_key("Zürich") == "zurich");
  CHECK(live::name_key("Zu\u0308rich") == "zurich");
  CHECK(live::name_key("WROCŁAW") == "wroclaw");
  CHECK(live::name_key("København") == "kobenhavn");
  CHECK(live::name_key("Gießen") == "giessen");
  CHECK(live::name_key("Hà\u00A0Nội") == "hanoi");
  CHECK(live::name_key("ＡＺ\u20111") == "az-1");
  CHECK(live::name_key("ΑΘΗΝΑ") == live::name_key("Αθήνα"));
  CHECK(live::name_key("МОСКВА") == live::name_key("Москва"));
}

TEST_CASE("names that differ in a letter, or in a byte that is not UTF-8, have different keys") {
  CHECK(live::name_key("かわ") != live::name_key("がわ"));
  CHECK(live::name_key("a\xE4") != live::name_key("a\xF6"));
}

}  // namespace planner::test::place_spelling_test
