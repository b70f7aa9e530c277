#include "planner/output/scripts/data_guard.hpp"

#include <algorithm>

#include "embedded/local_data.sh.hpp"
#include "embedded/running_services.sh.hpp"
#include "embedded/swarm_nodes.sh.hpp"
#include "planner/base/catalogue/volume_storage.hpp"

namespace planner::scripts {
namespace {

Shell pattern_lines() {
  const catalogue::StoragePatterns patterns = catalogue::storage_patterns();
  Shell lines = "\n# ---- What the options and the paths of a mount say about its data\n\n";
  lines += Shell("shared_driver={}\n", patterns.shared_driver);
  lines += Shell("zone_driver={}\n", patterns.zone_driver);
  lines += Shell("shared_type={}\n", patterns.shared_type);
  lines += Shell("system_path={}\n", patterns.system_path);
  lines += Shell("disk_path={}\n", patterns.disk_path);
  lines += Shell("settings_file={}\n", patterns.settings_file);
  lines += Shell("no_data_target={}\n", patterns.no_data_target);
  return lines;
}

/// Returns the levels of which the layout has only one place. All nodes reach storage of such a level.
std::vector<std::string> levels_of_whole_swarm(const model::Topology& topology) {
  std::vector<std::string> levels;
  for (const model::Level level : {model::Level::zone, model::Level::region})
    if (std::ranges::count(topology.places, level, &model::Place::level) == 1) levels.emplace_back(name_of(level));
  return levels;
}

}  // namespace

Shell data_guard_functions() {
  Shell functions = embedded::swarm_nodes_sh::functions;
  functions += embedded::running_services_sh::functions;
  functions += pattern_lines();
  functions += embedded::local_data_sh::functions;
  return functions;
}

Shell data_guard_plan(const model::Cluster& cluster) {
  return Shell("  shared_paths=({})\n  whole_swarm=({})\n", Shell::join(cluster.shared, " "),
               Shell::join(levels_of_whole_swarm(cluster.topology), " "));
}

}  // namespace planner::scripts
