#pragma once
// Reads the user's database of countries in MaxMind's format, such as GeoLite2-Country.mmdb.
#include <string>

#include "planner/base/docker/address.hpp"

namespace cli {

/// Throws Error with exit code 2 unless `path` is a regular file. Call it first: the library maps the file into memory,
/// and would wait for ever to open a pipe.
void require_database_file(const std::string& path);

/// Returns a code such as "FR", or an empty string if the database does not know the address. Throws Error with exit
/// code 2 if the file cannot be read or is not such a database.
std::string country_of_address(const std::string& path, const planner::docker::Subnet& address);

}  // namespace cli
