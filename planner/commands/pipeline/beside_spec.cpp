#include "planner/commands/pipeline/beside_spec.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "planner/base/model/service_origin.hpp"

namespace planner::pipeline {
namespace {

void adopt_labels(const model::Cluster& planned, live::Dump& dump) {
  std::map<std::string, const model::Service*> declared;
  for (const model::Service& service : planned.services)
    declared.emplace(model::name_in_swarm(planned, service.name), &service);
  for (live::DumpedService& running : dump.services) {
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

/// Returns nullopt if the running Swarm has neither the node nor the place of the member.
std::optional<model::OutsideMember> member_in(const model::Topology& running, const model::Topology& planned,
                                              const model::OutsideMember& member) {
  for (const model::NodeIndex node : running.nodes.indices())
    if (member.node && running.nodes[node].id == planned.nodes[*member.node].id)
      return model::OutsideMember{std::nullopt, node};
  const model::PlaceIndex own =
      member.node ? model::place_of(planned, *member.node) : member.place.value_or(model::PlaceIndex());
  for (const model::PlaceIndex place : running.places.indices())
    if (running.places[place].id == planned.places[own].id) return model::OutsideMember{place, std::nullopt};
  return std::nullopt;
}

void adopt_quorums(const model::Cluster& planned, model::Cluster& running) {
  const auto runs = [&](const std::string& name) {
    return std::ranges::count(running.services, name, &model::Service::name) > 0;
  };
  for (model::DataQuorum quorum : planned.quorums) {
    for (std::string& service : quorum.services) service = model::name_in_swarm(planned, service);
    if (quorum.assumed || !std::ranges::all_of(quorum.services, runs)) continue;
    for (const model::OutsideMember& member : std::exchange(quorum.members, {}))
      if (const auto same = member_in(running.topology, planned.topology, member))
        quorum.members.push_back(*same);
      else
        ++quorum.unseen;
    std::erase_if(running.quorums, [&](const model::DataQuorum& other) {
      return std::ranges::find_first_of(other.services, quorum.services) != other.services.end();
    });
    running.quorums.push_back(std::move(quorum));
  }
}

}  // namespace

Opened open_beside_spec(live::Dump dump, const model::Cluster& planned, model::InputFiles inputs) {
  adopt_labels(planned, dump);
  inputs.places.shared.insert(inputs.places.shared.end(), planned.shared.begin(), planned.shared.end());
  Opened opened = open_dump(std::move(dump), inputs);
  if (opened.cluster) adopt_quorums(planned, *opened.cluster);
  return opened;
}

}  // namespace planner::pipeline
