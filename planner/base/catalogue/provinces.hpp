#pragma once
// Where the people of each state of the United States and each province of Canada are. DNS providers know no parts of
// other countries.
#include <span>
#include <string_view>

#include "planner/base/model/topology.hpp"

namespace planner::catalogue {

struct Province {
  std::string_view country;  // "US"
  std::string_view code;     // ISO 3166-2, without the country: "CA"
  model::Coordinates point;  // of its largest city
  int thousands = 0;         // of people
};

/// Sorted by country, then by code.
std::span<const Province> all_provinces();

bool has_provinces(std::string_view country);

}  // namespace planner::catalogue
