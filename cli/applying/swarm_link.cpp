#include "cli/applying/swarm_link.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

#include "cli/docker/engine.hpp"

namespace cli {
inline namespace applying {
namespace {

namespace model = planner::model;

/// The addresses of the spec win, because the Swarm may show that of a gateway.
void add_machines(const model::Topology& topology, std::vector<MachineAddresses>& machines) {
  for (const model::Node& node : topology.nodes) {
    const auto known = std::ranges::find(machines, node.id, &MachineAddresses::name);
    if (known == machines.end())
      machines.push_back({node.id, node.address, node.public_address});
    else if (known->address.empty())
      known->address = node.address;
  }
}

/// After a change of the leader, Swarm may for a moment list a node under the host name of another. An action would
/// then reach the wrong node.
bool has_mixed_up_names(const planner::apply::Present& before, const planner::apply::Present& now) {
  return std::ranges::any_of(now.swarm.nodes, [&](const planner::live::Node& node) {
    const planner::live::Node* same = before.find_node(node.id);
    return same != nullptr && !same->hostname.empty() && same->hostname != node.hostname &&
           before.find_node(node.hostname) != nullptr;
  });
}

}  // namespace

/// The nodes are asked for alone, because without a leader each request takes 20 seconds to fail.
bool SwarmLink::look_through(const std::string& machine) {
  const std::array<HttpRequest, 4> others{{{"/info"}, {"/services"}, {"/tasks"}, {"/networks"}}};
  const HttpRequest first{"/nodes"};
  std::vector<HttpReply> replies = around_.ask(machine, {&first, 1});
  if (replies.front().ok()) std::ranges::move(around_.ask(machine, others), std::back_inserter(replies));

  HttpReply failed{.failure = "its answer is not that of a manager of this Swarm"};
  if (const auto found = std::ranges::find_if_not(replies, &HttpReply::ok); found != replies.end()) {
    failed = *found;
  } else {
    planner::live::SwarmAnswers answers;
    auto reply = replies.begin();
    for (std::string* body : {&answers.nodes, &answers.info, &answers.services, &answers.tasks, &answers.networks})
      *body = std::move(reply++->body);
    std::optional<planner::apply::Present> read = planner::apply::read_present(answers);
    if (read && present_ && has_mixed_up_names(*present_, *read)) {
      failed.failure = "it lists a node under the host name of another";
    } else if (read && !read->swarm.swarm_id.empty() &&
               (!present_ || present_->swarm.swarm_id == read->swarm.swarm_id)) {
      present_ = std::move(read);
      manager_ = machine;
      return true;
    }
  }
  failure_ = fmt::format("no manager answers; {} says: {}", machine.empty() ? "the Docker context" : machine,
                         message_of(failed));
  if (machine.empty()) failure_of_context_ = std::move(failed);
  return false;
}

std::vector<std::string> SwarmLink::other_managers() const {
  std::vector<std::string> names{""};
  if (has_ways_ && present_) {
    for (const planner::live::Node& node : present_->swarm.nodes)
      if (node.manager) names.push_back(machine_of(node.id));
  } else if (has_ways_ && terms_.spec != nullptr) {
    const model::Topology& topology = terms_.spec->cluster.topology;
    for (const model::NodeIndex node : model::managers_of(topology)) names.push_back(topology.nodes[node].id);
  }
  std::erase(names, manager_);
  return names;
}

bool SwarmLink::look() {
  return look_through(manager_) ||
         std::ranges::any_of(other_managers(), [&](const std::string& name) { return look_through(name); });
}

void SwarmLink::refuse() const {
  around_.refuse(failure_of_context_);
  throw Error(ExitCode::machine, failure_);
}

HttpReply SwarmLink::send(const HttpRequest& request) const {
  return std::move(around_.ask(manager_, {&request, 1}).front());
}

void SwarmLink::reach_machines(const planner::apply::Evaluation* evaluation) {
  std::vector<MachineAddresses> machines;
  model::Network network;
  if (terms_.spec != nullptr) {
    network = terms_.spec->cluster.network;
    add_machines(terms_.spec->cluster.topology, machines);
  }
  if (evaluation != nullptr) {
    const model::Topology& topology = evaluation->cluster().topology;
    add_machines(topology, machines);
    for (const auto& [id, node] : evaluation->node_with_id) machines_[id] = topology.nodes[node].id;
  }
  if (network.wireguard_port)  // The operator is outside of the tunnels.
    for (MachineAddresses& machine : machines)
      if (machine.public_address.empty()) machine.public_address = machine.name;
  around_.find_ways(network, std::move(machines), present_ && manager_.empty() ? present_->swarm.manager : "");
  has_ways_ = true;
}

/// The evaluator calls a node by its ID if another one has its host name.
std::string SwarmLink::machine_of(const std::string& node_id) const {
  const planner::live::Node* node = present().find_node(node_id);
  const auto known = machines_.find(node_id);
  if (node == nullptr) return known == machines_.end() ? node_id : known->second;
  const bool is_in_spec = terms_.spec != nullptr && present().find_node(node->hostname) == node &&
                          std::ranges::count(terms_.spec->cluster.topology.nodes, node->hostname, &model::Node::id) > 0;
  return is_in_spec || known == machines_.end() ? node->hostname : known->second;
}

}  // namespace applying
}  // namespace cli
