// Builds the `docker service update` command that changes a running service for which the input has no file.
#include <algorithm>

#include "planner/base/text/shell_word.hpp"
#include "planner/edits/file_edits/draft_steps.hpp"

namespace planner::file_edits {

void draft_update(const WrittenInput& input, const model::Service& service, const advice::ServiceEdit& edit,
                  Draft& draft) {
  std::vector<std::string> words;
  const auto add = [&](const char* option, const std::string& value) { words.insert(words.end(), {option, value}); };

  // The layout names a node by its host name, where the service may name it by its id.
  const std::vector<live::RunningService>& running = input.facts.dump->services;
  const auto dumped = std::ranges::find(running, service.name, &live::RunningService::name);
  for (std::size_t i = 0; i < service.constraints.size(); ++i) {
    const auto is_it = [&](const model::Text& each) { return *each == *service.constraints[i]; };
    const bool is_dumped = dumped != running.end() && i < dumped->constraints.size();
    if (std::ranges::any_of(edit.dropped, is_it))
      add("--constraint-rm", is_dumped ? *dumped->constraints[i] : *service.constraints[i]);
  }
  for (const std::string& each : edit.added) add("--constraint-add", each);
  if (!edit.spread.empty()) add("--placement-pref-add", "spread=node.labels." + edit.spread);
  if (edit.one_per_node) add("--replicas-max-per-node", "1");
  if (edit.stop_first) add("--update-order", "stop-first");
  if (edit.rollback_stops_first) add("--rollback-order", "stop-first");
  if (edit.second_replica) add("--replicas", "2");
  if (edit.job) add("--label-add", "swarmplan.optional=true");
  if (edit.restarts && service.restart_condition().value_or("any") != "any") add("--restart-condition", "any");
  if (edit.restarts && service.restart->max_attempts.value_or(0) > 0) add("--restart-max-attempts", "0");
  if (words.empty()) return;

  words.insert(words.begin(), {"docker", "service", "update"});
  words.push_back(service.name);
  draft.commands.push_back(text::shell_command(words));
  draft.updates_services = true;
}

}  // namespace planner::file_edits
