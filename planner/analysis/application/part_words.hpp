#pragma once
// The words for a part of the application, and for the reason why it is not promised to work. All commands share them.
#include <string>
#include <string_view>
#include <vector>

#include "planner/analysis/application/verdict.hpp"

namespace planner::application {

/// "the entry", "etcd"
std::string part_name(const Part& part);

/// For a headline: "THE ENTRY", "etcd"
std::string loud_name(const Part& part);

/// "the managers, the entry and 3 services"
std::string parts_in_short(const std::vector<const Part*>& parts);

/// Why several services stop, as a clause.
std::string why_services_stop(Cause cause);

/// Why the part stops, or why that is not known, as a clause: "1 of its 3 members is left, and 2 are needed". `where`
/// is the lost place.
std::string why_it_stops(const PartOutcome& hit, std::string_view where = "there");

/// True if the part counts as stopped only because the managers do not reach it. It still serves those who do.
bool is_cut_off(const PartOutcome& hit);

/// "1 of 3 managers is left, and 2 are needed"
std::string left_and_needed(int left, int members, int needs, std::string_view noun);

/// "a, b or c" for " or ". Of many names, the first ones and the number of the others.
std::string any_of_names(std::vector<std::string> names, std::string_view last);

}  // namespace planner::application
