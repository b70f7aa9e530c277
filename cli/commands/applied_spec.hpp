// Reads the spec of a command with --apply.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "cli/arguments/arguments.hpp"
#include "cli/console/streams.hpp"
#include "planner/base/text/sources.hpp"
#include "planner/operations/apply/evaluation.hpp"
#include "planner/operations/steps/swarm_steps.hpp"

namespace cli {

/// Its members refer to each other, so it cannot be moved.
class AppliedSpec {
 public:
  /// With an empty `file`, the terms have no spec.
  AppliedSpec(const std::string& file, const VariableArguments& variables, const planner::model::PlaceLabels& places,
              const std::string& root, const ApplyArguments& apply, Streams& streams,
              planner::pipeline::EnvFiles env_files = planner::pipeline::EnvFiles::required);
  AppliedSpec(const AppliedSpec&) = delete;
  AppliedSpec& operator=(const AppliedSpec&) = delete;

  planner::text::Sources read;
  /// If there are errors, `terms` is empty.
  std::vector<planner::text::Finding> errors;
  planner::apply::Terms terms;

 private:
  planner::pipeline::Opened opened_;
  planner::stackfile::Stack stack_;
  std::optional<planner::migration::Side> side_;
};

}  // namespace cli
