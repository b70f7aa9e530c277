#include "planner/analysis/geodns/country_database.hpp"

#include <doctest/doctest.h>

#include <array>
#include <string>

#include "planner/analysis/geodns/country_database.hpp"

namespace planner::test::address_country_test {
namespace {

geodns::AddressCountry look_up(std::string_view database, std::string_view address) {
  return geodns::country_of_address(database, *docker::parse_subnet(address));
}

const std::string kDatabase = geodns::country_database(std::array<std::string_view, 3>{"FR", "US", "BR"});

}  // namespace

TEST_CASE("the country of an address is read from the database that a test writes") {
  CHECK(look_up(kDatabase, "20.0.1.2").country == "FR");
  CHECK(look_up(kDatabase, "20.1.255.255").country == "US");
  CHECK(look_up(kDatabase, "20.2.0.0").country == "BR");
  CHECK(look_up(kDatabase, "20.3.0.0").readable);
  CHECK(look_up(kDatabase, "20.3.0.0").country.empty());
  CHECK(look_up(kDatabase, "2001:db8::1").country.empty());
}

TEST_CASE("a file that is no database, or a damaged one, gives no country and ends") {
  CHECK_FALSE(look_up("", "20.0.0.1").readable);
  CHECK_FALSE(look_up(kDatabase.substr(0, kDatabase.size() / 2), "20.0.0.1").readable);
  for (std::size_t i = 0; i < kDatabase.size(); ++i)
    for (const char wrong : {'\0', '\x20', '\x3f', '\xff'}) {
      std::string damaged = kDatabase;
      damaged[i] = wrong;
      look_up(damaged, "20.1.0.1");
    }
}

}  // namespace planner::test::address_country_test
