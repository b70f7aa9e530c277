#pragma once
// Finds the data quorums among services. A data quorum is a group of replicating servers, such as an etcd cluster, of
// which a certain number must be up. The user may declare one, or swarmplan infers it from images, commands and
// environment variables. A NamedService is a Swarm service with its host name and the name of its stack, and `services`
// lists all that are analysed.
#include <span>
#include <vector>

#include "planner/base/model/data_quorum.hpp"
#include "planner/base/yaml/yaml_value.hpp"
#include "planner/input/systems/group_servers.hpp"

namespace planner::systems {

/// Wraps a service for recognise_quorums, with its host name, container labels and stack. `keys` is the service's YAML
/// mapping, which may have `hostname`, `labels` and `env_file`. An empty `stack` defaults to the service's own. The
/// service must outlive the result.
NamedService with_hostname(const model::Service& service, const yaml::YamlValue& keys, std::string stack = {});

/// Sets NamedService::on_host_network for the services that join Docker's host network. `networks` are the top-level
/// network definitions of their stack.
void mark_host_networks(std::span<NamedService> services, std::span<const yaml::YamlField> networks);

/// Returns all quorums. First come `declared`, the quorums from the user's TOML input file, and those that the label
/// swarmplan.quorum declares, each with its product (DataQuorum::system) if that is recognised. The inferred quorums
/// follow in the order of their first services. No quorum is inferred for a cluster that has a service in a declared
/// quorum.
std::vector<model::DataQuorum> recognise_quorums(std::span<const NamedService> services,
                                                 std::vector<model::DataQuorum> declared = {});

}  // namespace planner::systems
