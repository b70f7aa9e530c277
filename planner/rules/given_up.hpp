#pragma once
// Services of a running Swarm with replicas that have ended, and that Swarm does not start again.
#include <string>
#include <vector>

#include "planner/input/live/dump.hpp"
#include "planner/rules/facts.hpp"

namespace planner::rules {

enum class Ending {
  not_known,    // a table does not show the restart policy
  no_attempts,  // max_attempts is used up
  no_restart,   // the restart condition is none
  no_failure,   // it is on-failure, and the task has exited with code 0
};

struct GivenUp {
  const live::DumpedService* service = nullptr;
  int empty = 0;   // slots without a task that is meant to run; of a global service, nodes
  int filled = 0;  // the other slots
  Ending ending = Ending::not_known;
  bool ended_well = true;  // nothing shows that the last task of such a slot has failed or was stopped
  std::string failure{};   // the engine's words for the latest failure; may be empty
};

/// In the order of the dump's services, into which the result points.
std::vector<GivenUp> given_up_in(const live::Dump& dump);

/// The same without the services that are meant to run once, and have done so. Empty for a spec.
std::vector<GivenUp> given_up_services(const Facts& facts);

/// Why nothing is starting: "Swarm has used up its 4 restart attempts and has given up".
std::string why_given_up(const GivenUp& given_up);

struct WayBack {
  std::string command;  // starts it again
  std::string advice;   // sentences on what the command may break, and on the next time; without the last full stop
};

WayBack way_back(const Facts& facts, const GivenUp& given_up);

}  // namespace planner::rules
