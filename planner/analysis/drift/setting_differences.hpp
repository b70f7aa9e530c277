#pragma once
// Compares what a service runs with and how it is reached: command, environment, ports, mounts, networks, secrets,
// configs, labels, limits, reservations, health check, policies, logging and the plain settings of its containers.
#include <optional>
#include <string>
#include <vector>

#include "planner/input/live/dump.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::drift {

using Texts = std::vector<std::string>;

struct SettingDifference {
  std::string what;                          // "environment PASSWORD"
  std::optional<std::string> planned, live;  // nullopt: there is none
};

struct ComparedSettings {
  std::vector<SettingDifference> differences;  // in the order above
  std::vector<std::string> unstated;           // what runs and the spec leaves out: "environment"; a deploy removes it
  bool values_missing = false;                 // of environment variables, in the snapshot
  bool passwords_missing = false;              // in commands and labels, which the snapshot masks
  bool networks_missing = false;               // in the snapshot
  bool has_variables = false;                  // some value of the plan is known only at the deploy
};

/// A service of a compose file is stated as a whole. One that only the spec has is stated in what it names, in its
/// ports and in its reservations.
ComparedSettings compare_settings(const stackfile::Stack& stack, const model::Service& planned, bool from_compose,
                                  const live::DumpedService& service, const live::Dump& dump);

}  // namespace planner::drift
