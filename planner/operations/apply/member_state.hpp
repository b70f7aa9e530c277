// Judges what a member of a recipe says about itself. Each function returns an empty string if the store can rely on
// that member when another one stops, or else a clause with the reason. caught_up.cpp has the commands.
#pragma once

#include <string>

namespace planner::apply {

/// The output has Patroni's answers for /patroni and for /cluster, on one line each.
std::string fault_of_patroni(const std::string& output);

/// The output has the line that the member publishes, and then rows of SHOW STATUS.
std::string fault_of_galera(const std::string& output);

/// The output has Sentinel's lists of the primary, the replicas and the other Sentinels. INFO REPLICATION follows, of
/// that primary and then of the member's own server.
std::string fault_of_redis(const std::string& output);

}  // namespace planner::apply
