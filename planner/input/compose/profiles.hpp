#pragma once
// The profiles that COMPOSE_PROFILES switches on, as docker compose reads it.
#include <string>
#include <string_view>
#include <vector>

#include "planner/input/compose/conversion.hpp"

namespace planner::compose {

struct Profiles {
  std::vector<std::string> names{};  // * for all
  bool given = false;                // by --env-file or --interpolate; otherwise only `file` has them
  std::string file{};                // the .env file next to the compose files
};

Profiles find_profiles(Conversion& conversion);

bool is_chosen(const Profiles& profiles, std::string_view profile);

}  // namespace planner::compose
