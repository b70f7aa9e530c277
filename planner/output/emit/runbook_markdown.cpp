// Generates RUNBOOK.md, which says what to do in an outage and names the hosts of this layout. The runbook has only the
// sections that apply to the spec.
#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "planner/output/emit/emitter.hpp"
#include "planner/output/runbook/application_stops.hpp"
#include "planner/output/runbook/quorum_lost.hpp"
#include "planner/output/runbook/runbook_headings.hpp"
#include "planner/output/runbook/runbook_steps.hpp"

namespace planner::emit {
namespace {

Markdown tunnels_note() {
  return "The Swarm runs inside WireGuard tunnels, and your machine is outside. So where a step calls HOST, LEADER or "
         "OTHER an address, take the `public` address or the host name; the table of managers has the addresses inside "
         "the tunnels. If hosts run and do not see each other, `ssh HOST sudo wg show swarmplan` shows the last "
         "handshakes. A new host needs its tunnels before it joins or takes over: run `./wireguard.sh "
         "--accept-new-keys`, which changes nothing until every host of the plan answers.\n\n";
}

struct Situation {
  Markdown sign;
  std::string_view heading;
  Markdown section;  // It is empty if the situation cannot arise.
};

/// The loss that the report names first comes first here too.
std::vector<Situation> outages_of(const rules::Facts& facts) {
  std::vector<Situation> outages{{"A node is down, and a service has stopped with it", runbook::kApplicationStops,
                                  runbook::application_stops(facts)},
                                 {"Managers are down, and `docker node ls` still works", runbook::kNothingToSpare,
                                  runbook::nothing_to_spare(facts.cluster, *facts.quorum).text},
                                 {"`docker node ls` says that the Swarm does not have a leader", runbook::kNoLeader,
                                  runbook::quorum_lost_runbook(facts).text + "\n"}};
  const std::vector<application::Weakness>& weaknesses = facts.verdict.weaknesses;
  if (!weaknesses.empty() && weaknesses.front().hit.part->kind == application::PartKind::swarm)
    std::rotate(outages.begin(), outages.end() - 1, outages.end());
  std::erase_if(outages, [](const Situation& each) { return each.section.empty(); });
  return outages;
}

Markdown swarm_runbook(const rules::Facts& facts) {
  Markdown text =
      "Run the commands in this folder, on a machine that reaches every host over SSH. Restarting Docker stops the "
      "containers on that host.\n\n";
  if (facts.cluster.network.wireguard_port) text += tunnels_note();
  text += "| situation | section |\n| --- | --- |\n";
  Markdown sections;
  for (const Situation& each : outages_of(facts)) {
    text += Markdown("| {} | {} |\n", each.sign, each.heading);
    sections += each.section;
  }
  text +=
      Markdown("| Nothing has failed yet | {} |\n| No manager is left | {} |\n\n", runbook::kBackUp, runbook::kRestore);
  return text + sections + runbook::state_backup(facts.cluster, *facts.quorum);
}

Markdown hosts_runbook() {
  return "## A host or a zone is lost\n\nThere is no quorum, no leader and nothing to recover first. Nothing moves by "
         "itself: the remaining hosts carry the load.\n\n"
         "1. Take the dead load balancers out of DNS, if no health check does.\n"
         "2. Set up a new host from the same `compose.yml`, and add it to its load balancer.\n";
}

}  // namespace

Markdown emit_runbook_markdown(const report::Report& report) {
  const rules::Facts& facts = report.facts;
  const Markdown title = "# " + Markdown::of(facts.cluster.name) + ": what to do in an outage\n\n";
  if (facts.cluster.control == model::Control::decentralized) return title + hosts_runbook();
  return title +
         (facts.quorum ? swarm_runbook(facts) : "The layout has no manager, so there is no Swarm to recover.\n");
}

}  // namespace planner::emit
