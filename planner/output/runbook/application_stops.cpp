// tests/engines/operation/tasks_of_manual.py moves a pinned service as these steps say.
#include "planner/output/runbook/application_stops.hpp"

#include <algorithm>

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

void add_steps_for_data(RunbookSteps& steps, bool pinned, bool unpinned) {
  if (unpinned)
    steps.add("If a service with data is not pinned",
              ", Swarm has started it on another node with an empty volume. Stop it before clients write to it. When "
              "its old node is back, pin it there as `NEXT.md` shows, plan again, and run `./labels.sh` and "
              "`./deploy.sh`.",
              on({"LEADER", ""}, "docker service scale SERVICE=0"));
  if (pinned)
    steps.add("If the node of a pinned service never comes back",
              ", remove that node. Restore your backup into a volume of the same name on another node. In the spec, "
              "name that node in the pin or its label, and plan again. Then deploy:",
              on({"LEADER", ""}, "docker node rm --force NODE") + "./labels.sh\n./deploy.sh --allow data:SERVICE\n");
}

}  // namespace

Markdown application_stops(const rules::Facts& facts) {
  constexpr int kMostRows = 30;
  Markdown rows;
  int count = 0;
  bool pinned = false, unpinned = false;
  for (const application::Weakness& weak : facts.verdict.weaknesses) {
    const application::Part& part = *weak.hit.part;
    if (part.kind == application::PartKind::swarm || !weak.hit.outcome.stops()) continue;
    if (++count <= kMostRows) rows += row_of(weak);
    if (part.service.data.may_stay_behind() && !part.is_member()) (part.service.pinned ? pinned : unpinned) = true;
  }
  if (count == 0) return "";
  if (count > kMostRows) rows += Markdown("| and {} more | | |\n", count - kMostRows);

  const Host leader{"LEADER", ""};
  RunbookSteps steps;
  steps.add("Find what is down.",
            " LEADER is any manager that is up:", on(leader, "docker node ls") + on(leader, "docker service ls"));
  steps.add("Start the node, or repair its network.", " A service that waits for its node then starts with its data.");
  steps.add("If a task stays Pending although its node is back",
            ", restart its service:", on(leader, "docker service update --force SERVICE"));
  add_steps_for_data(steps, pinned, unpinned);
  return Markdown("## {}\n\n| what stops | if this fails | why |\n| --- | --- | --- |\n{}\n", kApplicationStops, rows) +
         steps.text();
}

}  // namespace planner::runbook
