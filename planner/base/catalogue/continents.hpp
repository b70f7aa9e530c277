#pragma once
// On which continent DNS servers and providers place a country.
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace planner::catalogue {

/// AF AN AS EU NA OC SA
std::span<const std::string_view> all_continents();

/// "EU". Several for a country on which the sources differ: first that of octoDNS. Empty if the country is unknown.
std::vector<std::string_view> continents_of(std::string_view country);

/// The code of a continent by its name: "EU" for "europe", "NA" for "north-america". Codes alone would be ambiguous: AF
/// is Africa and Afghanistan. Empty if there is none.
std::string_view continent_named(std::string_view name);

/// "africa", "antarctica" …
std::vector<std::string> continent_names();

}  // namespace planner::catalogue
