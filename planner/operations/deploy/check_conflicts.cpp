// Refuses the changes that Docker would refuse halfway, ignore, or never finish.
#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <map>
#include <nlohmann/json.hpp>

#include "planner/operations/deploy/refusals.hpp"
#include "planner/operations/deploy/watch.hpp"

namespace planner::deploy {
namespace {

void check_unfinished(const Check& check, const ServiceChange& service) {
  const RunningService& running = *service.running;
  const std::string& name = service.name();

  const bool is_job = service.runs_once() || model::is_scheduled(*service.requested);
  const Tally tally = tally_of(running, is_job);
  const auto has_lasted = [&](const Task* task) { return check.swarm.latest - task->changed >= kShortWatch; };
  const bool is_only_retried =
      service.runs_once() && !tally.failed.empty() && std::ranges::none_of(tally.running, has_lasted);
  if (is_job && running.may_end() && service.restarts && tally.is_at_work() && !is_only_retried)
    check.refuse({name, fmt::format("The job {} is still running, and this deploy would stop it.", name),
                  fmt::format("Deploy when it has finished, or stop it:\ndocker service rm {}", name)});
  if (service.action != Action::update) return;
  if (service.changes("deploy.mode"))
    check.refuse({name,
                  fmt::format("{} is {}, and Swarm cannot change its mode to {}.", name, *running.mode,
                              *service.requested->mode),
                  fmt::format("Fix its other problems first. Then remove the service, which is down until you deploy:\n"
                              "docker service rm {}",
                              name)});
  // If it gets the same update again, Swarm takes the failing task for the right one.
  const bool keeps_task = comparable_task(at(*running.json, "TaskTemplate"), check.swarm.network_names) ==
                          comparable_task(at(*service.target.json, "TaskTemplate"), check.swarm.network_names);
  if (running.update_state == "paused" && keeps_task && !tally.outdated.empty() &&
      service.target.update_order() == "start-first")
    check.refuse(
        {name,
         fmt::format("The update of {} is paused, and the same deploy would stop the old task that still works.", name),
         "docker service rollback --detach " + name});
  else if (running.update_state == "updating" && service.restarts)
    check.note(fmt::format("this interrupts an update of {}. A rollback by Swarm now leads to the interrupted version.",
                           name));
}

/// An engine drops a field that its API does not have. Source:
/// https://docs.docker.com/reference/api/engine/version-history
struct NewerField {
  std::string_view setting, keys;
  int api;     // 44 for 1.44
  int engine;  // its first release
};

constexpr NewerField kNewerFields[] = {
    {"healthcheck.start_interval", "TaskTemplate/ContainerSpec/Healthcheck/StartInterval", 44, 25},
    {"oom_score_adj", "TaskTemplate/ContainerSpec/OomScoreAdj", 46, 27},
    {"memswap_limit", "TaskTemplate/Resources/SwapBytes", 52, 29},
    {"mem_swappiness", "TaskTemplate/Resources/MemorySwappiness", 52, 29}};
constexpr NewerField kSubpath{"subpath", "", 45, 26};

bool has_subpath(const model::Service& service) {
  return std::ranges::any_of(service.volumes, [](const model::Mount& mount) {
    return std::ranges::any_of(mount.other_keys, [](const yaml::YamlField& options) {
      const yaml::YamlValue* subpath = options.value.get("subpath");
      return options.key == "volume" && subpath != nullptr && !subpath->text.empty();
    });
  });
}

void check_dropped_settings(const Check& check, const RequestedStack& stack, const RequestedService& requested) {
  const std::string& version = check.swarm.api_version;
  int api = 0;
  std::from_chars(version.data() + version.find('.') + 1, version.data() + version.size(), api);
  const auto refuse_if_newer = [&](const NewerField& field) {
    if (api >= field.api) return;
    check.refuse({requested.name,
                  fmt::format("The Docker Engine of {} would drop {} of {}.", check.swarm.manager, field.setting,
                              requested.name),
                  fmt::format("Upgrade the nodes to Docker Engine {} or later, or remove the setting.", field.engine)});
  };
  for (const NewerField& field : kNewerFields)
    if (!at(*requested.comparable, field.keys).is_null()) refuse_if_newer(field);
  if (has_subpath(requested)) return refuse_if_newer(kSubpath);
  if (!stack.written) return;
  const auto written = std::ranges::find(stack.written->services, requested.key(), &model::Service::name);
  if (written != stack.written->services.end() && has_subpath(*written))
    check.refuse(
        {requested.name,
         fmt::format("This Docker client drops subpath, so {} would mount the whole volume.", requested.name),
         "Use Docker client 28 or later. What an older client has deployed keeps its data in the volume's root."});
}

/// Follows the ports through the deploy, which sends the stacks in order.
class PortHolders {
 public:
  explicit PortHolders(const Check& check) : check_(check) {
    for (const RunningService& running : check.swarm.services) add(running.name, running.published);
  }

  void check(const StackChanges& stack) {
    for (const ServiceChange& service : stack.services)
      if (service.action == Action::remove || service.action == Action::run) drop(service.name());
    for (const ServiceChange& service : stack.services) {
      if (service.requested == nullptr || !service.is_sent()) continue;
      for (const model::PortMapping& port : service.target.ports) check_port(stack, service.name(), port);
      add(service.name(), service.target.ports);
    }
    for (const ServiceChange& service : stack.services)
      if (service.action == Action::update && service.changes("ports")) {
        drop(service.name());
        add(service.name(), service.target.ports);
      }
  }

 private:
  struct Holder {
    std::string service;
    bool is_host;
  };

  static std::string words_of(const model::PortMapping& port) {
    return fmt::format("{}/{}", *port.published, *port.protocol);
  }

  void add(const std::string& service, const std::vector<model::PortMapping>& ports) {
    for (const model::PortMapping& port : ports)
      if (*port.published > 0) holders_.insert({words_of(port), {service, port.is_host()}});
  }

  void drop(const std::string& service) {
    std::erase_if(holders_, [&](const auto& each) { return each.second.service == service; });
  }

  /// Only ports in host mode can be shared.
  void check_port(const StackChanges& stack, const std::string& service, const model::PortMapping& port) const {
    for (auto [each, end] = holders_.equal_range(words_of(port)); each != end; ++each)
      if (const Holder& holder = each->second; holder.service != service && !(holder.is_host && port.is_host()))
        check_.refuse(
            {service,
             fmt::format("{} publishes the port {}, which {} already uses.", service, each->first, holder.service),
             fix_for(stack, holder.service, each->first)});
  }

  std::string fix_for(const StackChanges& stack, const std::string& holder, const std::string& port) const {
    for (const RequestedStack& other : check_.request.stacks) {
      if (!other.written) continue;
      for (const model::Service& written : other.written->services) {
        if (other.name + "_" + written.name != holder) continue;
        if (std::ranges::count(written.ports, port, words_of) > 0) return "Publish another port in one of them.";
        return check_.request.spec ? fmt::format("Free the port first: {} {}", check_.request.command, holder)
                                   : "Deploy once without the port in either service. Then add it, and deploy again.";
      }
    }
    const RunningService* running = check_.swarm.find_service(holder);
    if (running != nullptr && running->stack == stack.stack->name && check_.request.has_whole(*stack.stack))
      return fmt::format("Add --prune, which removes {} first.", holder);
    return "Publish another port, or remove the service that uses it: docker service rm " + holder;
  }

  const Check& check_;
  std::multimap<std::string, Holder> holders_;  // by port, such as "80/tcp"
};

}  // namespace

void check_conflicts(const Check& check) {
  PortHolders ports(check);
  for (const StackChanges& stack : check.changes.stacks) {
    ports.check(stack);

    for (const ServiceChange& service : stack.services) {
      if (service.requested == nullptr) continue;
      check_dropped_settings(check, *stack.stack, *service.requested);
      if (service.running == nullptr) continue;
      check_unfinished(check, service);
      if (service.running->stack != stack.stack->name)
        check.refuse({service.name(),
                      fmt::format("A service {} exists already, and is not part of the stack {}.", service.name(),
                                  stack.stack->name),
                      "Rename the service in your file, or remove the other one: docker service rm " + service.name()});
    }
  }
}

}  // namespace planner::deploy
