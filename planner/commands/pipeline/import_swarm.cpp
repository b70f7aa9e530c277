#include "planner/commands/pipeline/import_swarm.hpp"

#include "planner/commands/pipeline/assess.hpp"
#include "planner/input/layout/format_spec.hpp"
#include "planner/input/layout/read_cluster.hpp"
#include "planner/input/live/import_spec.hpp"

namespace planner::pipeline {

Imported import_swarm(std::string_view dump, std::string_view file, const model::InputFiles& inputs) {
  Opened opened = open_dump(dump, file, inputs);
  if (!opened.cluster) return {{}, opened.errors};
  Imported imported{layout::format_spec(live::import_spec(*opened.dump, *opened.cluster)), {}};
  opened = {};  // its memory is needed
  imported.to_mend = layout::read_cluster(imported.spec, kImportedSpec).findings;
  return imported;
}

}  // namespace planner::pipeline
