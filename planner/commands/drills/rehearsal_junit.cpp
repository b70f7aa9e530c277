// This file prints a rehearsal as JUnit XML for CI servers, with one test case per drill.
#include <fmt/format.h>

#include <algorithm>

#include "planner/commands/drills/application_verdict.hpp"
#include "planner/commands/drills/drill_survival.hpp"
#include "planner/commands/drills/drill_verdict.hpp"
#include "planner/commands/drills/rehearsal_report.hpp"
#include "planner/output/languages/languages.hpp"

namespace planner::drills {
namespace {

double seconds_of(const DrillSeen& seen) { return seen.noticed.value_or(0) + seen.recovered.value_or(0); }

double seconds_of(const NetworkDrillSeen& seen) {
  double longest = 0;
  for (const EdgeSeen& edge : seen.edges) longest = std::max(longest, edge.after.value_or(0));
  return longest + seen.recovered.value_or(0);
}

/// Describes what the user's own application did, even if that was predicted.
std::string output_of(const Drill& drill, const DrillSeen& seen) {
  return seen.application ? application_sentence(drill, *seen.application) : "";
}

std::string output_of(const NetworkDrill&, const NetworkDrillSeen&) { return ""; }

std::string uncertainty_about(const NetworkPlan&, const NetworkDrill&, const NetworkDrillSeen&) { return ""; }

template <class Plan, class Seen>
Xml case_of(const Plan& plan, std::size_t number, const Seen& seen) {
  const auto& drill = plan.drills[number];
  const Xml head = Xml("  <testcase classname=\"{}\" name=\"{}\"", plan.name, drill.title);
  if (number >= seen.drills.size()) return head + "><error message=\"was not tried\"/></testcase>\n";
  const std::vector<std::string> wrong = differences(plan, drill, seen.drills[number]);
  const Xml start = Xml("{} time=\"{:.1f}\"", head, seconds_of(seen.drills[number]));
  const std::string output = output_of(drill, seen.drills[number]);
  if (wrong.empty() && output.empty()) return start + "/>\n";
  Xml content;
  if (!wrong.empty()) content += Xml("<failure message=\"{}\">{}</failure>", wrong.front(), Xml::join(wrong, "; "));
  if (const std::string uncertainty = uncertainty_about(plan, drill, seen.drills[number]); !uncertainty.empty())
    content += Xml("<error message=\"{}\"/>", uncertainty);
  if (!output.empty()) content += Xml("<system-out>{}</system-out>", output);
  return Xml("{}>{}</testcase>\n", start, content);
}

/// `broke_off` says why the drills did not begin or go on; it adds a case that fails, or one with an error if that is
/// not the application's fault.
template <class Plan, class Seen>
Xml suite_of(const Plan& plan, const Seen& seen, const std::string& broke_off = "", bool is_error = false) {
  std::size_t tests = plan.drills.size(), failures = 0;
  const std::size_t tried = std::min(plan.drills.size(), seen.drills.size());
  std::size_t errors = plan.drills.size() - tried;
  Xml cases;
  for (std::size_t i = 0; i < plan.drills.size(); ++i) {
    cases += case_of(plan, i, seen);
    if (i < tried && !differences(plan, plan.drills[i], seen.drills[i]).empty()) ++failures;
    if (i < tried && !uncertainty_about(plan, plan.drills[i], seen.drills[i]).empty()) ++errors;
  }
  if (!broke_off.empty()) {
    cases += Xml("  <testcase classname=\"{}\" name=\"all drills can be tried\">", plan.name);
    const Xml content("message=\"{}\">{}", broke_off.substr(0, broke_off.find('\n')), broke_off);
    cases +=
        is_error ? Xml("<error {}</error></testcase>\n", content) : Xml("<failure {}</failure></testcase>\n", content);
    ++tests;
    ++(is_error ? errors : failures);
  }
  return Xml(
      "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
      "<testsuite name=\"swarmplan rehearse {}\" tests=\"{}\" failures=\"{}\" errors=\"{}\">\n{}</testsuite>\n",
      plan.file, tests, failures, errors, cases);
}

}  // namespace

Xml emit_rehearsal_junit(const RehearsalPlan& plan, const RehearsalSeen& seen) {
  if (!plan.application) return suite_of(plan, seen);
  return suite_of(plan, seen, seen.never_up.empty() ? seen.trouble : seen.never_up, seen.never_up.empty());
}

Xml emit_network_rehearsal_junit(const NetworkPlan& plan, const NetworkSeen& seen) { return suite_of(plan, seen); }

}  // namespace planner::drills
