#pragma once
// Records which fixes `report --fix` has applied to the user's files, and which it has declined. The command's summary
// and its steps "Before you deploy" are printed from this record. A Phrase is a message that can be merged with similar
// ones, and FixLines is a snippet to paste with the sentence that introduces it.
#include <map>
#include <string>
#include <vector>

#include "planner/edits/file_edits/auto_fixes.hpp"
#include "planner/edits/recipes/move_commands.hpp"
#include "planner/output/report/steps/fix_lines.hpp"

namespace planner::report {

/// Describes a recipe that was added. A recipe is a tested stack that replaces a service with a replicated version.
struct NewRecipe {
  std::string service;  // The recipe replaces the service that has this name in the report.
  std::string stack;    // The service is of this stack, if the input has several.
  const stackfile::TestedRecipe* recipe = nullptr;
  std::string folder;              // The files of the recipe go into this folder.
  bool has_certificates = false;   // The new service requests TLS certificates through ACME.
  std::vector<std::string> notes;  // These sentences say what differs from the old service.
  recipes::MoveCommands move;
};

/// Describes an automatic fix that was not applied.
struct DeclinedFix {
  /// The fix was meant for the service or other component with this id.
  std::string part;
  /// The fix would have replaced the service (`recipe`), moved its data (`shared_storage`), changed `settings` such as
  /// replicas, or constrained the service to its node (`pin`).
  file_edits::AutoFix::Kind kind = file_edits::AutoFix::Kind::settings;
  /// The reason is worded to follow "because".
  std::string why;
  /// If the fix is right but swarmplan cannot edit the file, these instructions let the user do so.
  std::vector<FixLines> lines = {};
  /// If the fix only waits for an answer, this is the question, and `why` is empty.
  std::optional<file_edits::Question> question = {};
};

struct FixRecord {
  /// Maps the path of each changed or new file to descriptions of its edits, such as "removed db".
  std::map<std::string, std::vector<file_edits::Phrase>> files;
  std::vector<NewRecipe> recipes;
  /// The user has to copy this data to shared storage.
  std::vector<file_edits::DataMove> moves;
  /// Maps each service that was split into zones before the edits to the names of its parts.
  std::map<std::string, std::vector<std::string>> zone_parts;
  /// Every node must mount the shared storage at this path. It is empty if no data moves.
  std::string shared_root;
  /// The edited files rely on these node labels.
  std::vector<advice::NodeLabel> labels;
  /// `data_risks` says how the next deploy may lose data. `checks` says what else the user has to check or do.
  std::vector<file_edits::Phrase> data_risks, checks;
  /// These sentences name other specs that deploy an edited file.
  std::vector<std::string> shared_files;
  std::vector<DeclinedFix> declined;
  /// No fix was found for these values of --allow.
  std::vector<std::string> idle_answers;
  /// The steps before the deploy are saved in this file. The path is empty if they are few, and only printed.
  std::string steps_file;
  /// Earlier runs have saved steps in these files, which the user deletes when they are done.
  std::vector<std::string> earlier_steps;
};

}  // namespace planner::report
