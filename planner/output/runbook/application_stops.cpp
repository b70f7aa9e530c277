// tests/engines/operation/tasks_of_manual.py moves a pinned service as these steps say.
#include "planner/output/runbook/application_stops.hpp"

#include "planner/analysis/application/part_words.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/output/runbook/runbook_headings.hpp"
#include "planner/output/runbook/runbook_steps.hpp"

namespace planner::runbook {
namespace {

Markdown row_of(const application::Weakness& weak) {
  constexpr std::size_t kMostNamed = 3;
  const application::Part& part = *weak.hit.part;
  const std::string lost = weak.hit.outcome.by_choice()    ? "the " + weak.level + " that runs it"
                           : weak.lost.size() > kMostNamed ? text::folded(weak.lost, kMostNamed)
                                                           : text::join(weak.lost, " or ");
  return {"| {} | {} | {} |\n", application::part_name(part), lost, application::why_it_stops(weak.hit)};
}

/// Says which kinds of parts stop.
struct Stopping {
  bool service = false, pinned = false, unpinned = false, without_volume = false, other = false;

  void add(const application::Part& part) {
    if (part.kind != application::PartKind::service || part.is_member()) {
      other = true;
      return;
    }
    service = true;
    pinned = pinned || part.service.pinned;
    without_volume = without_volume || part.service.data.unmounted;
    unpinned =
        unpinned || (part.service.data.may_stay_behind() && !part.service.pinned && !part.service.data.unmounted);
  }
};

Markdown steps_for_services(const Stopping& stopping) {
  const Host leader{"LEADER", ""};
  RunbookSteps steps;
  steps.add("Find what is down.",
            " LEADER is any manager that is up:", on(leader, "docker node ls") + on(leader, "docker service ls"));
  if (stopping.unpinned)
    steps.add("Find the services that ran on the failed node.",
              " That node still has their data:", on(leader, "docker node ps NODE"));
  if (stopping.unpinned)
    steps.add("Stop each of them that has local data and no pin.",
              " Swarm has started it on another node without its data, and clients must not write to it:",
              on(leader, "docker service scale SERVICE=0"));
  steps.add("Start the node, or repair its network.", "");
  if (stopping.unpinned)
    steps.add("Pin each service that you stopped",
              " to the node that failed. `NEXT.md` has the lines, but you must replace the host name in them. Plan "
              "again, and then run:",
              "./labels.sh\n./deploy.sh\n");
  steps.add("If a service still has no task", ", restart it:", on(leader, "docker service update --force SERVICE"));
  if (stopping.without_volume)
    steps.add("If a database has no volume", ", its data is lost. Give it a volume, and restore your backup.");
  if (stopping.pinned)
    steps.add("If the node of a pinned service never comes back",
              ", remove it. A manager needs `docker node demote NODE` first. Restore your backup on another node, into "
              "a volume or folder of the same name. Move the pin or its label to that node, remove the lost node from "
              "the spec, and plan again:",
              on(leader, "docker node rm --force NODE") + "./labels.sh\n./deploy.sh --allow data:SERVICE\n");
  return steps.text();
}

}  // namespace

Markdown application_stops(const rules::Facts& facts) {
  constexpr int kMostRows = 30;
  Markdown rows;
  int count = 0;
  Stopping stopping;
  for (const application::Weakness& weak : facts.verdict.weaknesses) {
    if (weak.hit.part->kind == application::PartKind::swarm || !weak.hit.outcome.stops()) continue;
    if (++count <= kMostRows) rows += row_of(weak);
    stopping.add(*weak.hit.part);
  }
  if (count == 0) return "";
  if (count > kMostRows) rows += Markdown("| and {} more | | |\n", count - kMostRows);
  Markdown text("## {}\n\n| what stops | if this fails | why |\n| --- | --- | --- |\n{}\n", kApplicationStops, rows);
  if (stopping.other)
    text +=
        "For a cluster, a load balancer or a service outside the Swarm, start its machines first. Then follow its own "
        "manual, such as the `OPERATIONS.md` of a recipe.\n\n";
  return stopping.service ? text + steps_for_services(stopping) : text;
}

}  // namespace planner::runbook
