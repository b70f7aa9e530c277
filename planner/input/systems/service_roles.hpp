#pragma once
// Works out the role of each service in the application: which services it depends on, whether it is a proxy or a data
// store, and whether the application works without it. Roles are inferred from images and settings, unless the user
// declares them with labels or in the spec, swarmplan's TOML input file. A NamedService is a Swarm service with its
// host name and the name of its stack, and `services` lists all that are analysed.
#include <span>
#include <vector>

#include "planner/base/model/data_quorum.hpp"
#include "planner/base/model/service_role.hpp"
#include "planner/base/text/finding.hpp"
#include "planner/input/systems/group_servers.hpp"

namespace planner::systems {

struct Roles {
  /// The list has one role for each service, in the order of the services.
  std::vector<model::ServiceRole> of;
  /// These errors report unknown names in the spec's key `uses`, which lists the dependencies of a service. The caller
  /// fills in the name of the lint rule and the file name.
  std::vector<text::Finding> in_spec{};
  /// These diagnostics report unknown names in the label swarmplan.uses, and other swarmplan labels that cannot be
  /// used. They lack the rule and the file too.
  std::vector<text::Finding> in_label{};
};

/// Inferring what a service uses means searching its scripts for hosts. With `unneeded`, the members `uses`, `routes`,
/// `bound_to` and `agent` of a role mean nothing. All else is the same.
enum class Uses { inferred, unneeded };

/// Finds the roles. `quorums` has all groups of replicating servers among the services, both declared and inferred.
Roles find_roles(std::span<const NamedService> services, std::span<const model::DataQuorum> quorums,
                 Uses uses = Uses::inferred);

}  // namespace planner::systems
