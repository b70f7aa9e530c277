#pragma once
// Databases in MaxMind's format, which tell the country of an address. Reads one that the user has from a provider, and
// writes a small one for rehearsals and tests.
#include <optional>
#include <span>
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

/// A file in MaxMind's format, of the type GeoLite2-Country. The clients of countries[i] are in 20.i.0.0/16, up to 250.
/// https://maxmind.github.io/MaxMind-DB/
std::string country_database(std::span<const std::string_view> countries);

}  // namespace planner::geodns
