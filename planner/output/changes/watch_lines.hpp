#pragma once
// Generates the shell code that migrate.sh and maintain.sh share. Those scripts change a running Swarm step by step.
// Each embeds an "approved state", which lists the nodes, services and data quorums (replicated stores such as etcd)
// for which swarmplan checked the steps, and compares the real Swarm with that state before a step.
#include <set>
#include <string>
#include <string_view>

#include "planner/analysis/failure/approved_state.hpp"
#include "planner/analysis/migration/hosts.hpp"
#include "planner/output/languages/languages.hpp"
#include "planner/output/report/story.hpp"

namespace planner::changes {

/// Appends the fixed shell functions that reach the machines over ssh, read the Swarm, check a step and move tasks. The
/// script calls itself `name` in its messages.
void append_watch_functions(Shell& script, std::string_view name, const model::Network& network);

/// Returns the shell function `warnings`, which prints the document `story` as plain text.
Shell warnings_function(report::Story story);

/// Returns the shell function `approved_nodes` with `lines` as its body, preceded by a comment that explains the format
/// of the approved state.
Shell nodes_function(const Shell& lines);

/// Returns the line of `approved_nodes` for one node. The node is expected to be in `state`, which is "active", "ready"
/// or "any". The script connects to `ssh_address`, or to `address` if `ssh_address` is empty.
Shell machine_line(const std::string& name, std::string_view state, const std::string& address,
                   const std::string& ssh_address);

/// Returns a shell word for the deployed name of a service of the stack in `layout`, such as shop_db. If the stack's
/// name is unknown, the word uses the variable $stack, which the script sets at run time.
Shell name_in_swarm(const migration::Side& layout, const std::string& service);

/// Returns the lines of the shell function `approved_services`, which describe the services and quorums of `state`.
/// `spread` has the deployed names of the services to rebalance after each batch of rebooted nodes.
Shell service_lines(const migration::Side& layout, const failure::ApprovedState& state,
                    const std::set<std::string>& spread = {});

}  // namespace planner::changes
