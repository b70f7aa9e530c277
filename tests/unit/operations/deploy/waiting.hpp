// Waiting is the fixture for the wait after a deploy. Its tests move the clock and the tasks themselves.
#pragma once

#include <array>
#include <optional>

#include "planner/operations/deploy/change_list.hpp"
#include "planner/operations/deploy/watch.hpp"
#include "tests/unit/operations/deploy/deploy_case.hpp"

namespace planner::deploy::test {

inline constexpr int kPatience = 300;

struct Waiting : DeployCase {
  /// Plans the deploy, stores the services that it sends, and begins to wait.
  void deploy(const std::vector<Service>& wanted) {
    ask(wanted);
    watched.clear();
    for (const ServiceChange& each : plan().stacks.at(0).services) watched.push_back(&each);
    watch.emplace(swarm, clock, kPatience);
    for (const ServiceChange* each : watched) {
      if (!each->is_sent()) continue;
      Service service = web();
      service.body = *each->target.json;
      if (each->action == Action::run) remove(each->name());
      store(service);
    }
  }

  /// Looks at the Swarm so many seconds after the last look, and returns the state in a word.
  std::string after(int seconds, int longest_watch = kLongWatch) {
    constexpr std::array kWords{"ready", "watched", "waiting", "failed"};
    clock += seconds;
    progress = watch->judge(watched, read(), clock, longest_watch);
    return progress.has_timed_out ? "timed out" : kWords.at(static_cast<std::size_t>(progress.health));
  }

  /// The task of the service fails, and Swarm starts the next one.
  void crash(const std::string& service, const std::string& next_state = "ready") {
    end_tasks(service, "failed");
    add_task(service, next_state);
  }

  std::string problems() const { return list_of_problems(progress.problems); }

  std::vector<const ServiceChange*> watched;
  std::optional<Watch> watch;
  Progress progress;
};

}  // namespace planner::deploy::test
