#pragma once
// What the comparisons of a service's settings share: the plan, what runs, what they have found, and the parts of a
// policy. The parts have the names that `docker service update` gives them: the failure action of an update is
// "failure-action", as in --update-failure-action.
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "planner/analysis/drift/setting_differences.hpp"
#include "planner/base/model/service.hpp"

namespace planner::drift {

struct Comparison {
  const stackfile::Stack& stack;
  const model::Service& written;  // as it is in the stack
  model::Service planned;         // as the client sends it to the Swarm
  bool from_compose;              // the plan is complete: what it does not name must not be there
  const live::DumpedService& service;
  const live::Dump& dump;
  ComparedSettings found = {};

  /// The value of a text of the plan. Returns nullopt, and notes that, if the deploy replaces a variable in it.
  std::optional<std::string> known(const model::Text& text);
  /// Returns whether the texts are equal. A mask of a snapshot matches any text, which is noted.
  bool matches(std::string_view plan, std::string_view live);
  void add(std::string what, std::optional<std::string> plan, std::optional<std::string> live);

  /// Something of `part` runs that the spec leaves out. Compose files are complete.
  void leave_out(const char* part);
};

// These compare lists whose entries have names.

void compare_environment(Comparison& in);
void compare_ports(Comparison& in);
void compare_mounts(Comparison& in);
void compare_networks(Comparison& in);
void compare_secrets_and_configs(Comparison& in);
void compare_labels(Comparison& in);

using PolicyParts = std::map<std::string, model::Text, std::less<>>;

/// Those that have a value.
PolicyParts parts_of(const model::UpdatePolicy& policy);
PolicyParts parts_of(const model::RestartPolicy& policy);
PolicyParts parts_of(const model::Healthcheck& check);  // without its test

/// A part, and its value where nobody gives one.
struct UsualPart {
  std::string_view name, value;
};

extern const std::span<const UsualPart> usual_update, usual_restart, usual_check;  // also of a rollback

/// "1m30s" is "90s".
bool is_same_value(std::string_view a, std::string_view b);

}  // namespace planner::drift
