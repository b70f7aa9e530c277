#pragma once
// Finds the automatic fixes: the changes that the report advises and that `report --fix` may make in the user's files.
// Each fix helps one part of the application, such as a service, a replicated cluster or the managers. New machines,
// new network links, and declarations, such as that a service is optional, are left to the user. `input` holds the
// user's files before the edit, `facts` the analysis of which failures their services survive, and `findings` their
// lint findings. An Edit says what to alter in services, nodes and volumes. A Phrase is a message such as "removed
// db", which can be merged with others into "removed db and redis".
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "planner/analysis/advice/edit.hpp"
#include "planner/edits/file_edits/phrase.hpp"
#include "planner/edits/file_edits/written_input.hpp"

namespace planner::file_edits {

/// Asks the owner what only the owner knows, before an edit is made.
struct Question {
  /// The words end where the option follows, as in "Can two tasks of web run at once? If so, add". A question without
  /// words is not printed, because another one leads to the same edit.
  Phrase words;
  /// This value of --allow gives the answer, such as "replicas:web".
  std::string answer;
  /// The edit needs no answer once the files have other edits.
  bool only_if_alone = false;
};

/// A value of --allow begins with one of these words.
inline constexpr std::string_view kKindsOfAnswers[] = {"restart", "replicas", "pin", "recipe", "move"};

struct AutoFix {
  enum class Kind {
    recipe,          // A recipe, which is a tested stack that runs the service replicated, replaces the service.
    shared_storage,  // The data of the service moves to storage that all nodes share.
    settings,        // Settings change, such as replicas, constraints or the heartbeat.
    /// The service is pinned to the node that has its data. It still stops with that node, but cannot start elsewhere
    /// on an empty volume.
    pin,
    restart,  // Swarm restarts the tasks of the service, however and how often they end.
  };

  std::string part;  // The fix is for the part with this id.
  Kind kind = Kind::settings;
  advice::Edit change = {};
  std::string obstacle = {};            // If not empty, the text says why --fix cannot apply this fix.
  bool is_unsafe = false;               // After a network partition, two tasks could corrupt the files.
  std::vector<Phrase> data_risks = {};  // These sentences warn how the next deploy may lose data.
  std::vector<Phrase> checks = {};      // These sentences say what else the user has to check or do.
  std::optional<Question> question = {};
};

/// Returns the parts that need advice, by urgency. Those that a single failure stops come first, then those that miss a
/// goal of the user or do not run at all, then those that a failure only interrupts.
std::vector<const application::Part*> parts_with_advice(const rules::Facts& facts);

/// Returns the current state of a service whose data may be on a node that is down now, or null if there is none.
/// Following any advice could start such a service without its data.
const outage::ServiceNow* stranded_service(const rules::Facts& facts);

/// Returns the fix that replaces a service with its recipe. The fix also labels the nodes that the recipe needs, or
/// lets the managers run tasks. `replacement` names the service and the recipe, which must not be null.
/// `with_own_label` puts the name of a stack of [stacks] before the label of the members, which `init --recipe` does
/// not.
AutoFix recipe_fix(const WrittenInput& input, const advice::Replacement& replacement, bool with_own_label = false);

/// Asks whether the owner wants a recipe for the service. `doubts` are the sentences that speak against it.
Question recipe_question(const std::string& service, const std::string& doubts);

/// Returns the change that fixes a lint error. Only errors about the order start-first have one; for others it is
/// empty.
advice::Edit change_for_error(const WrittenInput& input, const text::Finding& error);

/// Returns the change that fixes a hazard, which is a lint finding that can keep a service from working. Only a Traefik
/// 3 with the Swarm flags of version 2 has one; for other hazards it is empty.
advice::Edit change_for_hazard(const WrittenInput& input, const model::Hazard& hazard);

/// Returns all automatic fixes, including those with an obstacle. The best fix of a part precedes its alternatives.
std::vector<AutoFix> find_auto_fixes(const WrittenInput& input, const std::vector<text::Finding>& findings);

/// Returns true if some automatic fix has neither `is_unsafe`, an `obstacle` nor a `question`. `--fix` may still
/// decline it, because only `--fix` checks whether a recipe takes over all settings of the service, and what it gains.
bool has_auto_fix(const WrittenInput& input, const std::vector<text::Finding>& findings);

}  // namespace planner::file_edits
