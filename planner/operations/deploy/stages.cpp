#include "planner/operations/deploy/stages.hpp"

#include <algorithm>
#include <utility>

namespace planner::deploy {
namespace {

/// Any other service may fail until its dependencies run. Files for Swarm expect no order.
bool needs_its_dependencies(const model::Service& service) {
  if (service.as_written || !service.restart) return false;
  return service.restart_condition().value_or("any") != "any" || *service.restart->max_attempts > 0;
}

class StageFinder {
 public:
  explicit StageFinder(std::span<const model::Service* const> services) {
    for (const model::Service* service : services) services_.emplace(service->declared_key(), service);
  }

  /// Compose refuses a cycle. Here it only ends the search.
  int number_of(const std::string& key) {
    const auto service = services_.find(key);
    if (service == services_.end() || !stages.emplace(key, Stage()).second) return stages[key].number;
    int number = 0;
    const bool waits = needs_its_dependencies(*service->second);
    for (const std::string& other : service->second->depends_on) {
      number = std::max(number, number_of(other) + (waits ? 1 : 0));
      if (waits) await_with_dependencies(other);
      add_jobs(key, stages[other].jobs);
    }
    for (const model::Text& job : service->second->awaited) {
      number = std::max(number, number_of(*job) + 1);
      stages[*job].is_awaited = true;
      add_jobs(key, {*job});
    }
    return stages[key].number = number;
  }

  std::map<std::string, Stage> stages;  // A service that is split into zones has one entry.

 private:
  void add_jobs(const std::string& key, std::set<std::string> jobs) { stages[key].jobs.merge(jobs); }

  void await_with_dependencies(const std::string& key) {
    const auto service = services_.find(key);
    if (service == services_.end() || std::exchange(stages[key].is_awaited, true)) return;
    for (const std::string& other : service->second->depends_on) await_with_dependencies(other);
  }

  std::map<std::string, const model::Service*> services_;
};

}  // namespace

std::map<std::string, Stage> stages_of(std::span<const model::Service* const> services) {
  StageFinder finder(services);
  for (const model::Service* service : services) finder.number_of(service->declared_key());
  std::map<std::string, Stage> stages;
  for (const model::Service* service : services) stages[service->key()] = finder.stages[service->declared_key()];
  return stages;
}

}  // namespace planner::deploy
