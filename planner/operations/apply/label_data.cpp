#include "planner/operations/apply/label_data.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/wording.hpp"

namespace planner::apply {
namespace {

using live::Nodes;

Nodes except(Nodes nodes, const Nodes& others) {
  std::erase_if(nodes,
                [&](const live::Node* node) { return std::ranges::count(others, node->id, &live::Node::id) > 0; });
  return nodes;
}

/// Where a service may run under one set of labels, compared with where its data is.
struct DataPlacement {
  Nodes homes;
  Nodes left;   // It cannot reach the data of these homes.
  Nodes empty;  // These meet its constraints, and lack its data.

  DataPlacement(const live::RunningService& running, const deploy::ServiceData& data, const live::Swarm& swarm)
      : homes(deploy::homes_of(running, swarm)) {
    const Nodes fitting = live::fitting_nodes(swarm, running);
    left = data.without_data(homes, fitting);
    empty = data.without_data(fitting, homes);
  }
};

/// To be on the only worker is not a pin.
bool is_held_by_label(const model::Service& service, const DataPlacement& now) {
  const auto is_on_label = [](const docker::Constraint& each) {
    return each.key.starts_with("node.labels.") && each.key != "node.labels.role";
  };
  return !service.is_global() && service.count() == 1 && live::usable_nodes(now.empty).empty() &&
         std::ranges::any_of(docker::read_placement(service.constraints).constraints, is_on_label);
}

/// Returns an empty string if the labels do no new harm.
std::string harm_to(const live::RunningService& running, const deploy::ServiceData& data, const live::Swarm& before,
                    const live::Swarm& after) {
  const DataPlacement now(running, data, before), then(running, data, after);
  if (const Nodes left = except(then.left, now.left); !left.empty())
    return fmt::format("{} has its data on {}, and the new labels would move it off that node.", running.name,
                       live::names_of(left));
  const Nodes gained = except(then.empty, now.empty);
  if (now.homes.empty() || gained.empty() || !is_held_by_label(running, now)) return "";
  return fmt::format("{} has its data on {}. With the new labels it may start empty on {}.", running.name,
                     live::names_of(now.homes), live::names_of(gained));
}

/// Without a task of its service, only the pin shows where the data is.
void add_risks_of_pin(const Present& present, const stackfile::CustomLabel& pin, std::vector<Problem>& risks) {
  for (const live::Node* holder : wrong_holders(present, pin)) {
    const std::string message = fmt::format("{} has the label {}, which the spec gives only to {}.", holder->hostname,
                                            pin.text(), text::enumerate(pin.nodes));
    const std::string fix = fmt::format("If the data is on {}, correct the spec.", holder->hostname);
    if (pin.services.empty())
      risks.push_back({"", message,
                       fix + "\nIf you have moved it, run: " +
                           text::shell_command({"docker", "node", "update", "--label-rm", pin.key, holder->id})});
    for (const std::string& name : pin.services) {
      const live::RunningService* running = present.swarm.find_service(name);
      if (running != nullptr && !deploy::homes_of(*running, present.swarm).empty()) continue;
      risks.push_back({name, fmt::format("{} {} may start without its data.", message, name), fix, {"data:" + name}});
    }
  }
}

}  // namespace

live::Swarm relabelled_nodes(const live::Swarm& swarm, const LabelChanges& changes) {
  live::Swarm after;
  after.nodes = swarm.nodes;
  for (live::Node& node : after.nodes) {
    const auto change = changes.find(node.id);
    if (change == changes.end()) continue;
    const model::Labels labels = labels_after(live::attributes_of(node).labels, change->second);
    node.labels.clear();
    for (const auto& [key, value] : labels) node.labels.push_back({key, value, node.where});
  }
  return after;
}

deploy::ServiceData data_of(const live::RunningService& service, const Terms& terms) {
  const stackfile::Stack& stack = terms.spec->stack;
  const auto planned = std::ranges::find_if(stack.services, [&](const model::Service& each) {
    return stackfile::deployed_name(stack.name, each.name) == service.name;
  });
  return deploy::data_of_running(service, planned == stack.services.end() ? service : *planned, terms.request);
}

std::vector<stackfile::CustomLabel> find_pins(const live::Swarm& swarm, const Terms& terms) {
  stackfile::DataServices services = stackfile::data_services_of(terms.spec->cluster);
  for (const live::RunningService& running : swarm.services)
    if (data_of(running, terms).is_local()) services[running.name] = &running;
  std::vector<stackfile::CustomLabel> labels = stackfile::find_custom_labels(terms.spec->cluster.topology, services);
  std::erase_if(labels, [](const stackfile::CustomLabel& label) { return !label.is_pin(); });
  return labels;
}

live::Nodes wrong_holders(const Present& present, const stackfile::CustomLabel& pin) {
  Nodes holders;
  for (const live::Node& node : present.swarm.nodes) {
    const auto is_meant = [&](const std::string& name) {
      const live::Node* meant = present.find_node(name);
      return meant != nullptr && meant->id == node.id;
    };
    if (text::same_word(live::label_of(node, pin.key), pin.value) && std::ranges::none_of(pin.nodes, is_meant))
      holders.push_back(&node);
  }
  return holders;
}

std::vector<Problem> risks_for_data(const Present& present, const Terms& terms, const LabelChanges& changes) {
  const live::Swarm after = relabelled_nodes(present.swarm, changes);
  std::vector<Problem> risks;
  for (const live::RunningService& running : present.swarm.services) {
    const deploy::ServiceData data = data_of(running, terms);
    if (std::string harm = data.is_local() ? harm_to(running, data, present.swarm, after) : ""; !harm.empty())
      risks.push_back({running.name,
                       std::move(harm),
                       "In the spec, set its label only on that node. To move the service, copy its data first.",
                       {"data:" + running.name}});
  }
  for (const stackfile::CustomLabel& pin : find_pins(present.swarm, terms)) add_risks_of_pin(present, pin, risks);
  return risks;
}

}  // namespace planner::apply
