#pragma once
// Where the people of each country are, and how many of them use the internet.
#include <string_view>
#include <vector>

#include "planner/base/model/topology.hpp"

namespace planner::catalogue {

/// One point for each time zone of the country, first the one nearest to most of its people; empty if the code is
/// unknown. `country`: ISO 3166-1, two capital letters.
std::vector<model::Coordinates> points_of(std::string_view country);

/// Codes of all countries, sorted.
std::vector<std::string_view> all_countries();

/// In thousands; 0 if the source has no figure. `country`: ISO 3166-1, two capital letters.
int internet_users(std::string_view country);

}  // namespace planner::catalogue
