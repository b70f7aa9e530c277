// Refuses a deploy whose services need something that the Swarm lacks.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/operations/deploy/refusals.hpp"
#include "planner/operations/deploy/task_tally.hpp"

namespace planner::deploy {
namespace {

constexpr std::string_view kNodeLabel = "node.labels.";

bool declares(const RequestedStack& stack, const ObjectKey& key) {
  if (!stack.written) return false;
  const stackfile::StackFile& file = *stack.written;
  const auto creates = [&](const stackfile::StackObject& object) {
    return !object.external && object.name.value_or(stack.name + "_" + object.key) == key.second;
  };
  if (key == ObjectKey("network", stack.name + "_default")) return true;
  return std::ranges::any_of(key.first == "network"  ? file.networks
                             : key.first == "secret" ? file.secrets
                                                     : file.configs,
                             creates);
}

std::string command_that_creates(const Check& check, const ObjectKey& key) {
  const Request& request = check.request;
  for (const RequestedStack& stack : request.stacks)
    if (declares(stack, key)) return request.command + " " + stack.name;
  const std::string name = text::shell_word(key.second);
  for (const RequestedStack& stack : request.stacks)
    if (const auto variable = stack.lacking_variables.find(key); variable != stack.lacking_variables.end())
      return fmt::format("Give the variable {} a value, in your shell or in an env file.", variable->second);
  if (key.first != "network") return fmt::format("docker {} create {} FILE", key.first, name);
  const bool has_mtu = request.spec && request.spec->mtu;
  return fmt::format("docker network create --driver overlay {}{}",
                     has_mtu ? fmt::format("--opt com.docker.network.driver.mtu={} ", *request.spec->mtu) : "", name);
}

/// `created` has the objects that the deploy creates before this service.
void check_objects(const Check& check, const ServiceChange& service, const std::set<ObjectKey>& created) {
  for (const ObjectKey& key : objects_in(*service.requested->json)) {
    const bool is_built_in = key.first == "network" && text::is_listed(key.second, " host bridge none ");
    if (!is_built_in && !created.contains(key) && !check.swarm.objects.contains(key))
      check.refuse({service.name(), fmt::format("The {} {} does not exist.", key.first, key.second),
                    command_that_creates(check, key)});
  }
}

/// A task on a paused node keeps running, and a finished one needs no node.
bool needs_new_task(const ServiceChange& service) {
  if (service.running == nullptr || service.restarts) return true;
  const Tally tally = tally_of(*service.running, service.runs_once());
  if (tally.pending() != nullptr || service.target.service.count() > service.running->service.count()) return true;
  return tally.up() == 0 && tally.outdated.empty();
}

bool is_label_of_spec(const Check& check, const std::string& key) {
  return check.request.spec && check.request.spec->labels.contains(key);
}

/// An empty `value` stands for any.
bool some_node_has(const Swarm& swarm, const std::string& key, const std::string& value) {
  return std::ranges::any_of(swarm.nodes, [&](const Node& node) {
    const std::string_view own = docker::label_of(node.attributes.labels, key);
    return value.empty() ? !own.empty() : text::same_word(own, value);
  });
}

Problem missing_label(const Check& check, const ServiceChange& service, const std::string& key,
                      const std::string& value) {
  const std::string label = value.empty() ? key : key + "=" + value;
  return {service.name(),
          is_label_of_spec(check, key)
              ? fmt::format("No node has the label {}, which the spec gives to its nodes.", label)
              : fmt::format("No node has the label {}, which {} needs.", label, service.name()),
          is_label_of_spec(check, key) ? "Label the nodes with labels.sh of the plan."
                                       : fmt::format("docker node update --label-add {} NODE", text::shell_word(label)),
          {"down:" + service.name()}};
}

/// Returns false if a label is missing. A global service may wait for one, unless it serves requests now.
bool check_labels(const Check& check, const RequestedStack& stack, const ServiceChange& change) {
  const model::Service& service = change.target.service;
  for (const std::string& key : service.spread())
    if (stack.is_converted() && is_label_of_spec(check, key) && !some_node_has(check.swarm, key, "")) {
      Problem problem = missing_label(check, change, key, "");
      check.refuse({"", fmt::format("No node has the label {}, over which services are spread.", key), problem.fix});
    }
  const bool serves =
      change.running != nullptr && !service.ports.empty() && std::ranges::any_of(change.running->tasks, &Task::is_live);
  bool has_all = true;
  for (const docker::Constraint& constraint : docker::read_placement(service.constraints).constraints) {
    if (!constraint.equal || !constraint.key.starts_with(kNodeLabel)) continue;
    const std::string key = constraint.key.substr(kNodeLabel.size());
    if (some_node_has(check.swarm, key, constraint.value)) continue;
    has_all = false;
    if (service.is_global() && !serves && !is_label_of_spec(check, key))
      check.note(
          fmt::format("{} has no task, because no node has the label {}={}.", change.name(), key, constraint.value));
    else
      check.refuse(missing_label(check, change, key, constraint.value));
  }
  return has_all;
}

/// Swarm forgets a pending task if its service is updated, even without a change.
void check_room(const Check& check, const ServiceChange& change) {
  const model::Service& service = change.target.service;
  const Nodes fitting = fitting_nodes(check.swarm, service);
  const auto usable = static_cast<std::int64_t>(usable_nodes(fitting).size());
  const std::int64_t limit = *service.max_per_node;
  if (usable > 0 && (limit == 0 || limit * usable >= service.count())) return;
  Nodes idle = fitting;
  std::erase_if(idle, [](const Node* node) { return node->takes_tasks; });
  Problem problem{change.name(),
                  fmt::format("No node meets the constraints of {}.", change.name()),
                  "Correct the placement constraints.",
                  {"down:" + change.name()}};
  if (!idle.empty()) {
    problem.message =
        fmt::format("{} needs the node {}, which is down, drained or paused.", change.name(), names_of(idle));
    if (change.is_sent()) problem.message += " If you deploy now, the service will not restart when that node returns.";
    problem.fix =
        fmt::format("Deploy when the node is Ready and Active{}.",
                    usable == 0 ? "" : fmt::format(", or reduce the replicas to {} for this release", usable * limit));
  } else if (!fitting.empty()) {
    problem.message =
        fmt::format("{} allows {} of its {} replicas on each node, and too few nodes meet its constraints.",
                    change.name(), limit, service.count());
    problem.fix = "Add a node or reduce the number of replicas.";
  }
  check.refuse(std::move(problem));
}

}  // namespace

void check_needs(const Check& check) {
  std::set<ObjectKey> created;
  for (const StackChanges& stack : check.changes.stacks) {
    for (const ObjectChange& object : stack.objects) created.emplace(object.object().kind, object.object().name);
    for (const ServiceChange& service : stack.services) {
      if (service.requested == nullptr) continue;
      check_objects(check, service, created);
      if (service.is_off() || model::is_scheduled(service.requested->service)) continue;
      const bool needs_node = needs_new_task(service);
      if (!needs_node && !service.changes("deploy.placement")) continue;
      if (check_labels(check, *stack.stack, service) && needs_node && !service.target.service.is_global())
        check_room(check, service);
    }
  }
}

}  // namespace planner::deploy
