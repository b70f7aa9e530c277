// The script of `drift` has no guard for data, so every fix that could take a service away from its local data is left
// to the operator.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/analysis/drift/differences.hpp"
#include "planner/analysis/left_data/data_changes.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/live/node_attributes.hpp"
#include "planner/input/stackfile/kept_data.hpp"

namespace planner::drift {
namespace {

using Names = std::set<std::string>;

/// A service with local data. `data.nodes` has the nodes on which it has, or had, a task.
struct DataHolder {
  left_data::StoredData data;
  std::vector<docker::Constraint> constraints;
};

/// Returns the node as the fix of the difference leaves it, or nullopt if it then runs no tasks.
std::optional<docker::NodeAttributes> after_fix(docker::NodeAttributes node, const Difference& difference) {
  if (difference.kind == Kind::unknown || difference.planned == "drain") return std::nullopt;
  if (difference.kind == Kind::role) node.role = difference.planned.value_or(node.role);
  if (difference.kind != Kind::label) return node;
  std::erase_if(node.labels, [&](const auto& label) { return label.first == difference.what; });
  if (difference.planned) node.labels.emplace_back(difference.what, *difference.planned);
  std::ranges::sort(node.labels);
  return node;
}

class LocalData {
 public:
  LocalData(const model::Cluster& planned, const stackfile::Stack& stack, const live::Dump& dump,
            const MatchedNodes& matched) {
    const stackfile::DataPlaces running_places(dump.volumes, planned.shared), planned_places(stack);
    std::map<std::string, const model::Service*> in_plan;
    for (const model::Service& service : stack.services)
      in_plan[stackfile::deployed_name(stack.name, service.name)] = &service;
    std::map<std::string_view, std::string> service_with_id, node_with_id;
    for (const RunningNode& node : matched.running) {
      node_with_id[dump.nodes[node.number].id] = node.name;
      nodes_[node.name] = live::attributes_of(dump.nodes[node.number]);
    }
    for (const live::DumpedService& service : dump.services) {
      const auto own = in_plan.find(service.name);
      const bool is_cleared = own != in_plan.end() && stackfile::stated_reach(*own->second) &&
                              !planned_places.of(*own->second).may_stay_behind();
      if (is_cleared || !running_places.of(service).may_stay_behind()) continue;
      service_with_id[service.id] = service.name;
      add(service.name, service, running_places, dump.tasks.empty());
    }
    if (dump.services.empty() || !dump.not_shown.empty())
      for (const auto& [name, service] : in_plan)
        if (planned_places.of(*service).may_stay_behind()) add(name, *service, planned_places, true);
    for (const live::DumpedTask& task : dump.tasks)
      if (service_with_id.contains(task.service) && node_with_id.contains(task.node))
        holders_.at(service_with_id.at(task.service)).data.nodes.insert(node_with_id.at(task.node));
  }

  bool has(const std::string& service) const { return holders_.contains(service); }

  /// Returns the services that the fix of a node could take away from their data.
  Names endangered_by(const Difference& difference) const {
    const auto node = nodes_.find(difference.node);
    if (node == nodes_.end()) return {};
    const std::optional<docker::NodeAttributes> fixed = after_fix(node->second, difference);
    // A role or a place is not a pin, so it does no harm on a node without the data.
    const bool may_be_pin =
        difference.kind == Kind::label && !text::is_listed(difference.what, " role group region zone rack ");
    Names names;
    for (const auto& [name, holder] : holders_) {
      const bool fits = fixed && docker::may_run(*fixed, holder.constraints);
      if (fixed && fits == docker::may_run(node->second, holder.constraints)) continue;
      if (may_be_pin || (!fits && holder.data.nodes.contains(node->first) && is_left_behind(name, node->first)))
        names.insert(name);
    }
    return names;
  }

 private:
  /// With `may_be_anywhere`, the dump does not show where the service runs.
  void add(const std::string& name, const model::Service& service, const stackfile::DataPlaces& places,
           bool may_be_anywhere) {
    DataHolder& holder = holders_[name];
    holder.data = left_data::stored_data_of(service, places);
    holder.data.on_each_node = true;
    holder.constraints = docker::read_placement(service.constraints).constraints;
    if (may_be_anywhere) holder.data.nodes = fitting_nodes(holder);
  }

  Names fitting_nodes(const DataHolder& holder) const {
    Names names;
    for (const auto& [name, attributes] : nodes_)
      if (docker::may_run(attributes, holder.constraints)) names.insert(name);
    return names;
  }

  /// Data that no mount holds ends with its task, and a service without a node cannot reach any.
  bool is_left_behind(const std::string& service, const std::string& lost_node) const {
    const DataHolder& holder = holders_.at(service);
    left_data::StoredData after = holder.data;
    after.nodes = fitting_nodes(holder);
    after.nodes.erase(lost_node);
    if (!left_data::has_local_data(after) || after.nodes.empty()) return true;
    const std::optional<left_data::DataChange> change = left_data::node_change(service, holder.data, after);
    return change && change->is_harmful;
  }

  std::map<std::string, DataHolder> holders_;
  std::map<std::string, docker::NodeAttributes> nodes_;
};

}  // namespace

void leave_data_to_operator(std::vector<Difference>& differences, const model::Cluster& planned,
                            const stackfile::Stack& stack, const live::Dump& dump, const MatchedNodes& matched) {
  const LocalData data(planned, stack, dump, matched);
  for (Difference& difference : differences) {
    const Mend::Act act = difference.mend.act;
    // A lost manager counts in the majority until it is demoted, and its tasks have stopped already.
    if (act == Mend::Act::by_hand || act == Mend::Act::demote_lost || act == Mend::Act::remove_lost) continue;
    if (act == Mend::Act::update_service) {
      if (data.has(difference.service))
        difference.mend = {.words =
                               "it has local data, and an update may start it without that data. Run "
                               "swarmplan deploy, which checks this first. Without that check: " +
                               mend_text(difference)};
    } else if (const Names names = data.endangered_by(difference); !names.empty()) {
      difference.mend = {.words = fmt::format("{} {} local data, and may start without it after this change. Move "
                                              "the data first, or correct the spec. Then run: {}",
                                              text::enumerate({names.begin(), names.end()}),
                                              names.size() == 1 ? "has" : "have", mend_text(difference))};
    }
  }
}

}  // namespace planner::drift
