#pragma once
// Describes how a rolling update replaces the tasks of each service, for the lint rules that warn of downtime during
// updates. The services may come from a stack file, from a running Swarm, or from a spec (the TOML file from which
// swarmplan generates a stack). tests/engines/swarm/updates_on_engine shows the behaviour on a real engine.
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "planner/input/systems/service_roles.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules {

/// UpdatedService pairs a service with its effective update settings.
struct UpdatedService {
  const model::Service& service;
  const yaml::YamlField& written;  // The service's YAML gives the positions in the user's files.
  model::ServiceRole role;         // The role says what the service does and whether the application needs it.
  /// The policy is `update_config` as deployed. It includes swarmplan's defaults only if the stack comes from a spec.
  model::UpdatePolicy policy;
  std::optional<int> tasks;  // The task count is nullopt if it depends on a variable or on unknown nodes.
  bool set_in_spec = false;  // The user changes the update settings in the spec, not in a compose file.

  /// Returns how many tasks Swarm replaces at once; 0 means all tasks.
  int parallelism() const;
  /// Returns true if parallelism() is 0, or if `tasks` is known and does not exceed it.
  bool replaces_all_at_once() const;
  /// Returns true if the update order is start-first, or if a variable hides the order.
  bool may_start_first() const;
  /// Returns true if a health check or a delay paces the update. Otherwise Swarm goes on to the next task as soon as
  /// the new process exists.
  bool waits() const;
  /// Returns true if an interruption is worth reporting. That excludes jobs, services that the application does not
  /// need (such as monitoring), swarmplan's placeholder services, and services that have no image or are known only
  /// from a table of tasks.
  bool matters() const;
  /// Returns the source position of `update_config`, or else that of the service.
  text::SourceRange policy_position() const;
  /// Returns the words that follow "set" in advice: "update_config.delay to 30s", or "update.delay to 30s" for a spec.
  std::string setting(std::string_view key, std::string_view value) const;
};

/// UpdatedStack holds the update settings of all services of a stack. It points into the input from which it was built.
struct UpdatedStack {
  bool running = false;                       // The stack was read from a running Swarm.
  std::vector<UpdatedService> services = {};  // The services keep the order of the stack.
  /// `quorums` lists the replicated systems, such as etcd, that need a number of members up. Systems that are only
  /// suspected, and plain replicas of one service, are left out.
  std::vector<model::DataQuorum> quorums = {};
  /// For a spec, SourceRange::file is an index into these file names: the spec, then its compose files.
  std::span<const std::string> files = {};

  /// Builds a finding of severity info on the service `about`, with `help` as its fix.
  text::Finding hint(const UpdatedService& about, text::SourceRange where, text::Statement message,
                     std::string help) const;
};

/// Describes `in.stack`, the parsed stack file that is being linted. `quorums` are the replicated systems found in the
/// file, with those that a spec declares.
UpdatedStack updated_stack(const FileAndLayout& in, std::vector<model::DataQuorum> quorums,
                           systems::Uses uses = systems::Uses::inferred);

/// Describes the stack in `facts`, which holds the nodes and services of a spec or running Swarm, and their analysis.
UpdatedStack updated_stack(const Facts& facts);

}  // namespace planner::rules
