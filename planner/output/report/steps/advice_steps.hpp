#pragma once
// Builds the numbered steps of the report's section "What to change". Each part of the application (a service, a
// replicated cluster, the managers) that a failure can stop gets a fix, the most fragile part first. Further steps
// cover the remaining lint errors. The default one-screen report prints the same steps without details and lines.
#include <optional>
#include <string>
#include <vector>

#include "planner/output/report/steps/fix_lines.hpp"
#include "planner/output/report/verdict/verdict_sections.hpp"

namespace planner::report {

/// Gives a piece of advice its place in the report. The full report prints the fields from `advice` to `after` in this
/// order.
struct AdviceStep {
  /// The edit is printed as lines to paste. If there is no action, the one-screen report omits the step.
  advice::Advice advice = {};
  /// If set, the report lists the options for replacing this service, such as a managed database.
  std::optional<advice::Replacement> replacement = {};
  /// The report shows how to move the data of these services to shared storage.
  std::vector<std::string> sharing = {};
  /// These remarks and commands end the step. Each item is a sentence with optional lines to paste.
  std::vector<FixLines> after = {};
  /// The step is about the parts with these names.
  std::vector<std::string> names = {};
  /// The one-screen report adds that these services need a pin until the step is done.
  std::vector<std::string> pinned = {};
  /// If true, the step must be done before deploying, such as labelling nodes or fixing a lint error. It is never shown
  /// as optional, even if the application survives every single failure.
  bool before_deploy = false;
  /// If true, the step fixes a part that does not work even without a failure.
  bool starts_part = false;
  /// If true, the goals are met without the step, which only helps against a loss that none of them names.
  bool beyond_goals = false;
  /// If true, the step raises the heartbeat.
  bool of_heartbeat = false;
  /// If true, the services in `pinned` use the same data, and so need the same node.
  bool pins_to_one_node = false;
};

/// Returns the steps in the order of printing. `context` holds the analysis of which failures the user's services
/// survive, and `findings` are the lint findings on the same input. If the data of a service may be on a node that is
/// down now, the only step is to start that node.
std::vector<AdviceStep> advice_steps(const ReportContext& context, const std::vector<text::Finding>& findings);

/// Returns `words` with a capital letter and a full stop. An empty string stays empty.
std::string as_sentence(const std::string& words);

}  // namespace planner::report
