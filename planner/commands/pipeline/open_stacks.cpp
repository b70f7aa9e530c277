#include "planner/commands/pipeline/open_stacks.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/base/docker/image_name.hpp"
#include "planner/base/docker/node_match.hpp"
#include "planner/base/model/service_origin.hpp"
#include "planner/base/text/path.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/commands/pipeline/asked_labels.hpp"
#include "planner/commands/pipeline/assumed_nodes.hpp"
#include "planner/commands/pipeline/find_quorums.hpp"
#include "planner/commands/pipeline/memory_needed.hpp"
#include "planner/commands/pipeline/open_values.hpp"
#include "planner/input/compose/read_compose.hpp"
#include "planner/input/layout/place_names.hpp"
#include "planner/input/live/free_resources.hpp"
#include "planner/input/live/live_cluster.hpp"
#include "planner/input/live/task_slots.hpp"
#include "planner/input/stackfile/read_service.hpp"
#include "planner/input/stackfile/stack.hpp"
#include "planner/input/stackfile/stack_names.hpp"

namespace planner::pipeline {
namespace {

model::StackSource given_stack(const model::GivenStack& first_file, const model::InputFiles& inputs) {
  return {.name = first_file.stack.empty() ? std::string(model::kUnknownStack) : first_file.stack,
          .prefix = first_file.stack,
          .as_written = true,
          .given = true,
          .guessed = inputs.stacks_guessed,
          .project = stackfile::project_of(text::path_from(inputs.working_folder + "/", first_file.name))};
}

/// Reads the stack files into the cluster, and returns the errors.
std::vector<text::Finding> read_given_stacks(model::Cluster& cluster, model::InputFiles inputs) {
  std::map<std::string, std::string> texts;
  cluster.compose.clear();
  cluster.stacks.clear();
  std::map<std::string, std::size_t> numbers;
  for (model::GivenStack& file : inputs.stacks) {
    const auto [number, is_new] = numbers.emplace(file.stack, cluster.stacks.size());
    if (is_new) cluster.stacks.push_back(given_stack(file, inputs));
    cluster.stacks[number->second].files.push_back(cluster.compose.size());
    cluster.compose.push_back({file.name, {}, number->second});
    texts.emplace(text::path_from("", file.name), std::move(file.text));
  }
  inputs.read = [&texts, read = inputs.read](const std::string& path) -> model::FileReading {
    if (const auto found = texts.find(path); found != texts.end()) return {found->second, {}};
    return read ? read(path) : model::FileReading{{}, "it is not available"};
  };
  cluster.shared.insert(cluster.shared.end(), inputs.places.shared.begin(), inputs.places.shared.end());
  return compose::read_compose(cluster, "", inputs);
}

/// Adds the services that the spec has from its own compose files. Returns the errors in the tables of the spec.
std::vector<text::Finding> add_composed(model::Cluster spec, std::vector<model::Service>& own, std::string_view file,
                                        const model::InputFiles& inputs) {
  spec.services = own;
  std::vector<text::Finding> errors = compose::read_compose(spec, file, inputs);
  if (errors.empty())
    for (const model::Service& service : spec.services)
      if (std::ranges::count(own, service.name, &model::Service::name) == 0) own.push_back({.name = service.name});
  std::erase_if(errors, [&](const text::Finding& error) { return !compose::is_error_of_spec(error, file); });
  return errors;
}

std::set<std::string> names_of(const std::vector<model::Service>& services) {
  std::set<std::string> names;
  for (const model::Service& service : services) names.insert(service.name);
  return names;
}

/// A spec names a service without the stack prefix. Such a name refers to the service in the stack that is named like
/// the spec, or else to the only service with that name.
void use_deployed_names(std::vector<model::Service>& of_spec, model::Cluster& cluster) {
  const std::set<std::string> names = names_of(cluster.services);
  std::multimap<std::string, std::string> by_key;
  for (const model::Service& service : cluster.services)
    if (!service.stack.empty()) by_key.emplace(service.key(), service.name);
  const auto deployed = [&](const std::string& name) {
    if (names.contains(name) || !by_key.contains(name)) return name;
    if (std::string own = stackfile::deployed_name(cluster.name, name); names.contains(own)) return own;
    return by_key.count(name) == 1 ? by_key.find(name)->second : name;
  };
  for (model::DataQuorum& quorum : cluster.quorums)
    for (std::string& name : quorum.services) name = deployed(name);
  for (model::Service& service : of_spec) {
    service.name = deployed(service.name);
    if (service.uses)
      for (model::Text& name : *service.uses) name = {deployed(*name), name.where};
  }
}

void follow_spec(std::vector<model::Service> of_spec, Opened& opened) {
  model::Cluster& cluster = *opened.cluster;
  use_deployed_names(of_spec, cluster);
  std::map<std::string_view, model::Service*> by_name;
  for (model::Service& service : cluster.services) by_name.emplace(service.name, &service);
  std::set<std::string> absent;
  for (const model::Service& declared : of_spec)
    if (!by_name.contains(declared.name)) opened.left_out.push_back(*absent.insert(declared.name).first);
  std::erase_if(cluster.quorums, [&](const model::DataQuorum& quorum) {
    const bool whole = std::ranges::all_of(quorum.services, [&](const auto& name) { return by_name.contains(name); });
    if (!whole) absent.insert(quorum.id);
    return !whole;
  });
  for (const model::Service& declared : of_spec) {
    const auto found = by_name.find(declared.name);
    if (found == by_name.end()) continue;
    if (std::optional<std::vector<model::Text>>& uses = found->second->uses = declared.uses)
      std::erase_if(*uses, [&](const model::Text& name) { return absent.contains(*name); });
    if (!declared.compose_keys) continue;
    for (const model::Pair& label : stackfile::read_service({declared.name, {}, declared.compose_keys->tree}).labels)
      if (label.name->starts_with("swarmplan.")) found->second->labels.insert(found->second->labels.begin(), label);
  }
  if (model::implied_stack(cluster) == model::kUnknownStack) cluster.stacks.front().name = cluster.name;
}

/// Rewrites constraints to use host names, because a layout knows its nodes only by name.
void name_hosts(const live::Swarm& dump, std::vector<model::Service>& services) {
  const std::vector<std::string> names = live::node_names(dump);
  for (model::Service& service : services)
    for (model::Text& constraint : service.constraints)
      if (constraint) constraint = {live::by_host_name(*constraint, dump, names), constraint.where};
}

/// A list of tasks shows so little that one equal name may be chance: some image must be the same too.
bool may_be_same(const model::Service& written, const live::RunningService& running) {
  const std::optional<docker::ImageName> own = docker::parse_image_name(*written.image);
  const std::optional<docker::ImageName> other = docker::parse_image_name(*running.image);
  return !running.listed || written.image.has_variable() || !own || !other || own->path == other->path;
}

/// Returns the name of the stack that runs the services `unnamed`, or an empty string if it is not known.
std::string running_stack(const live::Swarm& dump, const std::vector<model::Service>& services,
                          const std::set<std::string>& unnamed) {
  std::string stack = live::stack_with(dump, unnamed);
  std::map<std::string, const model::Service*> written;
  for (const model::Service& service : services)
    written.emplace(stackfile::deployed_name(stack, service.name), &service);
  const auto is_written = [&](const live::RunningService& running) {
    return written.contains(running.name) && may_be_same(*written.at(running.name), running);
  };
  return std::ranges::any_of(dump.services, is_written) ? stack : "";
}

void add_running_beside(const live::RunningService& service, model::Cluster& cluster) {
  if (service.ports.empty()) return;
  const bool may_be_own = std::ranges::any_of(cluster.stacks, [&](const model::StackSource& stack) {
    return stack.guessed || stack.name == model::kUnknownStack || stack.name == service.stack;
  });
  model::RunningBeside& beside = *cluster.running_beside;
  (may_be_own ? beside.maybe_replaced : beside.of_other_stacks)
      .push_back({.name = service.name, .image = service.image, .ports = service.ports});
}

/// The stack gets the capacity that the other tasks have not reserved, as in `lint`.
void follow_dump(live::Swarm& dump, const model::InputFiles& inputs, Opened& opened) {
  model::Cluster& cluster = *opened.cluster;
  // Services of stacks named with --stack go into `replaced`, and the others into `unnamed`.
  std::set<std::string> replaced, unnamed;
  for (const model::Service& service : cluster.services)
    (service.stack.empty() ? unnamed : replaced).insert(service.name);
  const std::string stack = running_stack(dump, cluster.services, unnamed);
  if (!stack.empty() && model::implied_stack(cluster) == model::kUnknownStack) cluster.stacks.front().name = stack;
  for (const std::string& name : unnamed)
    if (!stack.empty()) replaced.insert(stackfile::deployed_name(stack, name));
  cluster.running_beside.emplace();
  for (const live::RunningService& service : dump.services)
    if (!replaced.contains(service.name) &&
        !(stack.empty() && unnamed.contains(service.name.substr(service.name.find('_') + 1)))) {
      opened.left_out.push_back(service.name);
      add_running_beside(service, cluster);
    }
  name_hosts(dump, cluster.services);
  if (live::has_tasks(dump)) {
    const live::Swarm rest = live::with_free_resources(dump, replaced);
    cluster.topology = live::make_cluster(rest, live::find_places(rest, inputs.places)).topology;
  }
  cluster.topology.labels_unknown = dump.nodes.front().source != live::NodeSource::inspect;
  cluster.live->tasks.clear();
  cluster.live->shows_tasks = false;
  dump.services.clear();
  dump.other_tasks.clear();
  dump.counts.clear();
  if (cluster.topology.labels_unknown && dump.nodes.back().source == live::NodeSource::node_ls) dump.not_shown.clear();
}

void record_label_assumptions(model::Cluster& cluster) {
  if (!cluster.topology.labels_unknown) return;
  assume_global_tasks(cluster.services);
  assume_generic_resources(cluster);
  cluster.asked_labels = find_asked_labels(cluster);
  std::set<std::string> labels;
  for (model::AskedLabels& asked : cluster.asked_labels) {
    if (std::cmp_greater(asked.nodes, cluster.topology.nodes.size()))
      asked.pins = true;  // The tasks have no spare node.
    if (asked.pins) labels.insert(asked.labels.begin(), asked.labels.end());
  }
  bool excludes = false;
  for (const model::Service& service : cluster.services) {
    for (const docker::Constraint& each : docker::read_placement(service.constraints).constraints)
      excludes = excludes || (!each.equal && each.key.find(".labels.") != std::string::npos);
  }
  if (excludes) cluster.assumed.emplace_back("No node has a label that a constraint with != excludes.");
  if (!labels.empty())
    cluster.assumed.push_back(fmt::format(
        "The list of nodes does not show which ones have {}. swarmplan assumes one such node for each replica, and "
        "different nodes for members of a cluster that ask for different labels. `swarmplan snapshot` shows the "
        "labels.",
        text::enumerate({labels.begin(), labels.end()})));
}

}  // namespace

Opened open_stacks(std::optional<Opened> layout, std::string_view file, const model::InputFiles& inputs) {
  if (layout && !layout->cluster) return std::move(*layout);
  if (layout && layout->cluster->control == model::Control::decentralized)
    return {std::nullopt,
            {{.rule = "invalid-value",
              .message = "this layout is decentralized, so it has no Swarm on which a stack file could be judged",
              .file = std::string(file),
              .help = "name the file as compose under [stack] in the spec"}},
            {}};
  Opened opened = layout ? std::move(*layout) : Opened{model::Cluster(), {}, {}};
  model::Cluster& cluster = *opened.cluster;
  if (const model::GivenStack& first = inputs.stacks.front(); !layout || opened.dump)
    cluster.name = first.stack.empty() ? layout::name_from_file(first.name) : first.stack;
  std::vector<model::Service> own = std::exchange(cluster.services, {});
  if (layout && !opened.dump)
    if (std::vector<text::Finding> errors = add_composed(cluster, own, file, inputs); !errors.empty())
      return {std::nullopt, std::move(errors), {}};
  if (opened.dump) cluster.quorums.clear();
  cluster.objects = {};
  opened.compose = read_given_stacks(cluster, inputs);
  const auto ends_run = [&](const text::Finding& error) {
    return error.rule == "too-large" || (error.rule != "invalid-compose" && cluster.services_unread);
  };
  if (std::ranges::any_of(opened.compose, ends_run)) return {std::nullopt, std::move(opened.compose), {}};
  cluster.nodes_made_up = !layout;
  if (!layout)
    assume_nodes(cluster);
  else if (opened.dump)
    follow_dump(*opened.dump, inputs, opened);
  else
    follow_spec(std::move(own), opened);
  if (!opened.left_out.empty())
    cluster.conditions.push_back({"services-not-in-files",
                                  "the application does not need the services that are not in the stack files: {}",
                                  opened.left_out});
  if (std::optional<text::Finding> refused = refuse_large_cluster(cluster, file))
    return {std::nullopt, {std::move(*refused)}, {}};
  record_label_assumptions(cluster);
  if (std::vector<text::Finding> errors = add_quorums_and_roles(cluster, file); !errors.empty())
    return {std::nullopt, std::move(errors), {}};
  record_variable_assumptions(cluster);
  if (opened.dump)
    outage::add_written_services(cluster.services, cluster.roles, {cluster.objects.volumes, cluster.shared},
                                 model::implied_stack(cluster), opened.swarm_now);
  return opened;
}

}  // namespace planner::pipeline
