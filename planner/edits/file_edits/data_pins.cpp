#include "planner/edits/file_edits/data_pins.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <map>
#include <set>

#include "planner/analysis/advice/proposals.hpp"
#include "planner/input/stackfile/placement_constraints.hpp"
#include "planner/rules/services/service_constraints.hpp"
#include "planner/rules/wording/placement_fix.hpp"

namespace planner::file_edits {
namespace {

class PinFinder {
 public:
  explicit PinFinder(const WrittenInput& input)
      : input_(input), services_(input.cluster.services), nodes_(stackfile::swarm_nodes(input.cluster.topology)) {}

  void pin(const DataSet& users, advice::Edit& edit) {
    DataSet owners;
    std::ranges::copy_if(users, std::inserter(owners, owners.end()), [&](std::size_t user) { return owns_data(user); });
    if (owners.empty() || std::ranges::any_of(users, [&](std::size_t user) { return must_stay_free(user); })) return;
    const std::vector<std::string> nodes = nodes_for(users);
    if (nodes.empty()) return;
    advice::NodeLabel label = advised_label(owners);
    if (label.key.empty()) label.key = advice::label_for_data(input_.cluster, input_.index, services_[*owners.begin()]);
    while (!keys_.insert(label.key).second) label.key.insert(label.key.find('.'), "-2");
    // Compose has all data on one machine, but the members of a cluster belong on different ones.
    if (label.nodes.empty() || std::ranges::count(nodes, label.nodes.front()) == 0)
      label.nodes = {nodes[is_member(*owners.begin()) ? members_++ % nodes.size() : 0]};
    for (const std::size_t user : users) edit.services[user].added = {fmt::format("node.labels.{} == true", label.key)};
    edit.labels.push_back(std::move(label));
  }

 private:
  bool is_member(std::size_t index) const {
    const application::Part* part = input_.part_of(services_[index]);
    return part != nullptr && part->is_member();
  }

  bool owns_data(std::size_t index) const {
    const stackfile::KeptData data = input_.index.data_places().of(services_[index]);
    const auto is_lasting = [](const stackfile::MountData& mount) { return mount.name != stackfile::kAnonymousVolume; };
    return data.reach == stackfile::DataReach::node && !data.exclusive_volume &&
           std::ranges::any_of(data.staying, is_lasting);
  }

  bool must_stay_free(std::size_t index) const {
    const model::Service& service = services_[index];
    const application::Part* part = input_.part_of(service);
    const bool one_on_each = is_member(index) || service.max_per_node.is_given() ||
                             std::ranges::any_of(service.ports, &model::PortMapping::is_host);
    return service.is_global() || service.per_zone || (service.count() > 1 && one_on_each) ||
           (part != nullptr && part->service.pinned) || (service.count() == 0 && rules::is_pinned(service));
  }

  /// Returns the nodes that suit all users, with the workers first.
  std::vector<std::string> nodes_for(const DataSet& users) const {
    const model::Topology& topology = input_.cluster.topology;
    std::map<model::PoolIndex, std::size_t> suits;
    for (const std::size_t user : users)
      for (const model::PoolIndex pool : stackfile::eligible_pools(topology, services_[user], nodes_)) ++suits[pool];
    std::vector<std::string> workers, others;
    for (const model::Node& node : topology.nodes)
      if (suits[node.pool] == users.size())
        (topology.pools[node.pool].role == model::Role::worker ? workers : others).push_back(node.id);
    workers.insert(workers.end(), others.begin(), others.end());
    return workers;
  }

  /// Returns the label that the report advises, so that both agree. Its key is empty if there is none.
  advice::NodeLabel advised_label(const DataSet& owners) const {
    for (const std::size_t owner : owners) {
      const application::Part* part = input_.part_of(services_[owner]);
      const advice::Fix* fix = part == nullptr ? nullptr : rules::fix_of(input_.facts, *part);
      if (fix != nullptr && fix->pins && fix->tested.edit.labels.size() == 1) return fix->tested.edit.labels.front();
    }
    return {"", "true", {}, true};
  }

  const WrittenInput& input_;
  const std::vector<model::Service>& services_;
  stackfile::SwarmNodes nodes_;
  std::set<std::string> keys_;
  std::size_t members_ = 0;
};

}  // namespace

std::vector<DataSet> sets_of_data(const WrittenInput& input) {
  const std::size_t count = input.cluster.services.size();
  std::vector<std::vector<std::size_t>> neighbours(count);
  for (std::size_t i = 0; i < count; ++i) {
    const advice::DataGroup& group = input.index.data_users().of(i);
    if (*group.writers.begin() != i) continue;
    for (const std::set<std::size_t>* users : {&group.writers, &group.readers, &group.torn})
      for (const std::size_t user : *users) {
        neighbours[i].push_back(user);
        neighbours[user].push_back(i);
      }
  }

  std::vector<DataSet> sets;
  std::set<std::size_t> seen;
  for (std::size_t i = 0; i < count; ++i) {
    if (!seen.insert(i).second) continue;
    std::vector<std::size_t> users{i};
    for (std::size_t next = 0; next < users.size(); ++next)
      for (const std::size_t other : neighbours[users[next]])
        if (seen.insert(other).second) users.push_back(other);
    sets.emplace_back(users.begin(), users.end());
  }
  return sets;
}

advice::Edit missing_pin(const WrittenInput& input, std::size_t service) {
  advice::Edit edit;
  for (const DataSet& users : sets_of_data(input))
    if (users.contains(service)) PinFinder(input).pin(users, edit);
  return edit;
}

advice::Edit missing_pins(const WrittenInput& input) {
  advice::Edit edit;
  PinFinder finder(input);
  for (const DataSet& users : sets_of_data(input)) finder.pin(users, edit);
  return edit;
}

}  // namespace planner::file_edits
