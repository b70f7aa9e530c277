#pragma once
// Finds the data quorums among services by their images, commands and variables.
#include <span>
#include <vector>

#include "planner/base/model/data_quorum.hpp"
#include "planner/base/yaml/yaml_value.hpp"
#include "planner/input/systems/group_servers.hpp"

namespace planner::systems {

/// `keys` is a mapping that may have `hostname` and `labels`.
NamedService with_hostname(const model::Service& service, const yaml::YamlValue& keys, std::string stack = {});

/// Fills in NamedService::on_host_network. `networks` are the definitions of their stack.
void mark_host_networks(std::span<NamedService> services, std::span<const yaml::YamlField> networks);

/// Returns `declared` and the quorums that labels declare, each with its system if that is recognised, and then the
/// assumed quorums in the order of their first services. Nothing is assumed of a cluster of which a service is
/// declared.
std::vector<model::DataQuorum> recognise_quorums(std::span<const NamedService> services,
                                                 std::vector<model::DataQuorum> declared = {});

}  // namespace planner::systems
