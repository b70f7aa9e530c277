#pragma once
// Writes a running Swarm back as files: its layout as a spec, or one of its stacks as a stack file.
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/model/cluster.hpp"
#include "planner/base/model/input_files.hpp"
#include "planner/base/text/finding.hpp"
#include "planner/input/live/swarm.hpp"

namespace planner::pipeline {

/// The name of the printed spec in findings.
constexpr std::string_view kImportedSpec = "<stdout>";

struct Imported {
  std::string spec;
  std::vector<text::Finding> findings;      // errors in the dump; `spec` is then empty
  std::vector<text::Finding> to_mend = {};  // errors in `spec`: values of the Swarm that a spec does not allow
};

/// The spec has no mounts, so it says for each service which nodes reach its data. `running` is made of the dump.
std::string imported_spec(const live::Swarm& dump, model::Cluster running);

Imported import_swarm(std::string_view dump, std::string_view file, const model::InputFiles& inputs);

struct WrittenStack {
  std::vector<text::Finding> findings;  // why there is no file
  std::string content;
};

WrittenStack write_live_stack(std::string_view dump, std::string_view file, const std::string& name);
WrittenStack write_live_stack(const live::Swarm& swarm, std::string_view file, const std::string& name);

}  // namespace planner::pipeline
