#pragma once
// Where the people of each country are.
#include <string_view>
#include <vector>

#include "planner/base/model/topology.hpp"

namespace planner::catalogue {

/// One point for each time zone of the country, first the one nearest to most of its people; empty if the code is
/// unknown. `country`: ISO 3166-1, two capital letters.
std::vector<model::Coordinates> points_of(std::string_view country);

/// Codes of all countries, sorted.
std::vector<std::string_view> all_countries();

}  // namespace planner::catalogue
