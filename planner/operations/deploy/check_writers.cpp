// Refuses a deploy after which two services would write to the files of a product that allows only one writer.
#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "planner/operations/deploy/refusals.hpp"
#include "planner/rules/services/sole_writer.hpp"

namespace planner::deploy {
namespace {

std::vector<rules::SoleFiles> sole_files_of_spec(const ServiceSpec& spec, const Request& request) {
  if (stackfile::stated_reach(spec) == stackfile::DataReach::none) return {};
  std::vector<rules::SoleFiles> all = rules::sole_files_of(spec, {spec.volume_definitions, request.shared});
  std::erase_if(all, [](const rules::SoleFiles& files) { return files.has_template; });
  return all;
}

/// Returns true if both services write to the files with this key, and may do so at the same time.
bool write_together(const Check& check, const ServiceSpec& one, const ServiceSpec& other, const std::string& key) {
  const std::vector<rules::SoleFiles> own = sole_files_of_spec(one, check.request);
  const auto files = std::ranges::find(own, key, &rules::SoleFiles::key);
  if (files == own.end() ||
      std::ranges::count(sole_files_of_spec(other, check.request), key, &rules::SoleFiles::key) == 0)
    return false;
  const Nodes nodes = usable_nodes(fitting_nodes(check.swarm, one));
  const Nodes others = usable_nodes(fitting_nodes(check.swarm, other));
  return files->is_shared || std::ranges::find_first_of(nodes, others) != nodes.end();
}

bool has_refusal_for_data(const Check& check, const std::string& name) {
  return std::ranges::any_of(check.changes.refusals,
                             [&](const Problem& problem) { return problem.allow == std::vector{"data:" + name}; });
}

}  // namespace

void check_writers(const Check& check) {
  const Specs after = specs_after(check);
  std::map<std::string, std::vector<std::string>> writers;
  for (const auto& [name, spec] : after)
    for (const rules::SoleFiles& files : sole_files_of_spec(*spec, check.request)) writers[files.key].push_back(name);
  for (const StackChanges& stack : check.changes.stacks)
    for (const ServiceChange& change : stack.services) {
      if (stack.stack->allows_two_writers || change.action == Action::none || change.action == Action::remove) continue;
      for (const rules::SoleFiles& files : sole_files_of_spec(change.target, check.request))
        for (const std::string& other : writers[files.key]) {
          if (other == change.name() || !write_together(check, change.target, *after.at(other), files.key)) continue;
          const RunningService* running = check.swarm.find_service(other);
          const bool is_old = change.running != nullptr && running != nullptr &&
                              write_together(check, *change.running, *running, files.key);
          if (is_old || has_refusal_for_data(check, change.name()) || has_refusal_for_data(check, other)) continue;
          check.refuse({change.name(),
                        fmt::format("{} and {} would both write to {}, and damage each other's files.", change.name(),
                                    other, files.name),
                        "Give each server a volume or folder of its own.",
                        {"data:" + change.name()}});
        }
    }
}

}  // namespace planner::deploy
