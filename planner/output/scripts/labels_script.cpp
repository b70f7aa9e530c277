// labels.sh: sets the planned labels on a running Swarm, from any machine where docker reaches a manager.
#include "embedded/labels.sh.hpp"
#include "planner/output/languages/languages.hpp"
#include "planner/output/scripts/connection.hpp"
#include "planner/output/scripts/label_groups.hpp"
#include "planner/output/scripts/script_files.hpp"

namespace planner::scripts {

Shell emit_labels_script(const report::Report& report) {
  const model::Cluster& cluster = report.facts.cluster;
  Shell script = "#!/usr/bin/env bash\n# Node labels of the Swarm " + shell_comment(cluster.name) + ".\n";
  script += embedded::labels_sh::head;
  script += connection_functions();
  script += label_functions(cluster);
  append_label_plan(script, cluster);
  script += embedded::labels_sh::main;
  return script;
}

}  // namespace planner::scripts
