// Generates RUNBOOK.md, which says what to do in an outage and names the hosts of this layout. The runbook has only the
// sections that apply to the spec.
#include <fmt/format.h>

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

Markdown swarm_runbook(const rules::Facts& facts) {
  const Markdown tight = runbook::nothing_to_spare(facts.cluster, *facts.quorum).text;
  const Markdown stopped = runbook::application_stops(facts);
  Markdown text =
      "Run the commands in this folder, on a machine that reaches every host over SSH. Restarting Docker stops the "
      "containers on that host.\n\n";
  if (facts.cluster.network.wireguard_port) text += tunnels_note();
  text += "| situation | section |\n| --- | --- |\n";
  if (!stopped.empty())
    text += Markdown("| A node is down, and a service with it | {} |\n", runbook::kApplicationStops);
  if (!tight.empty())
    text += Markdown("| Managers are down, and `docker node ls` still works | {} |\n", runbook::kNothingToSpare);
  text += Markdown(
      "| `docker node ls` says that the Swarm does not have a leader | {} |\n"
      "| Nothing has failed yet | {} |\n| No manager is left | {} |\n\n",
      runbook::kNoLeader, runbook::kBackUp, runbook::kRestore);
  return text + stopped + tight + runbook::quorum_lost_runbook(facts).text + "\n" +
         runbook::state_backup(facts.cluster, *facts.quorum);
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
