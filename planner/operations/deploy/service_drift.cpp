#include "planner/operations/deploy/service_drift.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/base/model/service_origin.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/operations/deploy/refusals.hpp"
#include "planner/operations/deploy/setting_drift.hpp"

namespace planner::deploy {
namespace {

using drift::by_hand;
using drift::Kind;

class ServiceDrift {
 public:
  ServiceDrift(const model::Cluster& planned, const Swarm& swarm, const drift::Commands& commands, drift::Drift& drift)
      : planned_(planned), swarm_(swarm), commands_(commands), drift_(drift) {}

  void add_stack(const RequestedStack& stack) {
    for (const RequestedService& requested : stack.services)
      if (const RunningService* running = swarm_.find_service(requested.name))
        add_running(stack, requested, *running);
      else
        add_absent(requested);
    for (const RunningService& running : swarm_.services)
      if (running.stack == stack.name && std::ranges::count(stack.services, running.name, &ServiceSpec::name) == 0)
        add({Kind::service, "", running.name, "", std::nullopt, size_words(running),
             by_hand(fmt::format("add it to {}, or remove it: docker service rm NAME", commands_.spec))});
    for (const Object& object : stack.objects) add_object(compare_object(object, stack, swarm_));
  }

  void name_what_was_not_compared(const Request& request) {
    if (!masked_.empty()) drift_.not_compared.push_back("what the snapshot masks or leaves out: " + listed(masked_));
    if (!unset_.empty()) drift_.not_compared.push_back("settings with a variable that is not set: " + listed(unset_));
    if (has_uncompared_secret_) drift_.not_compared.emplace_back("the contents of secrets that keep their names");
    if (const std::vector<std::string> others = other_stacks(request, swarm_); !others.empty())
      drift_.not_compared.push_back(fmt::format("the running {} {}, which the spec does not have",
                                                others.size() == 1 ? "stack" : "stacks", text::enumerate(others)));
  }

 private:
  static std::string listed(const std::vector<std::string>& settings) {
    constexpr std::size_t kMostNamed = 8;
    return text::folded(settings, kMostNamed);
  }

  void add(drift::Difference difference) { drift_.differences.push_back(std::move(difference)); }

  drift::Mend not_of_a_stack() const {
    return by_hand(fmt::format("no stack of {} has deployed it, so use docker service update, or correct the spec",
                               commands_.spec));
  }

  /// `import` writes a service that was created without a stack under its plain name. A deploy would add a second one.
  void add_absent(const RequestedService& requested) {
    const RunningService* plain = swarm_.find_service(requested.key());
    const bool runs_without_stack = plain != nullptr && plain->stack.empty();
    add({Kind::service, "", requested.name, "", size_words(requested), std::nullopt,
         runs_without_stack
             ? by_hand(
                   fmt::format("{} runs outside of any stack, so a deploy would create a second service", plain->name))
             : commands_.deploy(requested.name)});
  }

  void add_running(const RequestedStack& stack, const RequestedService& requested, const RunningService& running) {
    SettingDrift settings = find_setting_drift(stack, requested, running, swarm_);
    for (const std::string& what : settings.masked) masked_.push_back(what + " of " + running.name);
    for (const std::string& what : settings.unset) unset_.push_back(what + " of " + running.name);
    if (settings.differences.empty()) return add_misplaced_tasks(running);
    const drift::Mend mend = mend_of(requested, running, settings);
    for (drift::Difference& difference : settings.differences) {
      difference.mend = mend;
      add(std::move(difference));
    }
  }

  drift::Mend mend_of(const RequestedService& requested, const RunningService& running,
                      const SettingDrift& settings) const {
    if (model::is_run_once(requested) || model::is_run_once(running))
      return by_hand("it runs once, and any change runs it again. After a rollback, leave it as it is");
    if (running.stack != requested.stack) return not_of_a_stack();
    drift::Mend deploy = commands_.deploy(running.name);
    if (std::ranges::count(settings.differences, "deploy.mode", &drift::Difference::setting) > 0)
      return by_hand("Swarm cannot change the mode: remove the service, then run " + deploy.words);
    // A spec without files may come from `import`, which leaves out commands, variables and volumes.
    const model::StackSource* source = model::find_stack(planned_, requested.stack);

    if ((source != nullptr && !source->files.empty()) || !settings.omits_a_value) return deploy;
    return by_hand(fmt::format("{} would remove the settings that {} omits. To keep them, add them from: {}",
                               deploy.words, commands_.spec,
                               text::shell_command({"swarmplan", "stack", "--from-live", running.stack})));
  }

  /// Swarm moves a task by itself when constraints change, so this matters only for a service without a difference.
  void add_misplaced_tasks(const RunningService& running) {
    if (model::is_run_once(running) || running.constraints.empty()) return;
    const Nodes fitting = fitting_nodes(swarm_, running);
    std::map<std::string, int> misplaced;
    for (const Task& task : running.tasks)
      if (const Node* node = task.should_run() ? swarm_.find_node(task.node) : nullptr;
          node != nullptr && std::ranges::count(fitting, node) == 0)
        ++misplaced[name_of(*node)];
    for (const auto& [node, count] : misplaced)
      add({Kind::task, node, running.name, "", std::nullopt, text::counted(count, "task"),
           by_hand("unless it has local data there, replace its tasks: docker service update --force " +
                   text::shell_word(running.name))});
  }

  void add_object(const ObjectChange& object) {
    has_uncompared_secret_ = has_uncompared_secret_ || object.is_uncompared;
    if (object.running != nullptr && object.object().kind == "config" && text_at(*object.running->json, "Data").empty())
      masked_.push_back("the content of the " + object.object().shown());
    if (!differs_from_existing(object)) return;
    add({Kind::swarm, "", "", object.object().shown(), "set", "set otherwise",
         by_hand("Docker cannot change it, so give it a new name"), "", false});
  }

  const model::Cluster& planned_;
  const Swarm& swarm_;
  const drift::Commands& commands_;
  drift::Drift& drift_;
  std::vector<std::string> masked_, unset_;
  bool has_uncompared_secret_ = false;
};

}  // namespace

void add_service_drift(const Request& request, const model::Cluster& planned, const Swarm& swarm,
                       const drift::Commands& commands, drift::Drift& drift) {
  ServiceDrift services(planned, swarm, commands, drift);
  for (const RequestedStack& stack : request.stacks) {
    if (stack.is_recorded) {
      services.add_stack(stack);
      continue;
    }
    drift.not_compared.push_back(fmt::format("the services of {}: {}", stack.name,
                                             stack.problems.empty()
                                                 ? "Docker rejects the stack, and `swarmplan deploy --check` says why"
                                                 : stack.problems.front().message));
    drift.lacks_services = true;
  }
  services.name_what_was_not_compared(request);
}

}  // namespace planner::deploy
