// A label pins its services if one of them keeps data on its node or is a member of a cluster, or if the key of the
// label stands for the name of a node. It is then taken to be on one node for each replica. Any other label only sets
// some nodes apart, and the verdict asks for the fewest of them with which its services survive.
//
// Example: db has a local volume and asks for db=true, which one node has. web has 16 replicas and asks for app=true,
// which at least two nodes must have.
#include "planner/commands/pipeline/asked_labels.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/analysis/application/crowding.hpp"
#include "planner/base/docker/node_match.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/kept_data.hpp"
#include "planner/input/systems/known_systems.hpp"

namespace planner::pipeline {
namespace {

constexpr int kFewestToSurvive = 2;

bool is_name_of_node(const docker::Constraint& constraint) {
  const std::string key = text::lower_case(constraint.key);
  return constraint.equal && text::is_listed(std::string_view(key).substr(key.find_last_of("._-") + 1),
                                             " name host hostname node nodename id ip member index slot ");
}

bool belongs_on_its_node(const model::Service& service, const stackfile::DataPlaces& places) {
  const stackfile::KeptData data = places.of(service);
  const std::optional<systems::Server>& server = systems::server_of(service);
  const bool member = !service.label(model::kQuorumLabel).empty() ||
                      (server && (server->config.plain || (!server->config.sign.empty() && !server->config.by_file)));
  return data.may_stay_behind() || data.certificates || member ||
         std::ranges::any_of(docker::read_placement(service.constraints).constraints, is_name_of_node);
}

std::vector<std::string> labels_asked_by(const model::Service& service) {
  constexpr std::string_view kOfNode = "node.labels.";
  std::set<std::string> labels;
  for (const docker::Constraint& each : docker::read_placement(service.constraints).constraints) {
    const std::string key = text::lower_case(each.key);
    if (each.equal && key.find(".labels.") != std::string::npos)
      labels.insert(each.key.substr(key.starts_with(kOfNode) ? kOfNode.size() : 0) + "=" +
                    text::lower_case(each.value));
  }
  return {labels.begin(), labels.end()};
}

int labelled_nodes_for(const model::Service& service, bool pins) {
  if (pins) return service.count();
  if (service.is_global()) return kFewestToSurvive;
  const std::int64_t per_node = application::host_port_of(service).empty() ? service.max_per_node.value_or(0) : 1;
  return std::max(kFewestToSurvive, per_node > 0 ? model::bounded((service.count() - 1) / per_node + 1) : 0);
}

}  // namespace

std::vector<model::AskedLabels> find_asked_labels(const model::Cluster& cluster) {
  const stackfile::DataPlaces places(cluster.objects.volumes, cluster.shared);
  std::map<std::vector<std::string>, std::vector<const model::Service*>> askers;
  std::set<std::vector<std::string>> pins;
  std::set<std::string_view> members;
  for (const model::DataQuorum& quorum : cluster.quorums)
    members.insert(quorum.services.begin(), quorum.services.end());
  for (const model::Service& service : cluster.services) {
    const std::vector<std::string> labels = labels_asked_by(service);
    if (labels.empty() || service.count() == 0) continue;
    askers[labels].push_back(&service);
    if (members.contains(service.name) || belongs_on_its_node(service, places)) pins.insert(labels);
  }
  std::vector<model::AskedLabels> all;
  for (const auto& [labels, services] : askers) {
    const auto pins_alone = [&](const std::string& label) { return pins.contains({label}); };
    model::AskedLabels& asked = all.emplace_back(model::AskedLabels{labels, {}});
    asked.pins = pins.contains(labels) || std::ranges::any_of(labels, pins_alone);
    for (const model::Service* service : services) {
      asked.services.push_back(service->name);
      asked.nodes = std::max(asked.nodes, labelled_nodes_for(*service, asked.pins));
    }
  }
  return all;
}

void treat_labels_as_pins(model::Cluster& cluster) {
  for (model::AskedLabels& asked : cluster.asked_labels) {
    if (cluster.has_layout())
      asked.pins = true;
    else if (!asked.pins)
      cluster.assumed.push_back(
          fmt::format("At least {} nodes have {}.", asked.nodes, text::join(asked.labels, " and ")));
  }
}

}  // namespace planner::pipeline
