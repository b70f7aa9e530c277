#include "planner/commands/pipeline/rebalance_swarm.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "planner/analysis/drift/drift.hpp"
#include "planner/commands/pipeline/assess.hpp"
#include "planner/input/live/live_cluster.hpp"
#include "planner/input/live/task_slots.hpp"
#include "planner/input/stackfile/stack.hpp"
#include "planner/output/report/moves/rebalance_formats.hpp"

namespace planner::pipeline {

RebalanceAnswer rebalance(std::string_view dump, std::string_view file, std::string_view format,
                          const model::InputFiles& inputs, int columns) {
  const Opened opened = open_dump(dump, file, inputs);
  if (!opened.cluster) return {opened.errors, {}};
  if (opened.dump->services.empty())
    return {{{.rule = "unknown-file",
              .message = "this snapshot has no services, so nothing can be spread",
              .file = std::string(file),
              .help = "swarmplan snapshot prints nodes, services and tasks"}},
            {}};
  if (!live::has_tasks(*opened.dump) || live::nothing_runs(*opened.dump))
    return {{{.rule = "unknown-file",
              .message = "this snapshot has no tasks that run, so nothing shows how they are spread",
              .file = std::string(file),
              .help = "swarmplan snapshot prints nodes, services and tasks"}},
            {}};
  failure::Rebalance found = failure::find_rebalance(*opened.cluster, stackfile::make_stack(*opened.cluster));
  found.no_quorum = drift::lost_quorum(*opened.dump);
  std::erase_if(found.updates, [&](const failure::Rebalancing& each) {
    const bool stranded = opened.swarm_now.stranded(each.update.service) != nullptr;
    if (stranded) found.postponed.push_back(each.update.service);
    return stranded;
  });
  for (failure::Rebalancing& each : found.updates) add_stopped_update(each.update, *opened.dump);
  return {{},
          format == "sh" ? report::emit_rebalance_script(found).text()
                         : report::emit_rebalance_text(found, opened.cluster->name, std::string(file), columns).text()};
}

void add_stopped_update(failure::ForceUpdate& update, const live::Swarm& dump) {
  const auto service = std::ranges::find(dump.services, update.service, &live::RunningService::name);
  if (service == dump.services.end()) return;
  const std::string_view why =
      service->update_state.ends_with("paused")
          ? "its last update failed and is paused: this one starts the failed version everywhere"
      : service->update_state == "updating" || service->update_state == "rollback_started"
          ? "its last update has not ended: wait for that, or see why with swarmplan lint"
      : service->placement_unknown
          ? "the input does not show all its constraints and volumes: a task may not move, or leave its data behind"
          : "";
  if (why.empty()) return;
  update.risk = update.risk.empty() ? std::string(why) : fmt::format("{}; {}", why, update.risk);
}

}  // namespace planner::pipeline
