// Proposes the constraint that makes a service wait for the node of its data, instead of starting elsewhere without it.
#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "planner/analysis/advice/proposals.hpp"
#include "planner/base/model/service_origin.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/mere_pin.hpp"

namespace planner::advice {
namespace {

std::string name_of_stack(const model::Cluster& cluster, const model::Service& service) {
  const model::StackSource* stack = model::find_stack(cluster, service.stack);
  if (stack == nullptr) return service.stack.empty() ? cluster.name : service.stack;
  if (stack->name != model::kUnknownStack) return stack->name;
  const std::string& path = cluster.compose[stack->files.front()].name;
  const std::string file = path.substr(path.rfind('/') + 1);
  return stack->project + "-" + file.substr(0, file.rfind('.'));
}

/// Returns true if all tasks of the service can run on the node. Labels count only if the input shows them.
bool fits_on(const ProposalContext& context, std::size_t index, model::NodeIndex node) {
  const model::Service& service = context.cluster().services[index];
  const bool one_on_each =
      service.max_per_node.value_or(0) > 0 || std::ranges::any_of(service.ports, &model::PortMapping::is_host);
  if (service.per_zone || (service.count() > 1 && one_on_each)) return false;
  model::Service asking{.constraints = service.constraints, .on = service.on, .arch = service.arch};
  if (!context.cluster().has_layout() || context.topology().labels_unknown)
    std::erase_if(asking.constraints, stackfile::picks_nodes);
  return std::ranges::binary_search(stackfile::eligible_pools(context.topology(), asking, context.nodes),
                                    context.topology().nodes[node].pool);
}

/// Returns the node of the task if the input shows it, or else the first node that suits all writers, preferably a
/// worker.
std::optional<model::NodeIndex> node_with_data(const ProposalContext& context, const DataGroup& group) {
  std::vector<model::NodeIndex> nodes = context.tasks_seen() ? context.part.fatal.nodes : nodes_of(context);
  std::stable_partition(nodes.begin(), nodes.end(), [&](model::NodeIndex node) {
    return model::role_of(context.topology(), node) == model::Role::worker;
  });
  const auto found = std::ranges::find_if(nodes, [&](model::NodeIndex node) {
    return std::ranges::all_of(group.writers, [&](std::size_t writer) {
      return writer == *context.service || fits_on(context, writer, node);
    });
  });
  return found == nodes.end() ? std::nullopt : std::optional(*found);
}

bool has_constraint(const model::Service& service, const std::string& constraint) {
  return std::ranges::any_of(service.constraints, [&](const model::Text& each) { return each == constraint; });
}

/// Returns the pin that another writer already has, or an empty string.
std::string pin_of_others(const ProposalContext& context, const DataGroup& group) {
  const std::vector<model::Service>& all = context.cluster().services;
  for (const std::size_t writer : group.writers)
    for (const model::Text& each : all[writer].constraints)
      if (stackfile::is_mere_pin(*each, all[writer], all) && !has_constraint(all[*context.service], *each))
        return each.has_variable() ? each.written : *each;
  return "";
}

/// The edit is empty if the writers cannot run on one node.
Edit pin_group(const ProposalContext& context, const DataGroup& group) {
  constexpr std::size_t kMostOnOneNode = 20;
  if (group.writers.size() + group.readers.size() > kMostOnOneNode) return {};
  const std::vector<model::Service>& all = context.cluster().services;
  const std::optional<model::NodeIndex> node = node_with_data(context, group);
  if (!node) return {};
  Edit edit;
  std::string constraint = pin_of_others(context, group);
  if (constraint.empty()) {
    const std::string key = label_for_data(context.cluster(), context.index, all[*context.service]);
    edit.labels.push_back({key, "true", {context.topology().nodes[*node].id}, true});
    constraint = fmt::format("node.labels.{} == true", key);
  }
  std::set<std::size_t> users = group.writers;
  for (const std::size_t reader : group.readers)
    if (fits_on(context, reader, *node)) users.insert(reader);
  for (const std::size_t user : users)
    if (std::ranges::none_of(all[user].constraints,
                             [&](const model::Text& each) { return each == constraint || each.written == constraint; }))
      edit.services[user].added = {constraint};
  return edit;
}

}  // namespace

std::string pin_clause(const std::vector<std::string>& services) {
  if (services.size() == 1) return fmt::format("pin {} to its node, so that it never starts empty", services.front());
  return fmt::format("pin {} to their nodes, so that they never start empty", text::enumerate(services));
}

std::string label_for_data(const model::Cluster& cluster, const ClusterIndex& index, const model::Service& service) {
  std::string stack = name_of_stack(cluster, service), name = service.name;
  if (name.starts_with(stack + "_")) name.erase(0, stack.size() + 1);
  for (std::string* word : {&stack, &name})
    std::ranges::replace_if(
        *word, [](char letter) { return !text::is_ascii_alnum(letter) && letter != '_'; }, '-');
  stack.erase(0, stack.find_first_not_of('-'));
  if (stack.empty() || text::is_digit(stack.front())) stack.insert(0, "stack");
  std::string key = fmt::format("{}.{}{}", stack, name, stackfile::kEndOfPinLabel);
  for (int number = 2; index.label_keys().contains(key); ++number)
    key = fmt::format("{}-{}.{}{}", stack, number, name, stackfile::kEndOfPinLabel);
  return key;
}

bool pin_to_data(const ProposalContext& context, std::map<const DataGroup*, Edit>& pins, Fix& fix) {
  const application::Part& part = context.part;
  if (!context.service || !part.service.restarts_empty || part.service.pinned || part.members.total != 1 ||
      part.is_member() || (part.service.data.staying.empty() && !part.service.data.unmounted && part.basis.hazard))
    return false;
  // A service whose mounts are all shared needs no pin.
  if (!part.service.data.missing_mount.empty() && part.service.data.staying.empty()) return false;
  const std::vector<model::Service>& all = context.cluster().services;
  if (all[*context.service].per_zone) return false;
  const DataGroup& group = context.index.data_users().of(*context.service);
  const auto [known, is_new] = pins.try_emplace(&group);
  if (is_new) known->second = pin_group(context, group);
  if (!known->second.services.contains(*context.service)) return false;
  Advice& advice = fix.tested;
  advice.edit = known->second;

  std::vector<std::string> others;
  bool has_readers = false;
  for (const auto& [user, edit] : advice.edit.services) {
    if (user != *context.service) others.push_back(all[user].name);
    has_readers = has_readers || group.readers.contains(user);
  }
  for (const std::set<std::size_t>* readers : {&group.readers, &group.torn})
    for (const std::size_t reader : *readers)
      if (!advice.edit.services.contains(reader) &&
          !has_constraint(all[reader], advice.edit.services.begin()->second.added[0]))
        fix.readers.push_back(all[reader].name);
  advice.action = fmt::format("{}: {}add the constraint {}", pin_clause({part.id}),
                              advice.edit.labels.empty() ? "" : "label the node that has its data, and ",
                              advice.edit.services.begin()->second.added.front());
  others.insert(others.end(), fix.readers.begin(), fix.readers.end());
  if (!others.empty())
    advice.caution = fmt::format("give {} the same constraint, because on another node the volume is empty",
                                 text::enumerate(others));
  if (part.service.data.unmounted)
    advice.action =
        fmt::format("{}, because each new task starts empty without one. Then {}", volume_words(part), advice.action);
  fix.only_pins = fix.readers.empty() && !has_readers && !part.service.data.unmounted;
  return true;
}

}  // namespace planner::advice
