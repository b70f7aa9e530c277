#pragma once
// Prints the result of `swarmplan maintain`, the order in which to reboot or upgrade all nodes of a Swarm, as text and
// as JSON. The order is a list of batches, and the nodes of one batch may be down at the same time. Terminal and
// JsonText are strings that are escaped for a terminal and as JSON.
#include <optional>
#include <string>
#include <vector>

#include "planner/analysis/application/application.hpp"
#include "planner/analysis/failure/service_moves.hpp"
#include "planner/analysis/migration/hosts.hpp"
#include "planner/analysis/stops/reboot_order.hpp"
#include "planner/operations/ordering/upgrade.hpp"
#include "planner/output/languages/languages.hpp"
#include "planner/output/report/story/story.hpp"

namespace planner::changes {

/// Bundles the computed order with the inputs that are needed to print it.
struct PlannedMaintenance {
  /// The layout describes the Swarm to maintain: its nodes, its services and the name of the input file.
  const migration::Side& layout;
  /// In an upgrade, the batches omit the nodes that already run the target release.
  stops::RebootOrder order;
  /// The application lists the parts that must keep working, such as each service and the managers.
  application::Application application;
  /// The list says how the tasks of each service can move.
  std::vector<failure::ServiceMoves> moves = {};
  /// An upgrade has a target release of Docker Engine and known risks. The value is nullopt for a plain reboot.
  std::optional<migration::Upgrade> upgrade = {};
  /// The text offers this command line, which carries out the order.
  std::string command = {};

  /// Returns true if the input describes the services, and not only the nodes.
  bool knows_services() const { return !moves.empty(); }
};

/// Returns the order as text that is wrapped at `columns`.
Terminal emit_maintenance_text(const PlannedMaintenance& maintained, int columns);
/// Returns the same without the instructions for people who take the steps themselves.
Terminal emit_applied_maintenance(const PlannedMaintenance& maintained, int columns);
/// Returns the output of `maintain --format json`.
JsonText emit_maintenance_json(const PlannedMaintenance& maintained);

/// Returns the name of the node that runs `part`, a service of `maintained.application` with one replica. The result is
/// empty if the input does not determine the node.
std::string only_node_of(const PlannedMaintenance& maintained, const application::Part& part);

/// Returns a section of the document with manual steps to reboot or upgrade each node on which a service with one
/// replica keeps its data.
report::Section single_copy_section(const PlannedMaintenance& maintained);

/// Returns the cautions and advice that accompany the order, as whole sentences.
std::vector<std::string> maintenance_notes(const PlannedMaintenance& maintained);

/// Returns the names of the nodes in one batch of `maintained.order`.
std::vector<std::string> names_in(const PlannedMaintenance& maintained, const stops::RebootBatch& batch);

}  // namespace planner::changes
