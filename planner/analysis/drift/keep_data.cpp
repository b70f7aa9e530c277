// The script of `drift` has no guard for data, so every fix that could take a service away from its local data is left
// to the operator.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/analysis/drift/differences.hpp"
#include "planner/base/docker/constraint.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/live/node_attributes.hpp"
#include "planner/input/stackfile/kept_data.hpp"

namespace planner::drift {
namespace {

using Names = std::set<std::string>;

class LocalData {
 public:
  LocalData(const model::Cluster& planned, const stackfile::Stack& stack, const live::Dump& dump,
            const MatchedNodes& matched) {
    const stackfile::DataPlaces running_places(dump.volumes, planned.shared), planned_places(stack);
    std::map<std::string, const model::Service*> in_plan;
    for (const model::Service& service : stack.services)
      in_plan[stackfile::deployed_name(stack.name, service.name)] = &service;
    std::map<std::string_view, std::string> service_with_id, node_with_id;
    for (const live::DumpedService& service : dump.services) {
      const auto own = in_plan.find(service.name);
      const bool is_cleared = own != in_plan.end() && stackfile::stated_reach(*own->second) &&
                              !planned_places.of(*own->second).may_stay_behind();
      if (is_cleared || !running_places.of(service).may_stay_behind()) continue;
      service_with_id[service.id] = service.name;
      add(service.name, service);
      if (dump.tasks.empty()) add_to_fitting_nodes(service.name, service, dump, matched);
    }
    if (dump.services.empty() || !dump.not_shown.empty())
      for (const auto& [name, service] : in_plan)
        if (planned_places.of(*service).may_stay_behind()) {
          add(name, *service);
          add_to_fitting_nodes(name, *service, dump, matched);
        }
    for (const RunningNode& node : matched.running) node_with_id[dump.nodes[node.number].id] = node.name;
    for (const live::DumpedTask& task : dump.tasks)
      if (service_with_id.contains(task.service) && node_with_id.contains(task.node))
        on_node_[node_with_id.at(task.node)].insert(service_with_id.at(task.service));
  }

  bool has(const std::string& service) const { return services_.contains(service); }

  /// Returns the services that have, or had, a task on the node.
  Names on(const std::string& node) const { return found_in(on_node_, node); }

  /// Returns the services with a constraint on this value of the key.
  Names asking_for(const std::string& key, const std::optional<std::string>& value) const {
    return value ? found_in(asking_, text::lower_case(key + "=" + *value)) : Names();
  }

 private:
  static Names found_in(const std::map<std::string, Names>& table, const std::string& key) {
    const auto found = table.find(key);
    return found == table.end() ? Names() : found->second;
  }

  void add(const std::string& name, const model::Service& service) {
    services_.insert(name);
    for (const model::Text& text : service.constraints)
      if (const std::optional<docker::Constraint> constraint = docker::parse_constraint(*text))
        asking_[text::lower_case(constraint->key + "=" + constraint->value)].insert(name);
  }

  /// The dump does not show where the service runs.
  void add_to_fitting_nodes(const std::string& name, const model::Service& service, const live::Dump& dump,
                            const MatchedNodes& matched) {
    const docker::Placement placement = docker::read_placement(service.constraints);
    for (const RunningNode& node : matched.running)
      if (docker::may_run(live::attributes_of(dump.nodes[node.number]), placement.constraints))
        on_node_[node.name].insert(name);
  }

  Names services_;
  std::map<std::string, Names> on_node_, asking_;
};

/// Returns the services whose constraints turn on the value that changes.
Names turning_on(const LocalData& data, const std::string& key, const Difference& difference) {
  Names names = data.asking_for(key, difference.planned);
  names.merge(data.asking_for(key, difference.live));
  return names;
}

/// Returns the services that the fix of a node could take away from their data.
Names endangered_by(const LocalData& data, const Difference& difference) {
  const bool changes_place =
      difference.kind == Kind::label && text::is_listed(difference.what, " role group region zone rack ");
  const Names on_node = data.on(difference.node);
  if (difference.kind == Kind::unknown || difference.planned == "drain") return on_node;
  if (difference.kind == Kind::availability) return {};
  Names names =
      turning_on(data, difference.kind == Kind::role ? "node.role" : "node.labels." + difference.what, difference);
  // A role or a place is not a pin, so only a task on this node is concerned.
  if (difference.kind == Kind::role || changes_place)
    std::erase_if(names, [&](const std::string& name) { return !on_node.contains(name); });
  return names;
}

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
                               "it has local data, and an update may start it without that data. Run deploy.sh "
                               "of the plan, which checks this first. Without that check: " +
                               mend_text(difference)};
    } else if (const Names names = endangered_by(data, difference); !names.empty()) {
      difference.mend = {.words = fmt::format("{} {} local data, and may start without it after this change. Move "
                                              "the data first, or correct the spec. Then run: {}",
                                              text::enumerate({names.begin(), names.end()}),
                                              names.size() == 1 ? "has" : "have", mend_text(difference))};
    }
  }
}

}  // namespace planner::drift
