#include "planner/operations/apply/stores.hpp"

#include <fmt/format.h>

#include <map>

namespace planner::apply {
namespace {

using application::Part;

/// Docker names a container after its service, its slot or node, and its task.
std::string container_of(const live::RunningService& service, const live::Task& task) {
  return fmt::format("{}.{}.{}", service.name, task.slot > 0 ? std::to_string(task.slot) : task.node, task.id);
}

void add_tasks(const Present& present, const std::string& name, Store& store) {
  const live::RunningService* service = present.swarm.find_service(name);
  if (service == nullptr) return;
  store.services.push_back(name);
  for (const live::Task& task : service->tasks)
    if (is_up(present, task))
      store.members.push_back(
          {store.id, task.node, name, task.id, container_of(*service, task), test_of_member(present, *service)});
}

void add_hosts(const Present& present, const Evaluation& evaluation, const model::DataQuorum& quorum, Store& store) {
  for (const model::OutsideMember& member : quorum.members)
    for (const auto& [id, node] : evaluation.node_with_id)
      if (member.node == node && present.is_ready(id)) store.members.push_back({store.id, id});
}

}  // namespace

std::vector<Store> find_stores(const Present& present, const Evaluation& evaluation) {
  const std::vector<model::DataQuorum>& quorums = evaluation.cluster().quorums;
  std::vector<Store> stores;
  for (const model::DataQuorum& quorum : quorums) {
    stores.push_back({quorum.id});
    add_hosts(present, evaluation, quorum, stores.back());
  }
  for (const failure::ServiceMoves& service : evaluation.moves) {
    const Part& part = evaluation.application().parts[service.part];
    if (const std::optional<std::size_t> quorum = part.quorum ? part.quorum : part.uncertainties.suspected) {
      if (!quorums[*quorum].separate) add_tasks(present, service.name, stores[*quorum]);
    } else if (service.sealed && part.members.total > 1) {
      stores.push_back({service.name});
      add_tasks(present, service.name, stores.back());
    }
  }
  return stores;
}

}  // namespace planner::apply
