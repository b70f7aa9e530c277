#pragma once
// The differences between a running Swarm and its spec, as text and as JSON.
#include <string>

#include "planner/analysis/drift/drift.hpp"
#include "planner/output/languages/languages.hpp"

namespace planner::report {

/// What was compared, as the user named it.
struct Compared {
  std::string cluster;  // its name in the spec
  std::string spec;     // a file
  std::string swarm;    // a file, or "swarm" for one that was asked
  std::string swarm_id = {};  // as the spec states it
};

Terminal emit_drift_text(const drift::Drift& drift, const Compared& compared, int columns);
JsonText emit_drift_json(const drift::Drift& drift);

/// The node, else the service, else the Swarm.
std::string subject_of(const drift::Difference& difference);

}  // namespace planner::report
