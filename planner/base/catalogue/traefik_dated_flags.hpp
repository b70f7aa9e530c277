#pragma once
// The flags that only one major version of Traefik has. The other versions do not start with them.
#include <string_view>

namespace planner::catalogue {

struct DatedTraefikFlag {
  std::string_view name;  // it also stands for the options below it
  int major;              // the only version that has it
  std::string_view help;
};

/// `name` is without its dashes, in any case. Returns null if nothing is known against it in this version.
const DatedTraefikFlag* refused_traefik_flag(std::string_view name, int major);

}  // namespace planner::catalogue
