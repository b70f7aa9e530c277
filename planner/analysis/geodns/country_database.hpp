#pragma once
// Writes a small database in MaxMind's format, which tells the country of an address, for rehearsals and tests.
#include <span>
#include <string>
#include <string_view>

namespace planner::geodns {

/// A file in MaxMind's format, of the type GeoLite2-Country. The clients of countries[i] are in 20.i.0.0/16, up to 250.
/// https://maxmind.github.io/MaxMind-DB/
std::string country_database(std::span<const std::string_view> countries);

}  // namespace planner::geodns
