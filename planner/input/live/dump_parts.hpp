#pragma once
// The steps of reading a dump: counting its objects before they are kept, and reading the `Spec` of each service.
#include <cstddef>
#include <string>
#include <vector>

#include "planner/input/live/json_values.hpp"
#include "planner/input/live/swarm.hpp"

namespace planner::live {

struct DumpSize {
  std::size_t objects = 0, nodes = 0, services = 0, entries = 0;

  void add(const DumpSize& more);
};

/// Labels, options and items of lists. Skips two large parts that are never read.
std::size_t entries_in(const JsonValue& value);

/// Empty within the limits.
std::string why_too_large(const DumpSize& size);

/// Fills all of the service but its position.
void read_settings(const JsonValue& spec, model::Service& service);

/// Appends a definition for each named volume that the service mounts.
void add_volumes(const JsonValue& spec, std::vector<yaml::YamlField>& volumes);

/// Appends what `docker volume inspect` prints of a cluster volume, as x-cluster-spec says it. Skips other volumes.
void add_cluster_volume(const JsonValue& volume, std::vector<yaml::YamlField>& volumes);

GenericResources read_generic(const JsonValue& resources);

}  // namespace planner::live
