#pragma once
// Advice on nodes that are down: which managers to start while there is no quorum, and how long nodes can still return
// by themselves.
#include <string>
#include <vector>

#include "planner/input/live/swarm.hpp"
#include "planner/rules/facts.hpp"

namespace planner::rules {

/// "start m2", "start m2 or m3", "start m2 and m3", "start any two of m2, m3 and m4": `need` of `down`, at least one.
std::string start_words(int need, const std::vector<std::string>& down);

/// "if it can never return", "if none of them can ever return", "if fewer than two of them can ever return"
std::string never_return_words(int need, const std::vector<std::string>& down);

/// "; fra-1 is down for 40 days at least: …" for the node that is down longest, if its certificate may have expired;
/// else nothing. A node renews it when 50 to 80 % of its time are over, so 20 % are left when the node goes
/// down. Source: github.com/moby/swarmkit ca/renewer.go
std::string certificate_words(const live::Swarm& dump);

/// The names of the managers whose machine has joined again as another node.
std::vector<std::string> replaced_managers(const Facts& facts);

/// The names of all other managers that are down.
std::vector<std::string> managers_to_start(const Facts& facts);

/// For unreachable managers whose engine still reports to the leader: "Docker still runs on m1 …". Else empty.
std::string still_running_words(const Facts& facts);

/// What to do for a manager that is Down and Reachable.
std::string restart_voter_words(const live::Swarm& dump, const live::Node& node);

/// How a Swarm gets a manager in place of one that it has lost. The restart stops the containers of that worker.
inline constexpr std::string_view kPromoteWorker =
    "To replace a manager, choose a worker that runs neither a database nor the only replica of a service. "
    "Restart Docker there, then promote it.";

/// The id of a node for a command; "ID" if the input has none.
std::string id_word(const live::Node& node);

}  // namespace planner::rules
