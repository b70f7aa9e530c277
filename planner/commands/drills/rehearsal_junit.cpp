// A rehearsal as JUnit XML for CI servers: one test case per drill.
#include <fmt/format.h>

#include <algorithm>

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

template <class Plan, class Seen>
Xml case_of(const Plan& plan, std::size_t number, const Seen& seen) {
  const auto& drill = plan.drills[number];
  const Xml head = Xml("  <testcase classname=\"{}\" name=\"{}\"", plan.name, drill.title);
  if (number >= seen.drills.size()) return head + "><error message=\"was not tried\"/></testcase>\n";
  const std::vector<std::string> wrong = differences(plan, drill, seen.drills[number]);
  const Xml start = Xml("{} time=\"{:.1f}\"", head, seconds_of(seen.drills[number]));
  if (wrong.empty()) return start + "/>\n";
  return Xml("{}><failure message=\"{}\">{}</failure></testcase>\n", start, wrong.front(), Xml::join(wrong, "; "));
}

struct CaseCounts {
  std::size_t tests = 0, failures = 0, errors = 0;
};

Xml suite(const std::string& file, const CaseCounts& counts, const Xml& cases) {
  return Xml(
      "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
      "<testsuite name=\"swarmplan rehearse {}\" tests=\"{}\" failures=\"{}\" errors=\"{}\">\n{}</testsuite>\n",
      file, counts.tests, counts.failures, counts.errors, cases);
}

template <class Plan, class Seen>
Xml suite_of(const Plan& plan, const Seen& seen) {
  std::size_t failures = 0;
  const std::size_t tried = std::min(plan.drills.size(), seen.drills.size());
  Xml cases;
  for (std::size_t i = 0; i < plan.drills.size(); ++i) {
    cases += case_of(plan, i, seen);
    if (i < tried && !differences(plan, plan.drills[i], seen.drills[i]).empty()) ++failures;
  }
  return suite(plan.file, {plan.drills.size(), failures, plan.drills.size() - tried}, cases);
}

}  // namespace

Xml emit_rehearsal_junit(const RehearsalPlan& plan, const RehearsalSeen& seen) {
  const std::string& why = seen.never_up.empty() ? seen.trouble : seen.never_up;
  if (!plan.application || seen.started || why.empty()) return suite_of(plan, seen);
  const Xml start = Xml("  <testcase classname=\"{}\" name=\"the application comes up\">", plan.name);
  return suite(plan.file, {1, 1, 0},
               Xml("{}<failure message=\"{}\">{}</failure></testcase>\n", start, why.substr(0, why.find('\n')), why));
}

Xml emit_network_rehearsal_junit(const NetworkPlan& plan, const NetworkSeen& seen) { return suite_of(plan, seen); }

}  // namespace planner::drills
