#pragma once
// Looks up the country of an address in a database that the user has.
#include <optional>
#include <string>
#include <string_view>

#include "planner/base/docker/address.hpp"

namespace planner::geodns {

struct AddressCountry {
  bool readable = false;  // false: the file is no database in MaxMind's format
  std::string country;    // "FR"; empty: the database does not know the address
};

/// `database`: the content of a file such as GeoLite2-Country.mmdb. Never reads past its end, whatever it holds.
AddressCountry country_of_address(std::string_view database, const docker::Subnet& address);

}  // namespace planner::geodns
