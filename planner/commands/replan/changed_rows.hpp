#pragma once
// Words what differs in the machines and services of two plans.
#include <string>
#include <vector>

#include "planner/commands/replan/plan_contents.hpp"

namespace planner::replan {

/// Describes all machines or services that change in the same way.
struct ChangedRow {
  char sign = '~';  // The sign is '+' for new ones and '-' for those that go.
  std::vector<std::string> names;
  std::string words;
};

/// Those that go come first.
std::vector<ChangedRow> machine_rows(const SettingsByName& before, const SettingsByName& after);

/// Shows the values of images and replicas, and only the names of all other settings.
std::vector<ChangedRow> service_rows(const SettingsByName& before, const SettingsByName& after);

/// Returns what to do before the machines change, in paragraphs. `spec` is the path of the spec.
std::vector<std::string> machine_advice(const SettingsByName& before, const SettingsByName& after,
                                        const std::string& spec);

/// Explains why managers stop running tasks. Returns an empty string unless a default of the spec drains them.
std::string drain_words(const SettingsByName& before, const SettingsByName& after);

/// Explains a label that has moved because pools share their numbers. Returns an empty string if none has.
std::string renumbering_words(const SettingsByName& before, const SettingsByName& after);

}  // namespace planner::replan
