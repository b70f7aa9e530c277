#include "planner/operations/steps/open_running.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "planner/base/model/service_origin.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/commands/pipeline/open_stacks.hpp"
#include "planner/input/live/task_slots.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::pipeline {
namespace {

using Names = std::set<std::string, std::less<>>;

/// Names the unnamed stacks, so that their services get their names in the Swarm, as the running services have.
model::InputFiles with_stack_name(model::InputFiles inputs, const std::string& name) {
  for (model::GivenStack& stack : inputs.stacks)
    if (stack.stack.empty()) stack.stack = name;
  return inputs;
}

Opened without_services(Opened running, const Names& names) {
  std::erase_if(running.dump->services, [&](const live::RunningService& each) { return names.contains(each.name); });
  return running;
}

void add_definitions(const std::vector<yaml::YamlField>& more, std::vector<yaml::YamlField>& definitions) {
  Names known;
  for (const yaml::YamlField& definition : definitions) known.insert(definition.key);
  for (const yaml::YamlField& definition : more)
    if (!known.contains(definition.key)) definitions.push_back(definition);
}

/// Copies the running services in `names` to the cluster, with their roles and their quorums.
void add_other_services(const model::Cluster& running, const Names& names, model::Cluster& cluster) {
  cluster.roles.resize(cluster.services.size());
  for (std::size_t i = 0; i < running.services.size(); ++i) {
    if (!names.contains(running.services[i].name)) continue;
    cluster.services.push_back(running.services[i]);
    cluster.roles.push_back(running.roles[i]);
  }
  const auto is_other = [&](const std::string& name) { return names.contains(name); };
  for (const model::DataQuorum& quorum : running.quorums) {
    if (std::ranges::none_of(quorum.services, is_other)) continue;
    // The files may have only some members of the quorum.
    std::erase_if(cluster.quorums, [&](const model::DataQuorum& part) {
      return std::ranges::find_first_of(part.services, quorum.services) != part.services.end();
    });
    const bool taken = std::ranges::count(cluster.quorums, quorum.id, &model::DataQuorum::id) > 0;
    cluster.quorums.push_back(quorum);
    if (taken) cluster.quorums.back().id = quorum.services.front();
  }
  add_definitions(running.objects.networks, cluster.objects.networks);
}

/// A drain affects the service as it runs, however the file has changed since the deploy.
void follow_running(const model::Service& running, model::Service& written) {
  written.mode = running.mode;
  if (!running.is_global()) written.replicas = running.replicas;
  if (running.listed) return;
  written.volumes = running.volumes;
  written.constraints = running.constraints;
  written.preferences = running.preferences;
  written.max_per_node = running.max_per_node;
  written.placement_unknown = running.placement_unknown;
  written.reserve = running.reserve;
  written.restart = running.restart;
  written.update = running.update;
  written.healthcheck = running.healthcheck;
  if (written.other_keys.is_mapping()) yaml::take(written.other_keys, "healthcheck");
}

void add_tasks(const Opened& running, model::Cluster& cluster) {
  const model::Cluster& shown = *running.cluster;
  std::map<std::string_view, std::size_t> in_dump;
  for (std::size_t i = 0; i < shown.services.size(); ++i) in_dump.emplace(shown.services[i].name, i);
  add_definitions(shown.objects.volumes, cluster.objects.volumes);
  model::Live& live = *cluster.live;
  std::map<std::size_t, std::size_t> in_cluster;
  std::vector<std::string> missing;
  for (std::size_t i = 0; i < cluster.services.size(); ++i) {
    model::Service& service = cluster.services[i];
    const std::string name = model::name_in_swarm(cluster, service.name);
    if (const auto found = in_dump.find(name); found != in_dump.end()) {
      in_cluster.emplace(found->second, i);
      follow_running(shown.services[found->second], service);
    } else if (live::is_snapshot(*running.dump) && !service.is_global()) {
      service.replicas = 0;  // The service is not deployed.
    } else if (!model::is_run_once(service) && (service.is_global() || service.count() > 0)) {
      live.not_shown.push_back(i);
      missing.push_back(name);
    }
  }
  live.shows_tasks = shown.live->shows_tasks;
  for (const model::RunningTask& task : shown.live->tasks)
    if (const auto found = in_cluster.find(task.service); found != in_cluster.end())
      live.tasks.push_back({found->second, task.node, task.restarts});
  if (live.shows_tasks && !missing.empty())
    cluster.assumed.push_back(
        fmt::format("The input does not show the tasks of {}, so they may be on any node that may run them. If they "
                    "belong to another stack, give its file with --stack NAME=FILE.",
                    text::enumerate(missing)));
}

/// Restores the dump's services, which show unfinished updates, and the replica counts, which are all that is known of
/// some services.
void add_dumped_services(const live::Swarm& running, live::Swarm& dump) {
  for (const live::RunningService& service : running.services)
    if (!service.listed) dump.services.emplace_back(service).tasks.clear();
  dump.counts = running.counts;
}

}  // namespace

Opened open_running(std::string_view text, std::string_view file, const model::InputFiles& inputs) {
  Opened opened = open_layout(text, file, inputs);
  if (!opened.cluster || !opened.dump || !opened.cluster->has_given_stacks() || !opened.compose.empty()) return opened;
  const std::string stack = model::implied_stack(*opened.cluster);
  if (stack == model::kUnknownStack) return opened;  // No service of the stack files is running.
  const Opened running = open_dump(text, file, inputs);
  const Names others(opened.left_out.begin(), opened.left_out.end());
  if (!others.empty() && others.size() == running.cluster->services.size()) {
    opened.cluster->assumed.push_back(
        fmt::format("No service of the stack files runs under its name. The Swarm has {}: check the names in --stack.",
                    text::enumerate(opened.left_out)));
    return opened;
  }
  if (!others.empty()) {
    if (stack.empty() && model::find_stack(*opened.cluster, "") != nullptr) return opened;
    opened = open_stacks(without_services(running, others), file, with_stack_name(inputs, stack));
    if (!opened.cluster || !opened.compose.empty()) return opened;
    add_other_services(*running.cluster, others, *opened.cluster);
  }
  add_tasks(running, *opened.cluster);
  add_dumped_services(*running.dump, *opened.dump);
  return opened;
}

}  // namespace planner::pipeline
