#include "planner/operations/steps/beside_spec.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "planner/analysis/drift/match_nodes.hpp"
#include "planner/base/model/service_origin.hpp"

namespace planner::pipeline {
namespace {

void adopt_labels(const model::Cluster& planned, live::Swarm& dump) {
  std::map<std::string, const model::Service*> declared;
  for (const model::Service& service : planned.services)
    declared.emplace(model::name_in_swarm(planned, service.name), &service);
  for (live::RunningService& running : dump.services) {
    const auto found = declared.find(running.name);
    if (found == declared.end()) continue;
    for (const std::string_view key : {model::kDataLabel, model::kOptionalLabel}) {
      const std::string value(found->second->label(key));
      if (value.empty()) continue;
      std::erase_if(running.labels, [&](const model::Pair& label) { return label.name == key; });
      running.labels.push_back({std::string(key), value});
    }
  }
}

/// Maps the nodes of the spec to those that run under their names.
std::map<model::NodeIndex, model::NodeIndex> running_nodes(const model::Topology& planned, const live::Swarm& dump,
                                                           const model::Topology& running) {
  std::map<std::string, model::NodeIndex> by_name;
  for (const model::NodeIndex node : running.nodes.indices()) by_name.emplace(running.nodes[node].id, node);
  std::map<model::NodeIndex, model::NodeIndex> nodes;
  for (const drift::RunningNode& match : drift::match_nodes(planned, dump).running)
    if (const auto found = by_name.find(match.name); match.node && found != by_name.end())
      nodes.emplace(*match.node, found->second);
  return nodes;
}

/// A member on a node that the Swarm lacks is left out. One outside the Swarm counts as up.
void adopt_members(const model::Topology& planned, const std::map<model::NodeIndex, model::NodeIndex>& nodes,
                   const model::Topology& running, model::DataQuorum& quorum) {
  for (const model::OutsideMember& member : std::exchange(quorum.members, {})) {
    if (!member.node || !planned.pools[planned.nodes[*member.node].pool].in_swarm) {
      const model::PlaceIndex own =
          member.node ? model::place_of(planned, *member.node) : member.place.value_or(model::PlaceIndex());
      const auto same = std::ranges::find(running.places, planned.places[own].id, &model::Place::id);
      if (same == running.places.end())
        ++quorum.unseen;
      else
        quorum.members.push_back({model::PlaceIndex(static_cast<std::size_t>(same - running.places.begin())), {}});
    } else if (const auto found = nodes.find(*member.node); found != nodes.end()) {
      quorum.members.push_back({std::nullopt, found->second});
    }
  }
}

/// Members that do not run still count towards the majority.
int needed_as_planned(const model::Cluster& planned, const model::DataQuorum& quorum) {
  int members = quorum.unseen + static_cast<int>(quorum.members.size());
  for (const model::Service& service : planned.services)
    if (!service.is_global() && std::ranges::count(quorum.services, service.name) > 0) members += service.count();
  return quorum.needed_of(members);
}

void adopt_quorums(const model::Cluster& planned, const live::Swarm& dump, model::Cluster& running) {
  const auto is_absent = [&](const std::string& name) {
    return std::ranges::count(running.services, name, &model::Service::name) == 0;
  };
  for (model::DataQuorum quorum : planned.quorums) {
    if (quorum.assumed) continue;
    quorum.at_least = needed_as_planned(planned, quorum);
    for (std::string& service : quorum.services) service = model::name_in_swarm(planned, service);
    std::erase_if(quorum.services, is_absent);
    if (!quorum.members.empty())
      adopt_members(planned.topology, running_nodes(planned.topology, dump, running.topology), running.topology,
                    quorum);
    const auto is_on_node = [](const model::OutsideMember& member) { return member.node.has_value(); };
    if (quorum.services.empty() && std::ranges::none_of(quorum.members, is_on_node)) continue;
    std::erase_if(running.quorums, [&](const model::DataQuorum& other) {
      return std::ranges::find_first_of(other.services, quorum.services) != other.services.end();
    });
    running.quorums.push_back(std::move(quorum));
  }
}

}  // namespace

Opened open_beside_spec(live::Swarm dump, const model::Cluster& planned, model::InputFiles inputs) {
  adopt_labels(planned, dump);
  inputs.places.shared.insert(inputs.places.shared.end(), planned.shared.begin(), planned.shared.end());
  Opened opened = open_dump(std::move(dump), inputs);
  if (opened.cluster && opened.dump) adopt_quorums(planned, *opened.dump, *opened.cluster);
  return opened;
}

}  // namespace planner::pipeline
