#pragma once
// The DNS servers and providers that plans know, and what they cannot do.
#include <array>
#include <string>
#include <string_view>
#include <vector>

#include "planner/analysis/geodns/decision_table.hpp"

namespace planner::geodns {

/// Names in [dns].providers for which `plan` writes files.
constexpr std::array<std::string_view, 5> kKnownProviders{"bunny", "gdnsd", "octodns", "powerdns", "route53"};

/// Those that give every client the nearest region, whatever the spec says.
constexpr std::array<std::string_view, 2> kDistanceProviders{"bunny", "route53"};

/// The clients that get another region than the nearest, or not all of them: "FR", "203.0.113.0/24".
std::vector<std::string> clients_against_distance(const DecisionTable& table);

}  // namespace planner::geodns
