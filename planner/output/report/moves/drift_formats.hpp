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
};

Terminal emit_drift_text(const drift::Drift& drift, const Compared& compared, int columns);
JsonText emit_drift_json(const drift::Drift& drift);

}  // namespace planner::report
