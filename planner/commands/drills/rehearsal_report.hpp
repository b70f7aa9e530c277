#pragma once
// This file builds the output of the command `rehearse`, which causes failures (drills) in a test Swarm and compares
// the predictions in `plan` with the observations in `seen`. A report::Story is a document for people, made of sections
// that hold blocks such as paragraphs and tables. The functions with "network" in their names cover the rehearsal of
// the network around the Swarm: load balancers, tunnels and DNS.
#include <string>
#include <vector>

#include "planner/commands/drills/network_rehearsal.hpp"
#include "planner/commands/drills/rehearsal.hpp"
#include "planner/output/languages/languages.hpp"
#include "planner/output/report/story.hpp"

namespace planner::drills {

/// TriedDrill pairs a drill that has run with the user's own application with its observations. `drill` has the planned
/// failure and its prediction, `seen` all that was observed, and `application` the part of `seen` about requests,
/// writes and tasks.
struct TriedDrill {
  const Drill& drill;
  const DrillSeen& seen;
  const ApplicationSeen& application;
};

/// Returns the drills that have run with the user's own application, in order.
std::vector<TriedDrill> tried_drills(const RehearsalPlan& plan, const RehearsalSeen& seen);

/// Returns the report on a rehearsal of the Swarm itself.
report::Story rehearsal_story(const RehearsalPlan& plan, const RehearsalSeen& seen);
/// Returns the report on a rehearsal of the user's own application. `plan.application` must be set.
report::Story application_story(const RehearsalPlan& plan, const RehearsalSeen& seen);
/// Says whether the application survived and whether the predictions held. The section has no blocks if the application
/// never came up.
report::Section application_headline(const RehearsalPlan& plan, const RehearsalSeen& seen);
report::Story network_rehearsal_story(const NetworkPlan& plan, const NetworkSeen& seen);
/// Returns a sentence such as "3 engines of Docker 28.5.2 booted in 4 s; bootstrap.sh made them one Swarm in 9 s."
std::string engines_sentence(const RehearsalPlan& plan, const RehearsalSeen& seen);
/// Shows how long the managers took to commit a change. The section is empty if no latency between zones was simulated.
report::Section distance_section(const RehearsalPlan& plan, const RehearsalSeen& seen);
/// Reports on the drills that degraded a network link or cut the network partially. The section has no blocks if there
/// were none.
report::Section poor_links_section(const RehearsalPlan& plan, const RehearsalSeen& seen);
/// Lists the differences from the predictions. The section has no blocks if all drills took place and went as
/// predicted.
report::Section differences_section(const RehearsalPlan& plan, const RehearsalSeen& seen);
/// Reports the healthy nodes that Swarm marked Down. The section has no blocks if there were none, or if they already
/// count as a difference from the prediction.
report::Section disturbances_section(const RehearsalPlan& plan, const RehearsalSeen& seen);
/// Compares the predicted and observed numbers of tasks in each zone. The section is empty if no service was rehearsed.
report::Section rehearsed_services_section(const RehearsalPlan& plan, const RehearsalSeen& seen);

/// These functions return the results for CI, as the text of a JSON or JUnit XML file.
JsonText emit_rehearsal_json(const RehearsalPlan& plan, const RehearsalSeen& seen);
Xml emit_rehearsal_junit(const RehearsalPlan& plan, const RehearsalSeen& seen);

JsonText emit_network_rehearsal_json(const NetworkPlan& plan, const NetworkSeen& seen);
Xml emit_network_rehearsal_junit(const NetworkPlan& plan, const NetworkSeen& seen);

}  // namespace planner::drills
