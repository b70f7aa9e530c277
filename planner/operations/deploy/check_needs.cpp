// Refuses a deploy whose services need something that the Swarm lacks.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/operations/deploy/refusals.hpp"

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
    if (!is_built_in && !created.contains(key) && check.swarm.find_object(key) == nullptr)
      check.refuse({service.name(), fmt::format("The {} {} does not exist.", key.first, key.second),
                    command_that_creates(check, key)});
  }
}

bool is_label_of_spec(const Check& check, const std::string& key) {
  return check.request.spec && check.request.spec->labels.contains(key);
}

/// An empty `value` stands for any.
bool some_node_has(const Swarm& swarm, const std::string& key, const std::string& value) {
  return std::ranges::any_of(swarm.nodes, [&](const Node& node) {
    const std::string_view own = live::label_of(node, key);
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
          is_label_of_spec(check, key) ? "Label the nodes: " + check.request.labels_command
                                       : fmt::format("docker node update --label-add {} NODE", text::shell_word(label)),
          {"down:" + service.name()}};
}

/// A global service may wait for one, unless it serves requests now.
void check_labels(const Check& check, const RequestedStack& stack, const ServiceChange& change) {
  const model::Service& service = change.target;
  for (const std::string& key : service.spread())
    if (stack.is_converted() && is_label_of_spec(check, key) && !some_node_has(check.swarm, key, "")) {
      Problem problem = missing_label(check, change, key, "");
      check.refuse({"", fmt::format("No node has the label {}, over which services are spread.", key), problem.fix});
    }
  const bool serves =
      change.running != nullptr && !service.ports.empty() && std::ranges::any_of(change.running->tasks, &Task::is_live);
  for (const docker::Constraint& constraint : docker::read_placement(service.constraints).constraints) {
    if (!constraint.equal || !constraint.key.starts_with(kNodeLabel)) continue;
    const std::string key = constraint.key.substr(kNodeLabel.size());
    if (some_node_has(check.swarm, key, constraint.value)) continue;
    if (service.is_global() && !serves && !is_label_of_spec(check, key))
      check.note(
          fmt::format("{} has no task, because no node has the label {}={}.", change.name(), key, constraint.value));
    else
      check.refuse(missing_label(check, change, key, constraint.value));
  }
}

/// After the loss of a node, its pin moves in the spec first, and only `labels` moves it in the Swarm.
void note_moved_pins(const Check& check, const ServiceChange& change) {
  if (!check.request.spec) return;
  if (const std::string moved = moved_pin_words(*check.request.spec, check.swarm, change.target); !moved.empty())
    check.note(fmt::format("{} is pinned by a label. {} This moves the label: {}", change.name(), moved,
                           check.request.labels_command));
}

}  // namespace

std::string moved_pin_words(const SpecFacts& spec, const Swarm& swarm, const model::Service& service) {
  for (const docker::Constraint& constraint : docker::read_placement(service.constraints).constraints) {
    if (!constraint.equal || !constraint.key.starts_with(kNodeLabel)) continue;
    const std::string key = constraint.key.substr(kNodeLabel.size());
    const auto pin = spec.pins.find(key + "=" + text::lower_case(constraint.value));
    if (pin == spec.pins.end()) continue;
    Nodes holders;
    for (const Node& node : swarm.nodes)
      if (text::same_word(label_of(node, key), constraint.value) && node.hostname != pin->second)
        holders.push_back(&node);
    if (!holders.empty())
      return fmt::format("{} gives {}={} to {}, but {} has it.", spec.file, key, constraint.value, pin->second,
                         names_of(holders));
  }
  return "";
}

void check_needs(const Check& check) {
  std::set<ObjectKey> created;
  for (const StackChanges& stack : check.changes.stacks) {
    for (const ObjectChange& object : stack.objects) created.emplace(object.object().kind, object.object().name);
    for (const ServiceChange& service : stack.services) {
      if (service.requested == nullptr) continue;
      check_objects(check, service, created);
      if (service.is_off() || model::is_scheduled(*service.requested)) continue;
      note_moved_pins(check, service);
      if (service.needs_new_task() || service.changes("deploy.placement")) check_labels(check, *stack.stack, service);
    }
  }
}

}  // namespace planner::deploy
