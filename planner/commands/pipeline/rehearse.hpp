#pragma once
// Plans a rehearsal from a spec and a question, and prints the result of one.
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "planner/base/model/input_files.hpp"
#include "planner/base/model/question.hpp"
#include "planner/base/text/finding.hpp"
#include "planner/base/text/visible_text.hpp"
#include "planner/commands/drills/rehearsal.hpp"

namespace planner::pipeline {

/// The machine that runs all engines. Each engine reports all its CPUs and memory.
struct RehearsalMachine {
  double cpus = 0;
  std::int64_t memory = 0;  // bytes
  std::string arch;         // amd64, arm64
};

/// What the user says about their own application.
struct ApplicationQuestion {
  std::string probe = {}, write = {}, read = {};
  std::vector<std::string> update = {};                 // services
  std::vector<std::string> secrets = {}, configs = {};  // "NAME=FILE"
  double wait_s = 0;
  std::string working_folder = {};
};

/// Each entry is a separate drill; a comma joins simultaneous failures.
struct RehearsalQuestion {
  std::vector<std::string> fail, stop, drain;                 // references
  std::vector<std::string> cut;                               // "A:B"
  std::vector<std::string> all;                               // levels
  std::vector<std::string> scale;                             // "worker=1": the most nodes of a role in each zone
  std::optional<RehearsalMachine> machine = {};               // nullopt: nodes as in the spec
  bool distance = false;                                      // the zones are as far from each other as in the spec
  std::vector<std::string> one_way = {};                      // "A:B"
  std::vector<std::string> slow = {}, lossy = {}, flap = {};  // "A:B=2s", "A:B=5%", "A:B=10s"
  std::optional<ApplicationQuestion> application = {};        // nullopt: placeholders run in place of the images
};

struct PlannedRehearsal {
  bool valid = false;  // false: `findings` has the errors in the spec
  std::vector<text::Finding> findings;
  std::vector<model::QuestionError> errors;  // why there is nothing to rehearse
  drills::RehearsalPlan plan;
  std::vector<drills::SmallerLayout> smaller;  // the least reduced first
};

PlannedRehearsal plan_rehearsal(std::string_view text, std::string_view file, const RehearsalQuestion& question,
                                const model::InputFiles& inputs = {});

/// The plan with the drills that were chosen at run time, and with the notes of the run.
drills::RehearsalPlan plan_as_run(drills::RehearsalPlan plan, const drills::RehearsalSeen& seen);

/// Number of drills that failed or contradicted the prediction.
std::size_t wrong_predictions(const drills::RehearsalPlan& plan, const drills::RehearsalSeen& seen);

/// `format`: text, json, junit.
std::string print_rehearsal(const drills::RehearsalPlan& plan, const drills::RehearsalSeen& seen,
                            std::string_view format, int columns = text::kPageWidth);

}  // namespace planner::pipeline
