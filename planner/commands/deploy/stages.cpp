#include "planner/commands/deploy/stages.hpp"

#include <algorithm>

namespace planner::deploy {
namespace {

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
    for (const std::string& other : service->second->depends_on) number = std::max(number, number_of(other));
    for (const model::Text& job : service->second->awaited) {
      number = std::max(number, number_of(*job) + 1);
      stages[*job].is_awaited = true;
    }
    return stages[key].number = number;
  }

  std::map<std::string, Stage> stages;  // A service that is split into zones has one entry.

 private:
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
