#include "planner/input/stackfile/single_run.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace planner::stackfile {
namespace {

void set_once_label(model::Service& service) {
  if (service.label(model::kOnceLabel) == "true") return;
  std::erase_if(service.labels, [](const model::Pair& label) { return label.name == model::kOnceLabel; });
  service.labels.push_back({std::string(model::kOnceLabel), "true"});
}

/// Returns true if the user has asked for attempts without a limit, which the service no longer gets.
bool limit_attempts(model::Service& service) {
  model::RestartPolicy policy = service.restart.value_or(model::RestartPolicy());
  const bool has_limit = policy.max_attempts.is_open() || *policy.max_attempts > 0;
  const bool asks_for_attempts = service.restart && policy.condition != "none";
  if (asks_for_attempts && has_limit) {
    policy.condition = {"on-failure", policy.condition.where};
    policy.window = {};  // Swarm forgets the attempts before the window, so it might never give up.
  } else {
    policy.condition = {"none", policy.condition.where};
  }
  service.restart = std::move(policy);
  return asks_for_attempts && !has_limit;
}

bool has_one_completion(const model::Service& service) {
  return service.mode == "replicated-job" && service.count() == 1 && !service.replicas.is_open();
}

}  // namespace

std::vector<std::string> settle_single_run(model::Service& service, std::size_t managers) {
  if (!model::is_run_once(service)) return {};
  std::vector<std::string> notes;
  set_once_label(service);
  if (limit_attempts(service))
    notes.push_back(fmt::format(
        "{} runs once, so Swarm does not restart it after a failure. To allow some attempts, set max_attempts in its "
        "restart policy.",
        service.name));
  if (managers > 1 && has_one_completion(service)) {
    service.mode = {"replicated", service.mode.where};
    service.update = service.rollback = std::nullopt;  // They do not apply to a job.
    notes.push_back(fmt::format(
        "{} is a replicated service that runs once, because a Swarm with several managers may run a job twice.",
        service.name));
  }
  return notes;
}

}  // namespace planner::stackfile
