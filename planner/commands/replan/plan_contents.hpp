// Finds the machines and services that two plans have in a form that can be compared.
#pragma once

#include <string>
#include <vector>

#include "planner/commands/replan/saved_record.hpp"

namespace planner::replan {

/// The values of the settings may be secrets.
struct PlanContents {
  /// Holds the machines and the pools that scale.
  SettingsByName machines;
  /// Holds "service NAME" for each service, "stack NAME" for all else in a stack, and "env file PATH".
  SettingsByName services;
};

struct ComparedContents {
  PlanContents before, after;
  std::vector<std::string> not_compared;  // "the stack shop"
};

ComparedContents contents_of(const PlanFiles& before, const PlanFiles& after);

}  // namespace planner::replan
