#pragma once
// How many people use the internet in each country.
#include <string_view>

namespace planner::catalogue {

/// In thousands; 0 if the source has no figure. `country`: ISO 3166-1, two capital letters.
int internet_users(std::string_view country);

}  // namespace planner::catalogue
