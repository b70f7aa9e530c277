// `drift --format sh`: mends a running Swarm step by step, so that the quorum is never at risk: no change of a manager
// while another one is unreachable, and none before the last one is complete.
#include <fmt/format.h>

#include "embedded/mend.sh.hpp"
#include "planner/output/languages/languages.hpp"
#include "planner/output/report/moves/drift_formats.hpp"
#include "planner/output/scripts/connection.hpp"
#include "planner/output/scripts/machine_lines.hpp"
#include "planner/output/scripts/script_files.hpp"

namespace planner::scripts {
namespace {

std::string_view function_of(drift::Mend::Act act) {
  switch (act) {
    case drift::Mend::Act::update_node: return "node";
    case drift::Mend::Act::promote: return "promote";
    case drift::Mend::Act::demote: return "demote";
    case drift::Mend::Act::demote_lost: return "demote_lost";
    case drift::Mend::Act::remove_node: return "remove";
    case drift::Mend::Act::remove_lost: return "remove_lost";
    case drift::Mend::Act::update_service: return "service";
    case drift::Mend::Act::by_hand: break;
  }
  return "say";
}

const std::string& target_of(const drift::Difference& difference) {
  return difference.mend.act == drift::Mend::Act::update_service ? difference.service : difference.node;
}

/// Changes of one object that follow each other are one call.
Shell mend_plan(const drift::Drift& drift) {
  Shell plan = "\nplan() {\n  :";
  const drift::Difference* before = nullptr;
  Shell last_by_hand;  // empty if a command followed it
  for (const drift::Difference& difference : drift.differences) {
    const drift::Mend& mend = difference.mend;
    const bool is_update = mend.act == drift::Mend::Act::update_node || mend.act == drift::Mend::Act::update_service;
    if (mend.act == drift::Mend::Act::by_hand) {
      const Shell line("\n  say {}", fmt::format("by hand: {}: {}", report::subject_of(difference), mend.words));
      if (line != last_by_hand) plan += line;  // one deploy mends several differences
      last_by_hand = line;
      before = nullptr;
      continue;
    }
    const bool goes_on = is_update && before != nullptr && before->mend.act == mend.act &&
                         before->kind == difference.kind && target_of(*before) == target_of(difference);
    if (!goes_on) plan += Shell("\n  {} {}", function_of(mend.act), target_of(difference));
    for (const std::string& option : mend.options)
      if (!goes_on || option != "--force") plan += " " + Shell::of(option);
    before = &difference;
    last_by_hand = {};
  }
  return plan + "\n}\n";
}

}  // namespace

Shell emit_drift_script(const drift::Drift& drift, const report::Compared& compared) {
  return Shell("#!/usr/bin/env bash\n# Mends the Swarm {}: it differs from its spec in {} points.\n",
               shell_comment(compared.cluster), drift.differences.size()) +
         embedded::mend_sh::head + Shell("\nswarm_id={}\n", compared.swarm_id) + mend_plan(drift) + kEndOfPlan +
         embedded::mend_sh::usage + connection_functions() + swarm_id_functions() + embedded::mend_sh::main;
}

}  // namespace planner::scripts
