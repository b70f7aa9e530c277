#pragma once
// What to order from a provider, for people and for OpenTofu or Terraform, and how each machine prepares itself.
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "planner/output/languages/languages.hpp"
#include "planner/output/report/report.hpp"

namespace planner::machines {

/// A node with a name. The texts are views into the topology, and empty where the spec says nothing.
struct Machine {
  const model::Node* node = nullptr;
  const model::Pool* pool = nullptr;
  std::vector<std::string_view> domains{};  // the declared ones
};

/// In the order of the spec. Pools that scale have no named machines.
std::vector<Machine> machines_of(const model::Topology& topology);

/// A pool that scales by itself.
struct ScalingPool {
  const model::Pool* pool = nullptr;
  std::string key;  // "eu.a-worker-2": the second such pool of that place and role
  std::string id;   // "eu.a-worker-pool=large": the same in any order of the spec
};

/// In the order of the spec.
std::vector<ScalingPool> scaling_pools(const model::Topology& topology);

/// Those to which cloud-init.yaml, as it is, gives another release of Docker Engine than the spec.
std::vector<ScalingPool> pools_with_other_release(const model::Topology& topology);

/// The id of the place of that level around the pool; empty if there is none.
std::string_view place_at(const model::Topology& topology, const model::Pool& pool, model::Level level);

/// Rounded up.
std::int64_t mebibytes(std::int64_t bytes);

Terminal emit_machines_text(const report::Report& report);
Csv emit_machines_csv(const report::Report& report);
JsonText emit_machines_tfvars(const report::Report& report);
Yaml emit_cloud_init(const report::Report& report);

}  // namespace planner::machines
