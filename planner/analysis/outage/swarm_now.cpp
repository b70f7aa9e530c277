#include "planner/analysis/outage/swarm_now.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "planner/analysis/outage/given_up.hpp"
#include "planner/analysis/outage/left_behind.hpp"
#include "planner/analysis/outage/running_tasks.hpp"
#include "planner/analysis/outage/task_errors.hpp"
#include "planner/base/catalogue/plain_image.hpp"
#include "planner/base/catalogue/service_product.hpp"
#include "planner/base/docker/constraint.hpp"
#include "planner/input/live/live_cluster.hpp"
#include "planner/input/live/node_room.hpp"
#include "planner/input/live/task_slots.hpp"
#include "planner/input/systems/side_services.hpp"

namespace planner::outage {
namespace {

using Tasks = std::vector<const live::Task*>;

std::string first_label_of(const model::Service& service) {
  constexpr std::string_view kPrefix = "node.labels.";
  for (const model::Text& text : service.constraints)
    if (const auto asked = docker::parse_constraint(*text); asked && asked->equal && asked->key.starts_with(kPrefix))
      return asked->key.substr(kPrefix.size()) + "=" + asked->value;
  return "";
}

LocalData local_data_of(const stackfile::KeptData& data) {
  if (!data.may_stay_behind()) return LocalData::none;
  return data.reach == stackfile::DataReach::unknown ? LocalData::unknown : LocalData::some;
}

/// Recognises a database when the input shows little but its image, so a custom build counts too: acme/shop-postgres.
bool is_database_image(const std::string& image) {
  const std::string name = catalogue::image_word({.image = image});
  return catalogue::has_role({.image = image}, catalogue::Role::database) ||
         catalogue::has_role({.image = name.substr(name.rfind('-') + 1)}, catalogue::Role::database);
}

/// Guesses from the name and the image whether a service is a job, when the input does not show its settings.
bool is_named_as_job(const ServiceNow& now) {
  model::Service service{.name = now.name};
  service.image = now.image;
  service.restart.emplace().condition = "on-failure";
  const std::size_t stack_end = now.name.find('_');
  const systems::NamedService named{.service = &service,
                                    .stack = stack_end == std::string::npos ? "" : now.name.substr(0, stack_end)};
  std::vector<model::ServiceRole> roles{{.store = now.database}};
  systems::mark_side_services(std::span(&named, 1), roles);
  return roles.front().optional == model::Optional::job;
}

/// A table shows no restart policy, so only the kind of a service tells that it should not have ended.
bool may_have_run_once(const GivenUp& given_up, const model::ServiceRole& role) {
  const bool serves = role.store || role.server || role.proxy || role.published;
  return given_up.service->listed && given_up.ended_well && given_up.filled == 0 && !serves;
}

class SwarmNowBuilder {
 public:
  SwarmNowBuilder(const live::Swarm& dump, const model::Cluster& cluster);
  SwarmNow find();

 private:
  int wanted_of(const live::RunningService& service, const std::vector<live::Slot>& slots) const;
  void add_idle_nodes(const live::RunningService& dumped, ServiceNow& service) const;
  bool has_forgotten_task(const live::RunningService& dumped, const std::vector<live::Slot>& slots) const;
  ServiceNow of_dumped(const live::RunningService& dumped, const GivenUp* given_up);
  ServiceNow of_name(const std::string& name);

  const live::Swarm& dump_;
  const model::Cluster& cluster_;
  stackfile::DataPlaces places_;
  NodesNow nodes_;
  std::map<std::string_view, Tasks> left_out_;                    // The keys are service names.
  std::map<std::string_view, const live::ReplicaCount*> counts_;  // The keys are service names.
  std::set<std::string> silent_;
};

SwarmNowBuilder::SwarmNowBuilder(const live::Swarm& dump, const model::Cluster& cluster)
    : dump_(dump), cluster_(cluster), places_(dump.volumes, cluster.shared), nodes_(dump) {
  for (const live::Task& task : dump.left_out_tasks) left_out_[task.service].push_back(&task);
  for (const live::ReplicaCount& count : dump.counts) counts_.emplace(count.service, &count);
}

int SwarmNowBuilder::wanted_of(const live::RunningService& service, const std::vector<live::Slot>& slots) const {
  if (model::is_run_once(service)) return 0;
  if (service.listed || (service.is_global() && service.placement_unknown))
    return static_cast<int>(
        std::ranges::count_if(slots, [](const live::Slot& slot) { return slot.front()->is_meant_to_run(); }));
  if (!service.is_global()) return service.count();
  const auto nodes = std::ranges::count_if(dump_.nodes, [&](const auto& node) { return live::may_run(service, node); });
  if (nodes > 0) return static_cast<int>(nodes);
  return static_cast<int>(std::ranges::count_if(
      nodes_.lost(), [&](const NodesNow::Node* node) { return would_run(service, *node->dumped); }));
}

void SwarmNowBuilder::add_idle_nodes(const live::RunningService& dumped, ServiceNow& service) const {
  for (const live::Node& node : dump_.nodes) {
    const bool active = node.availability.empty() || node.availability == "active";
    const bool drained_on_purpose = !active && node.manager;
    if ((active && !is_lost(node)) || drained_on_purpose || !would_run(dumped, node)) continue;
    (is_lost(node) ? service.waits_for : service.drained).push_back(live::name_of(node));
  }
}

/// The scheduler drops a pending task once its service is updated, also without a change. Source:
/// github.com/moby/swarmkit manager/scheduler/scheduler.go, noSuitableNode.
bool SwarmNowBuilder::has_forgotten_task(const live::RunningService& dumped,
                                         const std::vector<live::Slot>& slots) const {
  const auto is_older = [&](const live::Slot& slot) {
    const live::Task& task = *slot.front();
    return task.is_pending() && task.should_run() && task.created > 0 && task.created < dumped.changed &&
           waits_only_for_a_node(task.error);
  };
  return std::ranges::any_of(slots, is_older) &&
         std::ranges::any_of(dump_.nodes, [&](const live::Node& node) { return live::may_run(dumped, node); });
}

ServiceNow SwarmNowBuilder::of_dumped(const live::RunningService& dumped, const GivenUp* given_up) {
  ServiceNow service{.name = dumped.name, .image = *dumped.image, .label = first_label_of(dumped)};
  service.global = dumped.is_global();
  service.data = local_data_of(places_.of(dumped));
  service.database = dumped.listed ? is_database_image(*dumped.image) : !catalogue::database_in_image(dumped).empty();
  const std::vector<live::Slot> slots = live::slots_of(dumped);
  const auto count = counts_.find(dumped.name);
  if (live::shows_tasks(dump_)) {
    service.wanted = wanted_of(dumped, slots);
    if (given_up != nullptr) service.wanted = std::max(service.wanted, given_up->filled + given_up->empty);
    if (count != counts_.end()) service.wanted = std::max(service.wanted, count->second->wanted);
    add_tasks(nodes_, slots, service);
    if (!dumped.update_state.starts_with("rollback")) add_earlier_image(slots, service);
  } else if (count != counts_.end()) {
    service.running = count->second->running;
    service.wanted = count->second->wanted;
    service.only_counted = true;
  }
  add_last_nodes(nodes_, &dumped, slots.empty() ? live::slots_of(left_out_[dumped.name], dumped.is_global()) : slots,
                 service, silent_);
  if (!service.left) add_possible_nodes(nodes_, &dumped, slots, service);
  const auto is_pending = [](const live::Slot& slot) { return slot.front()->is_pending(); };
  if (dumped.placement_unknown || std::ranges::none_of(slots, is_pending)) return service;
  service.forgotten = has_forgotten_task(dumped, slots);
  if (!service.forgotten) add_idle_nodes(dumped, service);
  return service;
}

/// Describes a service for which the input has only a replica count, or some of the tasks.
ServiceNow SwarmNowBuilder::of_name(const std::string& name) {
  ServiceNow service{.name = name};
  const Tasks& tasks = left_out_[name];
  service.global = !tasks.empty() && tasks.front()->slot == 0;
  const std::vector<live::Slot> slots = live::slots_of(tasks, service.global);
  if (!tasks.empty()) service.image = tasks.front()->image;
  if (const auto count = counts_.find(name); count != counts_.end()) {
    service.running = count->second->running;
    service.wanted = count->second->wanted;
    service.only_counted = true;
    if (service.image.empty()) service.image = count->second->image;
  }
  service.database = is_database_image(service.image);
  for (const live::Slot& slot : slots)
    if (service.running < service.wanted && !nodes_.runs(*slot.front())) add_error(slot, service);
  if (service.is_down() && tasks.empty() && is_named_as_job(service)) service.wanted = 0;
  add_last_nodes(nodes_, nullptr, slots, service, silent_);
  if (!service.left) add_possible_nodes(nodes_, nullptr, slots, service);
  return service;
}

SwarmNow SwarmNowBuilder::find() {
  SwarmNow now{.has_all_services = live::is_snapshot(dump_)};
  for (const NodesNow::Node* node : nodes_.lost()) now.lost_nodes.push_back(node->name);
  const std::vector<GivenUp> all_given_up = given_up_in(dump_);
  std::optional<stackfile::Stack> stack;
  std::set<std::string> others;
  for (const auto& [name, count] : counts_) others.emplace(name);
  for (const auto& [name, tasks] : left_out_) others.emplace(name);
  for (const live::RunningService& dumped : dump_.services) {
    others.erase(dumped.name);
    const auto found = std::ranges::find(all_given_up, &dumped, &GivenUp::service);
    const GivenUp* given_up = found == all_given_up.end() ? nullptr : &*found;
    if (given_up != nullptr && has_run_once(dump_, cluster_, *given_up)) continue;
    now.services.push_back(of_dumped(dumped, given_up));
    if (given_up == nullptr) continue;
    if (!stack) stack = stackfile::make_stack(cluster_);
    ServiceNow& service = now.services.back();
    service.given_up = restart_advice_for(dump_, cluster_, *stack, *given_up);
    const auto number = static_cast<std::size_t>(&dumped - dump_.services.data());
    service.completed = !service.database && may_have_run_once(*given_up, cluster_.roles.at(number));
    if (service.completed) service.given_up->advice += ". If it is meant to run once, do nothing";
  }
  for (const std::string& name : others) now.services.push_back(of_name(name));
  std::stable_partition(now.services.begin(), now.services.end(), [](const ServiceNow& each) { return each.database; });
  now.silent_nodes.assign(silent_.begin(), silent_.end());
  return now;
}

}  // namespace

const ServiceNow* SwarmNow::find(std::string_view name) const {
  const auto found = std::ranges::find(services, name, &ServiceNow::name);
  return found == services.end() ? nullptr : &*found;
}

const ServiceNow* SwarmNow::stranded(std::string_view name) const {
  if (lost_nodes.empty() && silent_nodes.empty()) return nullptr;
  const auto found = std::ranges::find_if(services, [&](const ServiceNow& each) {
    return each.is_stranded() && (each.name == name || std::ranges::count(each.written_as, name) > 0);
  });
  return found == services.end() ? nullptr : &*found;
}

SwarmNow swarm_now(const live::Swarm& dump, const model::Cluster& cluster) {
  return SwarmNowBuilder(dump, cluster).find();
}

void add_written_services(std::span<const model::Service> services, std::span<const model::ServiceRole> roles,
                          const stackfile::DataPlaces& places, const std::string& stack, SwarmNow& now) {
  for (std::size_t i = 0; i < services.size(); ++i) {
    const model::Service& written = services[i];
    const LocalData data = local_data_of(places.of(written));
    const std::string name = stackfile::deployed_name(stack, written.name), ending = "_" + written.name;
    std::vector<ServiceNow*> same;
    for (ServiceNow& each : now.services)
      if (each.name == name || (stack == model::kUnknownStack && each.name.ends_with(ending))) same.push_back(&each);
    for (ServiceNow* each : same) each->written_as.push_back(written.name);
    if (same.size() == 1 && same.front()->data == LocalData::unknown) same.front()->data = data;
    const bool runs_once = !roles.empty() && roles[i].optional == model::Optional::job;
    if (same.size() == 1 && same.front()->only_counted && runs_once) same.front()->wanted = 0;
    if (same.size() == 1 && same.front()->only_counted) same.front()->global = written.is_global();
    if (same.size() == 1 && !written.ports.empty()) same.front()->completed = false;
    if (same.empty() && !now.has_all_services && !now.lost_nodes.empty() && data != LocalData::none)
      now.services.push_back({.name = written.name, .global = written.is_global(), .data = data, .left = LeftBehind()});
  }
}

}  // namespace planner::outage
