#pragma once
// Turns the text of a spec into all artifacts.
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/model/artifact.hpp"
#include "planner/base/model/cluster.hpp"
#include "planner/base/model/input_files.hpp"
#include "planner/base/text/finding.hpp"
#include "planner/base/text/visible_text.hpp"

namespace planner::pipeline {

struct Planned {
  bool valid = false;                      // false: `findings` has only errors in the spec or in the compose files
  std::vector<model::Artifact> artifacts;  // in the order of the emitters
  std::vector<text::Finding> findings;
  std::string summary;         // the short report
  std::string relabel = {};    // why labels.sh must run before the deploy; empty if the levels are all that it needs
  bool chooses_roles = false;  // The spec has `on` under [stack].
};

struct SummaryLook {
  int columns = text::kPageWidth;  // the files have 80
  std::string details_file = {};   // how it names report.txt; empty: it names --details
};

Planned plan(std::string_view text, std::string_view file, const model::InputFiles& inputs = {},
             const SummaryLook& look = {});

struct ChosenStack {
  const model::StackSource* source = nullptr;
  std::string refusal;  // why there is none
};

/// Returns the stack that the command `stack` prints for a spec with [stacks].
ChosenStack choose_stack(const model::Cluster& cluster);

/// Whether plans have a file of this name.
bool is_plan_file(std::string_view name);

/// People give the names of a plan's files to their own files too. Whether the content is as swarmplan prints a file of
/// this name; false for all other names.
bool has_plan_head(std::string_view name, std::string_view content);

/// Prints one artifact, by the name of its emitter. `refusal` says why this layout has none.
struct Printed {
  bool valid = false;
  std::string content;
  std::string refusal;
  std::vector<text::Finding> findings;           // of a report; other artifacts are printed without running the rules
  std::string relabel = {};                      // of a stack file; as in Planned
  std::vector<text::Finding> errors = {};        // of a stack file: the errors that `plan` reports for the same spec
  std::vector<std::string> variables_note = {};  // of a stack file: lines on the variables that plain Docker lacks
  bool lacks_services = false;                   // of a report: some services could not be read
};

/// `within`: the largest cut sets to list. `columns`: the width of a text report.
Printed print(std::string_view text, std::string_view file, std::string_view emitter,
              const model::InputFiles& inputs = {}, std::optional<int> within = std::nullopt,
              int columns = text::kPageWidth);

}  // namespace planner::pipeline
