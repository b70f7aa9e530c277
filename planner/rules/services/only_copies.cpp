#include "planner/rules/services/only_copies.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "planner/base/toml_text/print_toml.hpp"
#include "planner/input/systems/plain_replicas.hpp"
#include "planner/input/systems/traps.hpp"
#include "planner/rules/quorum_members.hpp"

namespace planner::rules {
namespace {

bool has_several_members(const model::DataQuorum& quorum, const stackfile::StackFile& stack) {
  const auto has_several_tasks = [&](const model::Service& service) {
    return std::ranges::count(quorum.services, service.name) > 0 &&
           (service.is_global() || service.count() > 1 || service.replicas.has_variable());
  };
  return quorum.services.size() > 1 || !quorum.members.empty() || quorum.unseen > 0 ||
         std::ranges::any_of(stack.services, has_several_tasks);
}

std::set<std::string> services_with_other_copy(const stackfile::StackFile& stack, const model::Cluster& layout) {
  std::set<std::string> names;
  for (const model::DataQuorum& quorum : quorums_of(stack, layout.quorums)) {
    names.insert(quorum.bystanders.begin(), quorum.bystanders.end());
    if (!quorum.separate && has_several_members(quorum, stack))
      names.insert(quorum.services.begin(), quorum.services.end());
  }
  const std::vector<systems::NamedService> named = named_services(stack);
  for (const auto& [replica, primary] : systems::find_plain_replicas(named, systems::ServiceNames(named)))
    names.insert(stack.services[replica].name);
  return names;
}

}  // namespace

bool OnlyCopies::has(const model::Service& service, const stackfile::KeptData& data) {
  if (!data.must_last || model::is_run_once(service) || service.replicas.value_or(1) == 0) return false;
  if (!with_other_copy_) with_other_copy_ = services_with_other_copy(stack_, layout_);
  return !with_other_copy_->contains(service.name);
}

bool is_seen_to_spread(const model::Service& service, const capacity::StackRoom* room, const model::Cluster& layout,
                       int homes) {
  if (room == nullptr || !room->known || (room->nodes <= homes && !room->may_grow)) return false;
  // The room has every node that may meet a constraint which the layout cannot decide, such as one on node.id.
  return layout.topology.nodes.empty() || stackfile::EligibleNodes(layout.topology).of(service).undecided.empty();
}

std::string split_service_of(const stackfile::StackFile& stack, const model::Service& service) {
  if (stack.services_table.empty()) return "";
  for (const model::Attachment& network : service.networks)
    for (const model::Text& alias : network.aliases) {
      const auto is_other_part = [&](const model::Service& other) {
        return &other != &service && other.where == service.where && other.name.starts_with(*alias + "-");
      };
      if (service.name.starts_with(*alias + "-") && std::ranges::any_of(stack.services, is_other_part)) return *alias;
    }
  return "";
}

bool runs_separate_databases(const stackfile::StackFile& stack, const model::Service& service) {
  return systems::is_database_without_replication(service) &&
         (service.is_global() || (service.count() > 1 && !service.replicas.is_assumed()) ||
          !split_service_of(stack, service).empty());
}

std::string node_for_pin(const FileAndLayout& in, const model::Service& service, const capacity::StackRoom& room) {
  const model::Topology& topology = in.layout.topology;
  if (in.layout.live) {
    for (const model::RunningTask& task : in.layout.live->tasks)
      if (in.layout.services[task.service].name == service.name) return topology.nodes[task.node].id;
    return "NODE";
  }
  std::vector<capacity::RoomRun> runs = room.runs;
  std::erase_if(runs, [&](const capacity::RoomRun& run) { return topology.pools[run.pool].scaling.has_value(); });
  const auto worker = std::ranges::find(runs, model::Role::worker,
                                        [&](const capacity::RoomRun& run) { return topology.pools[run.pool].role; });
  return runs.empty() ? "NODE" : topology.nodes[(worker == runs.end() ? runs.front() : *worker).first].id;
}

std::string line_to_write(const stackfile::StackFile& stack, const model::Service& service, const AdvisedLine& line) {
  if (stack.services_table.empty() || line.in_spec.empty())
    return fmt::format("write this under services.{}{}{}:\n{}", service.name, line.keys.empty() ? "" : ".", line.keys,
                       line.in_file);
  return fmt::format("write this under [{}.{}] in the spec:\n{}", stack.services_table,
                     toml_text::toml_key(service.name).text(), line.in_spec);
}

std::string_view or_disposable(const stackfile::StackFile& stack) {
  return stack.services_table.empty()
             ? "or add swarmplan.data=disposable to deploy.labels if you can afford to lose the data"
             : "or give it data = \"disposable\" if you can afford to lose the data";
}

}  // namespace planner::rules
