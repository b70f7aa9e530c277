// The advice is tried before it is given: the rules on start-first check a copy of the stack that follows the advice.
#include "planner/rules/services/only_replica.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/analysis/application/crowding.hpp"
#include "planner/input/stackfile/sqlite_file.hpp"
#include "planner/input/stackfile/update_policy.hpp"
#include "planner/input/systems/known_systems.hpp"
#include "planner/input/systems/shared_writers.hpp"
#include "planner/rules/file_on_layout.hpp"
#include "planner/rules/quorum_members.hpp"
#include "planner/rules/run_rules.hpp"

namespace planner::rules {
namespace {

struct StartFirstTrial {
  bool lacks_capacity = false;
  std::string proxy_fix;  // `proxy_fix` says what the service's proxy needs for start-first, if anything.
};

bool may_overlap_in_update(const UpdatedService& updated, const stackfile::DataPlaces& places) {
  const model::Service& service = updated.service;
  if (updated.role.store || systems::must_write_alone(service) || stackfile::find_sqlite(service)) return false;
  const auto is_safe = [&](const model::Mount& mount) {
    const stackfile::MountData data = places.of(service, mount);
    return !data.certificates && (data.reach == stackfile::DataReach::none || systems::holds_uploads(mount));
  };
  return !places.of(service).exclusive_volume && std::ranges::all_of(service.volumes, is_safe);
}

/// Returns indices in UpdatedStack::services.
std::vector<std::size_t> find_only_replicas(const UpdatedStack& stack, const stackfile::DataPlaces& places,
                                            bool (*wanted)(const model::Service&)) {
  std::set<std::string_view> called;
  for (const UpdatedService& each : stack.services) {
    called.insert(each.role.uses.begin(), each.role.uses.end());
    called.insert(each.role.routes.begin(), each.role.routes.end());
  }
  std::vector<std::size_t> found;
  for (std::size_t i = 0; i < stack.services.size(); ++i) {
    const UpdatedService& each = stack.services[i];
    const bool is_single = each.tasks == 1 && !each.service.is_global() && each.service.part_of.empty();
    if (!is_single || !each.matters() || each.may_start_first() || !wanted(each.service)) continue;
    const bool takes_requests = each.role.published || each.role.routed || called.contains(each.service.name);
    if (takes_requests && may_overlap_in_update(each, places)) found.push_back(i);
  }
  return found;
}

bool checks_start_first(const Rule& rule) {
  return rule.id == RuleId::start_first_blocked || rule.id == RuleId::start_first_deadlock ||
         rule.id == RuleId::proxy_keeps_stopped_tasks;
}

/// Tries start-first on `services`, and returns the results by service name.
std::map<std::string, StartFirstTrial> try_start_first(const FileAndLayout& in, std::span<const std::size_t> services) {
  std::map<std::string, StartFirstTrial> trials;
  const std::vector<systems::NamedService> named = named_services(in.stack);
  stackfile::StackFile changed = in.stack;
  for (const std::size_t index : services) {
    model::Service& service = changed.services[index];
    service.update = model::UpdatePolicy{.order = "start-first"};
    // A spare node does not help a service with a host port, because the port would move away from its clients.
    trials[service.name].lacks_capacity = named[index].on_host_network || !application::host_port_of(service).empty();
  }

  FileAndLayout trial{.stack = changed, .layout = in.layout, .files = in.files, .traefiks = in.traefiks};
  std::optional<capacity::StackOnLayout> scheduled;
  if (in.layout.control == model::Control::centralized && !in.layout.topology.nodes.empty())
    trial.judged = &scheduled.emplace(capacity::judge_stack(in.layout, changed));
  for (const text::Finding& finding : run_rules({.files = {&trial, 1}}, checks_start_first)) {
    if (id_of(finding) == RuleId::proxy_keeps_stopped_tasks)
      trials[finding.place].proxy_fix = finding.help;
    else
      trials[finding.place].lacks_capacity = true;
  }
  return trials;
}

std::string only_replica_help(const UpdatedService& each, const StartFirstTrial& trial) {
  const model::Service& service = each.service;
  std::string help = "make room for a second task on another node, and run 2 replicas";
  if (!trial.lacks_capacity) help = "if two of its tasks may run at once, set " + each.setting("order", "start-first");
  if (!stackfile::has_health_check(service)) help += ". Add a healthcheck too, unless the image has one";
  if (!trial.lacks_capacity && !trial.proxy_fix.empty()) help += ". Then " + trial.proxy_fix;
  if (leaves_update_order_open(service)) help += ". To accept the gap, set " + each.setting("order", "stop-first");
  return help;
}

}  // namespace

bool leaves_update_order_open(const model::Service& service) {
  return service.update && model::is_blank(service.update->order);
}

std::vector<text::Finding> hints_on_only_replicas(const UpdatedStack& stack, const FileAndLayout& in,
                                                  bool (*wanted)(const model::Service&)) {
  const stackfile::DataPlaces places = data_places(in);
  const std::vector<std::size_t> found = find_only_replicas(stack, places, wanted);
  if (found.empty()) return {};
  const std::map<std::string, StartFirstTrial> trials = try_start_first(in, found);
  std::vector<text::Finding> findings;
  for (const std::size_t index : found) {
    const UpdatedService& each = stack.services[index];
    // A second task on another node would split the service's files between two nodes.
    if (trials.at(each.service.name).lacks_capacity && places.of(each.service).may_stay_behind()) continue;
    text::Statement message = {fmt::format("services.{} has 1 replica and updates stop-first", each.service.name),
                               "each update stops the only task, and requests fail until the new one is ready"};
    findings.push_back(stack.hint(each, each.policy_position(), std::move(message),
                                  only_replica_help(each, trials.at(each.service.name))));
  }
  return findings;
}

}  // namespace planner::rules
