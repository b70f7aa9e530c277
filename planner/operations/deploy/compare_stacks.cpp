// Finds the services and objects that a deploy creates, changes and removes.
#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "planner/base/docker/content_name.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/operations/deploy/changes.hpp"

namespace planner::deploy {
namespace {

/// The names in files that are not converted are the user's, also if they end like a digest, as a date does.
bool is_named_after_content(const Object& requested, const RequestedStack& stack) {
  return stack.is_converted() && !text_at(*requested.json, "Data").empty() &&
         !docker::stem_of_name(requested.name).empty();
}

void add_objects(StackChanges& changes, const Request& request, const Swarm& swarm) {
  std::set<ObjectKey> used;
  for (const ServiceChange& service : changes.services) used.merge(objects_in(*service.requested->json));
  for (const Object& object : changes.stack->objects)
    if (request.has_whole(*changes.stack) || used.contains({object.kind, object.name}))
      changes.objects.push_back(compare_object(object, *changes.stack, swarm));
}

void add_other_services(StackChanges& changes, const Request& request, const Swarm& swarm,
                        std::vector<std::string>& notes) {
  const RequestedStack& stack = *changes.stack;
  for (const RunningService& running : swarm.services) {
    if (running.stack != stack.name || std::ranges::binary_search(stack.services, running.name, {}, &ServiceSpec::name))
      continue;
    if (request.prune) {
      changes.services.push_back({.running = &running, .action = Action::remove});
      continue;
    }
    changes.kept.push_back(running.name);
    notes.push_back(fmt::format("your files do not have {}. It keeps running, unless you add --prune.", running.name));
  }
}

/// Returns the objects in the specs, and in the previous specs, that Swarm has after the deploy.
std::set<ObjectKey> objects_in_use(const Changes& changes, const Swarm& swarm) {
  std::map<std::string, std::vector<SharedSpec>> specs;
  for (const RunningService& running : swarm.services) specs[running.name] = {running.json, running.previous};
  for (const StackChanges& stack : changes.stacks)
    for (const ServiceChange& service : stack.services)
      if (service.is_sent()) {
        const bool is_updated = service.action == Action::update || service.action == Action::none;
        specs[service.name()] = {service.target.json, is_updated ? service.running->json : nullptr};
      }
  std::set<ObjectKey> used;
  for (const auto& [name, both] : specs)
    for (const SharedSpec& spec : both)
      if (spec) used.merge(objects_in(*spec));
  return used;
}

void add_older_versions(StackChanges& changes, const std::set<ObjectKey>& used, const Swarm& swarm) {
  std::set<ObjectKey> declared, stems;
  for (const Object& object : changes.stack->objects) {
    declared.emplace(object.kind, object.name);
    if (is_named_after_content(object, *changes.stack)) stems.emplace(object.kind, docker::stem_of_name(object.name));
  }
  for (const auto& [key, object] : swarm.objects) {
    const std::string stem = docker::stem_of_name(object.name);
    const bool is_of_stack =
        at(*object.json, SpecPath{"Labels", std::string(model::kStackLabel)}) == changes.stack->name;
    if (is_of_stack && !stem.empty() && stems.contains({object.kind, stem}) && !declared.contains(key) &&
        !used.contains(key))
      changes.objects.push_back({nullptr, &object, Action::remove});
  }
}

bool has_port(const model::Service& service, const model::PortMapping& port) {
  return std::ranges::any_of(service.ports, [&](const model::PortMapping& other) {
    return *other.published == *port.published && *other.protocol == *port.protocol;
  });
}

bool has_source(const model::Service& service, const model::Mount& mount) {
  return std::ranges::any_of(service.volumes,
                             [&](const model::Mount& other) { return *other.source == *mount.source; });
}

/// What both services have used at the same time so far is no reason to remove one first.
bool takes_over_from(const ServiceChange& change, const RunningService& removed) {
  const auto takes_port = [&](const model::PortMapping& port) {
    return port.published && has_port(change.target, port) &&
           (change.running == nullptr || !has_port(*change.running, port));
  };
  const auto takes_volume = [&](const model::Mount& mount) {
    return !*mount.read_only && !mount.source->empty() && has_source(change.target, mount) &&
           (change.running == nullptr || !has_source(*change.running, mount));
  };
  return change.requested != nullptr && change.is_sent() &&
         (std::ranges::any_of(removed.ports, takes_port) || std::ranges::any_of(removed.volumes, takes_volume));
}

int stage_after_jobs(const StackChanges& stack) {
  int after_jobs = 0;
  for (const ServiceChange& change : stack.services)
    if (change.requested != nullptr && change.runs_once())
      if (const Stage stage = stack.stack->stage_of(*change.requested); stage.is_awaited)
        after_jobs = std::max(after_jobs, stage.number + 1);
  return after_jobs;
}

}  // namespace

ObjectChange compare_object(const Object& requested, const RequestedStack& stack, const Swarm& swarm) {
  const Object* running = swarm.find_object({requested.kind, requested.name});
  if (running == nullptr) return {&requested, nullptr, Action::create};
  ObjectChange change{&requested, running};
  if (requested.kind == "network") return change;
  if (at(*requested.json, "Labels") != at(*running->json, "Labels")) change.action = Action::update;
  const bool follows_content = is_named_after_content(requested, stack);
  change.is_uncompared = requested.kind == "secret" && !follows_content && !text_at(*requested.json, "Data").empty();
  return change;
}

std::vector<std::string> other_stacks(const Request& request, const Swarm& swarm) {
  std::set<std::string> names;
  for (const RunningService& running : swarm.services) names.insert(running.stack);
  for (const RequestedStack& stack : request.stacks) names.erase(stack.name);
  names.erase("");
  return {names.begin(), names.end()};
}

int stage_of_change(const StackChanges& stack, const ServiceChange& change) {
  if (change.requested != nullptr) {
    const Stage own = stack.stack->stage_of(*change.requested);
    const auto is_replaced = [&](const ServiceChange& other) {
      return other.action == Action::remove && takes_over_from(change, *other.running);
    };
    const bool waits = !own.is_awaited && std::ranges::any_of(stack.services, is_replaced);
    return waits ? std::max(own.number, stage_after_jobs(stack)) : own.number;
  }
  int number = stage_after_jobs(stack);
  for (const ServiceChange& other : stack.services)
    if (takes_over_from(other, *change.running)) number = std::min(number, stage_of_change(stack, other));
  return number;
}

std::set<ObjectKey> objects_in(const Spec& service) {
  std::set<ObjectKey> keys;
  for (const Spec& each : list_at(service, "TaskTemplate/Networks")) keys.emplace("network", text_at(each, "Target"));
  for (const Spec& each : list_at(service, "TaskTemplate/ContainerSpec/Secrets"))
    keys.emplace("secret", text_at(each, "SecretName"));
  for (const Spec& each : list_at(service, "TaskTemplate/ContainerSpec/Configs"))
    keys.emplace("config", text_at(each, "ConfigName"));
  return keys;
}

Changes compare_stacks(const Request& request, const Swarm& swarm, const Lookups& lookups) {
  Changes changes;
  for (const RequestedStack& stack : request.stacks) {
    if (!stack.is_recorded || !request.has_part_of(stack)) continue;
    StackChanges& own = changes.stacks.emplace_back(StackChanges{&stack});
    for (const RequestedService& service : stack.services)
      if (request.has(service)) own.services.push_back(compare_service(service, request, swarm, lookups));
    add_objects(own, request, swarm);
    if (request.has_whole(stack)) add_other_services(own, request, swarm, changes.notes);
  }
  if (!request.prune) return changes;
  if (const std::vector<std::string> others = other_stacks(request, swarm);
      request.spec && request.names.empty() && !others.empty())
    changes.notes.push_back(fmt::format(
        "--prune leaves the stacks alone that {} does not have: {}. To remove one, run: docker stack rm STACK",
        request.spec->file, text::enumerate(others)));
  const std::set<ObjectKey> used = objects_in_use(changes, swarm);
  for (StackChanges& own : changes.stacks)
    if (request.has_whole(*own.stack)) add_older_versions(own, used, swarm);
  return changes;
}

}  // namespace planner::deploy
