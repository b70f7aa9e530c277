#pragma once
// How long nodes that are down can still return by themselves.
#include <string>

#include "planner/input/live/dump.hpp"

namespace planner::rules {

/// "; fra-1 is down for 40 days at least: …" for the node that is down longest, if its certificate may have expired;
/// else nothing. A node renews it when 50 to 80 % of its time are over, so 20 % are left when the node goes
/// down. Source: github.com/moby/swarmkit ca/renewer.go
std::string certificate_words(const live::Dump& dump);

}  // namespace planner::rules
