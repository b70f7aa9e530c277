#pragma once
// Advice on nodes that are down: which managers to start while there is no quorum, and how long nodes can still return
// by themselves.
#include <string>
#include <vector>

#include "planner/input/live/dump.hpp"

namespace planner::rules {

/// "start m2", "start m2 or m3", "start m2 and m3", "start any two of m2, m3 and m4": `need` of `down`, at least one.
std::string start_words(int need, const std::vector<std::string>& down);

/// "if it can never return", "if none of them can ever return", "if fewer than two of them can ever return"
std::string never_return_words(int need, const std::vector<std::string>& down);

/// "; fra-1 is down for 40 days at least: …" for the node that is down longest, if its certificate may have expired;
/// else nothing. A node renews it when 50 to 80 % of its time are over, so 20 % are left when the node goes
/// down. Source: github.com/moby/swarmkit ca/renewer.go
std::string certificate_words(const live::Dump& dump);

}  // namespace planner::rules
