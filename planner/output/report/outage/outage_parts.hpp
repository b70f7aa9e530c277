#pragma once
// Declares the types and helpers that the outage_*.cpp files share. Those files build the report on a running Swarm in
// which nodes or services are down now. That report has a headline on what is down, and the steps "What to do now". A
// Report holds the lint findings and the Facts: Docker's output about that Swarm (`dump`), the managers' current quorum
// (`now`), and the rest of the analysis. A Node is a node as Docker lists it. A Section is a piece of the report:
// an optional title, and paragraphs, commands or tables.
#include <optional>
#include <string>
#include <vector>

#include "planner/output/report/story/story.hpp"
#include "planner/rules/wording/down_together.hpp"

namespace planner::report {

/// Each item describes the current state of one service in the running Swarm.
using ServicesNow = std::vector<const outage::ServiceNow*>;

/// Groups the nodes and services by what is wrong with them. It points into the report, which must outlive it.
struct Damage {
  const Report& report;
  const rules::Facts& facts;
  /// The list names all nodes that are down, the managers first.
  std::vector<std::string> nodes = {};
  /// These managers and workers are down, and the user has to start them. They are also in `nodes`.
  std::vector<std::string> managers = {}, workers = {};
  /// These managers are Down but Reachable, so they run no tasks but still vote. They are in `nodes`, but not in
  /// `managers`.
  std::vector<const live::Node*> voters = {};
  /// These nodes have the status Unknown. They are not in `nodes`.
  std::vector<std::string> unknown = {};
  /// These entries are Down while a Ready node has the same host name, as after a rejoin. They are not in `nodes`.
  std::vector<const live::Node*> old_entries = {};
  /// If all workers or all nodes are down at once, this value gives the likely common cause and its fix.
  std::optional<rules::DownTogether> together = {};
  /// The services in `down` run no task, and those in `short_of_replicas` run some, but too few. A service is in at
  /// most one of `down`, `short_of_replicas`, `updates_waiting` and `completed`.
  ServicesNow down = {}, short_of_replicas = {};
  /// Swarm has restarted these services on another node, while their data is on a node that is down.
  ServicesNow restarted_empty = {};
  /// These services are like `restarted_empty`, but may have left the old node before it went down. No service is in
  /// both lists.
  ServicesNow moved = {};
  /// `updates_waiting` has the services whose update waits for a pending task. `completed` has those whose last task
  /// exited with 0.
  ServicesNow updates_waiting = {}, completed = {};
  /// A stack file pins these services to nodes that are down, although Docker's output does not show the services as
  /// down. For example, the output may list only the nodes.
  std::vector<std::string> without_node = {};
  /// These replicated clusters, such as etcd, have too few members left to work.
  std::vector<const application::Part*> stopped_quorums = {};

  /// Returns true if fewer than a majority of the managers are up.
  bool lacks_quorum() const { return facts.now && facts.now->up < facts.now->majority; }
  /// Returns false if the input lists only services, as `docker service ls` does.
  bool shows_nodes() const { return !facts.dump->nodes.empty(); }
  /// Returns the services of `down`, `short_of_replicas` and `updates_waiting`, in that order.
  ServicesNow troubled() const;
  /// Returns the names of the services in `down` and in `without_node`.
  std::vector<std::string> services_down() const;
  /// Returns true if there is no outage to report: `nodes`, `unknown`, `old_entries`, `completed` and troubled() are
  /// all empty.
  bool is_none() const;
};

/// Finds what is wrong now. `report` must describe a running Swarm.
Damage damage_of(const Report& report);

/// Returns the error of `lint` that says why the tasks of the service do not start, or null.
const text::Finding* explanation_of(const Damage& damage, const outage::ServiceNow& service);

/// Holds one step of "What to do now".
struct OutageStep {
  std::string words;         // These sentences say what to do.
  std::string command = {};  // This shell command is printed below `words`.
  std::string after = {};    // These sentences are printed below the command.
  ServicesNow fixes = {};    // The step gets these services running again.
};

using OutageSteps = std::vector<OutageStep>;

/// Returns the name of each service, in the same order.
std::vector<std::string> service_names(const ServicesNow& services);

/// Joins names and shortens a long list: "a and b", "a, b, c and 47 more".
std::string few_names(const std::vector<std::string>& names);

/// Joins names as alternatives: "a or b", "a, b, c or the 47 others".
std::string few_names_with_or(const std::vector<std::string>& names);

/// Groups the services whose tasks fail with the same cause and fix, or with the same unrecognised error. The groups
/// keep the order of `services`.
std::vector<ServicesNow> by_cause(const ServicesNow& services);

/// Returns the opening section, which says what is down and quotes Docker's errors.
Section outage_headline(const Damage& damage);

/// Returns the step for the services in Damage::restarted_empty. The list must not be empty.
OutageStep restarted_step(const ServicesNow& services);

/// Returns the steps for the services that can be fixed without waiting for a node. Databases come first.
OutageSteps service_steps(const Damage& damage);

/// Returns the section "What to do now", with the three or four most urgent steps and a command that prints the others.
Section outage_steps(const Damage& damage);

}  // namespace planner::report
