#pragma once
// What the availability leaves out, because the spec has no failure rate for it.
#include <string>
#include <vector>

#include "planner/rules/facts.hpp"

namespace planner::report {

struct AvailabilityGap {
  std::string kind;                  // a level, "shared_storage", "links" or "outside_services"
  std::vector<std::string> subject;  // the domains or hosts, as far as the input names them
  std::string words;                 // it follows "failures of": "the region fra"
  bool takes_rate = true;            // `kind` is a key of [availability]
};

/// `facts` must have an availability.
std::vector<AvailabilityGap> availability_gaps(const rules::Facts& facts);

}  // namespace planner::report
