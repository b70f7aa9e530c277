#include "planner/commands/drills/application_services.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/analysis/application/conditions.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/eligible_nodes.hpp"
#include "planner/input/stackfile/kept_data.hpp"

namespace planner::drills {
namespace {

constexpr std::int64_t kMemoryOfTask = std::int64_t{64} << 20;

Sharing sharing_of(stackfile::DataReach reach) {
  if (reach == stackfile::DataReach::all) return Sharing::all;
  if (reach == stackfile::DataReach::region) return Sharing::region;
  return reach == stackfile::DataReach::zone ? Sharing::zone : Sharing::node;
}

std::vector<PlannedMount> planned_mounts(const model::Service& service, const stackfile::DataPlaces& places,
                                         const std::set<std::string>& also_copied) {
  // Data that is disposable stays where its mount puts it.
  const stackfile::DataReach stated = stackfile::stated_reach(service).value_or(stackfile::DataReach::none);
  std::vector<PlannedMount> mounts;
  for (const model::Mount& mount : service.volumes) {
    const stackfile::MountData source = places.source_of(service, mount);
    const bool is_stated =
        stated != stackfile::DataReach::none && places.of(service, mount).reach != stackfile::DataReach::none;
    const bool copied = source.path.starts_with('.') || also_copied.contains(source.path);
    mounts.push_back(
        {*mount.target, sharing_of(is_stated ? stated : source.reach), copied ? source.path : "", source.server});
  }
  return mounts;
}

/// The layout has turned ids and addresses of nodes into their names. All nodes have the processor of this machine.
std::optional<std::vector<std::string>> changed_constraints(const model::Service& service) {
  std::vector<std::string> constraints = model::values_of(service.constraints);
  const auto has_key = [](const char* key) {
    return [key](const std::string& constraint) { return text::lower_case(constraint).find(key) != std::string::npos; };
  };
  const bool had_processor = std::erase_if(constraints, has_key("node.platform.arch")) > 0;
  if (!had_processor && std::ranges::none_of(constraints, has_key("node.hostname"))) return std::nullopt;
  return constraints;
}

}  // namespace

std::vector<ApplicationService> application_services(const stackfile::Stack& stack,
                                                     const application::Application& application,
                                                     const std::string& unnamed_stack,
                                                     const std::set<std::string>& also_copied) {
  const std::set<std::size_t> quorums = application::required_quorums(application);
  std::map<std::string_view, const application::Part*> parts;
  for (const application::Part& part : application.parts)
    if (part.kind == application::PartKind::service) parts[part.id] = &part;
  const stackfile::DataPlaces places(stack);
  std::vector<ApplicationService> services;
  for (const model::Service& service : stack.services) {
    ApplicationService& own = services.emplace_back();
    own.name = service.name;
    own.deployed = service.stack.empty() ? stackfile::deployed_name(unnamed_stack, service.name) : service.name;
    own.has_local_data = places.of(service).may_stay_behind();
    own.may_hold_writes = own.has_local_data;
    own.is_job = model::is_run_once(service);
    own.mounts = planned_mounts(service, places, also_copied);
    own.constraints = changed_constraints(service);
    const auto found = parts.find(service.declared_name());
    if (found == parts.end()) continue;
    const application::Part& part = *found->second;
    // If a service is split by zone, the share of one zone may be lost.
    own.needed = part.required && service.part_of.empty();
    own.is_drill_target = application::counts_for_verdict(part, quorums);
    own.may_hold_writes = own.may_hold_writes || part.service.store || part.is_member();
    own.is_job = own.is_job || part.optional == model::Optional::job;
    const bool runs_store =
        part.service.store && service.command.empty() && service.entrypoint.empty();  // A command may start a client.
    own.is_server = !own.is_job && (runs_store || !service.ports.empty());
  }
  return services;
}

std::int64_t memory_of_tasks(const stackfile::Stack& stack, std::size_t engines) {
  std::int64_t bytes = 0;
  for (const model::Service& service : stack.services) {
    const std::int64_t tasks = service.is_global() ? static_cast<std::int64_t>(engines) : service.count();
    bytes += tasks * service.reserved().memory.value_or(kMemoryOfTask);
  }
  return bytes;
}

std::string assume_labels(const model::Cluster& cluster, const stackfile::Stack& stack, RehearsedEngines& engines) {
  const model::Topology& topology = cluster.topology;
  std::map<std::string_view, int> nodes_for;  // The report assumes this many nodes for each service.
  for (const model::AskedLabels& asked : cluster.asked_labels)
    for (const std::string& service : asked.pins ? std::span<const std::string>() : asked.services)
      nodes_for.emplace(service, asked.nodes);
  stackfile::EligibleNodes eligible(topology);
  std::map<std::string, std::set<std::string>> nodes_with;  // The keys are labels.
  for (const model::Service& service : stack.services) {
    const stackfile::Eligible& its = eligible.of(service);
    if (its.unseen.empty()) continue;
    std::vector<RehearsedEngine*> candidates;
    for (const stackfile::NodeRange& run : its.runs)
      for (int i = 0; i < run.count; ++i)
        candidates.push_back(&*std::ranges::find(engines, topology.nodes[run.first + i].id, &RehearsedEngine::name));
    // Nodes that have the labels come first, then those with the fewest others.
    std::ranges::stable_sort(candidates, {}, [&](const RehearsedEngine* engine) {
      return std::pair(!nodes_with[*its.unseen.begin()].contains(engine->name), engine->assumed_labels.size());
    });
    const int nodes = nodes_for.try_emplace(service.name, service.count()).first->second;
    candidates.resize(std::min(candidates.size(), at(nodes)));
    for (RehearsedEngine* engine : candidates)
      for (const std::string& label : its.unseen)
        if (nodes_with[label].insert(engine->name).second) engine->assumed_labels.push_back(label);
  }
  std::vector<std::string> given;
  for (const auto& [label, nodes] : nodes_with)
    given.push_back(fmt::format("{} on {}", label, text::enumerate({nodes.begin(), nodes.end()})));
  if (given.empty()) return "";
  return fmt::format("The input does not show the labels of the nodes, so these were assumed: {}.",
                     fmt::join(given, "; "));
}

}  // namespace planner::drills
