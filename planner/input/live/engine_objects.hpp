#pragma once
// Reads single objects of the Engine API into the model of a running Swarm, whether a manager or a snapshot has them.
#include <cstdint>

#include "planner/base/text/text_position.hpp"
#include "planner/input/live/json_values.hpp"
#include "planner/input/live/swarm.hpp"

namespace planner::live {

/// `index` has the text from which `value` was read.
Node read_node(const JsonValue& value, const text::TextIndex& index);
Task read_task(const JsonValue& value);
/// Also adds the volumes that the service mounts.
RunningService& add_service(const JsonValue& value, const text::TextIndex& index, Swarm& swarm);
void add_network(const JsonValue& value, const text::TextIndex& index, Swarm& swarm);
/// `kind` is "secret" or "config".
void add_object(const std::string& kind, const JsonValue& value, Swarm& swarm);
/// Reads what `docker info` has under Swarm.Cluster.
void read_cluster_settings(const JsonValue& value, Swarm& swarm);

/// Moves each of Swarm::other_tasks to its service, if the Swarm has that.
void assign_tasks(Swarm& swarm);

/// Several services may mount one volume.
void keep_each_volume_once(Swarm& swarm);

/// Gives each service its spec as JSON, which a comparison needs.
void parse_specs(Swarm& swarm);

/// Reads a spec that the client has made, or that a deploy is going to send.
ServiceSpec service_spec_of(Spec json, const NetworkNames& networks);

}  // namespace planner::live
