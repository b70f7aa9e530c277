#pragma once
// Generates the shell code that migrate.sh and maintain.sh share. Those scripts change a running Swarm in steps, such
// as draining or rebooting a node. Each embeds an "approved state", which lists the nodes, services and data quorums
// (replicated stores such as etcd) for which swarmplan found the steps safe. To "watch" is to compare the real Swarm
// with that state before a step. A Shell is a string of shell code in which all inserted values are quoted.
#include <set>
#include <string>
#include <string_view>

#include "planner/analysis/failure/approved_state.hpp"
#include "planner/analysis/migration/hosts.hpp"
#include "planner/output/languages/languages.hpp"
#include "planner/output/report/story/story.hpp"

namespace planner::changes {

/// Appends the last lines of a script's plan. Of `network`, which in a migration is that of the target, only the ssh
/// user and whether there are WireGuard tunnels are read. Unless `swarm_id` is empty, the script refuses other Swarms.
void end_plan(Shell& script, const model::Network& network, const std::string& swarm_id);

/// Appends the fixed shell functions that reach the machines over ssh, read the Swarm, check a step and move tasks. The
/// script calls itself `name` in its messages.
void append_watch_functions(Shell& script, std::string_view name);

/// Returns the shell function `warnings`, which prints `story` as plain text. A Story is a document of titled sections;
/// pass the one with the warnings about the planned steps.
Shell warnings_function(report::Story story);

/// Returns the shell function `approved_nodes` with `lines` as its body, preceded by a comment that explains the format
/// of the approved state. `lines` has a machine_line() for each node.
Shell nodes_function(const Shell& lines);

/// Returns the line of `approved_nodes` for the node `name`. `state` says what the script requires of the node:
/// "active" (Ready, with availability Active), "ready" (either Ready or not in the Swarm at all) or "any" (nothing).
/// The script connects to `ssh_address` or, if that is empty, to the node's own `address`.
Shell machine_line(const std::string& name, std::string_view state, const std::string& address,
                   const std::string& ssh_address);

/// Returns a shell word for the deployed name of a service, such as shop_db for db. A Side holds the nodes and the
/// stack of a Swarm, either before or after the change; `layout` is the one that defines the service. If the stack's
/// name is unknown, the word uses the variable $stack, which the script sets at run time.
Shell name_in_swarm(const migration::Side& layout, const std::string& service);

/// Returns the lines of the shell function `approved_services`, which describe the services and quorums of `state`.
/// `layout` must be the Side from which `state` was computed, usually the Swarm before the change. `spread` has the
/// deployed names of the services to rebalance after each batch of rebooted nodes.
Shell service_lines(const migration::Side& layout, const failure::ApprovedState& state,
                    const std::set<std::string>& spread = {});

}  // namespace planner::changes
