#pragma once
// Prints the order in which to reboot or upgrade all nodes, as text, as JSON and as a script.
#include <optional>
#include <string>
#include <vector>

#include "planner/analysis/application/application.hpp"
#include "planner/analysis/failure/approved_state.hpp"
#include "planner/analysis/failure/reboot_order.hpp"
#include "planner/analysis/migration/hosts.hpp"
#include "planner/analysis/migration/upgrade.hpp"
#include "planner/output/languages/languages.hpp"
#include "planner/output/report/story.hpp"

namespace planner::changes {

struct Maintained {
  const migration::Side& layout;
  failure::RebootOrder order;  // of an upgrade: without the nodes that run the release already
  application::Application application;
  failure::ApprovedState approved = {};
  std::optional<migration::Upgrade> upgrade = {};
  std::string command = {};  // that printed this, without --format

  bool knows_services() const { return !approved.services.empty(); }
};

/// With `only_warnings` it leaves out what the script does by itself.
report::Story maintenance_story(const Maintained& maintained, int columns, bool only_warnings);

Terminal emit_maintenance_text(const Maintained& maintained, int columns);
JsonText emit_maintenance_json(const Maintained& maintained);
Shell emit_maintenance_script(const Maintained& maintained);

/// The node of a service with one replica; empty if the input does not show it.
std::string only_node_of(const Maintained& maintained, const application::Part& part);

/// How to take the nodes of services that have one replica and data on their node, by hand.
report::Section single_copy_section(const Maintained& maintained);

/// What the user must know beside the order, in whole sentences.
std::vector<std::string> maintenance_notes(const Maintained& maintained);

/// The ids of those for which the script needs --check.
std::vector<std::string> unwatched_quorums(const Maintained& maintained);

std::vector<std::string> names_in(const Maintained& maintained, const failure::RebootBatch& batch);

}  // namespace planner::changes
