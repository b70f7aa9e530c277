#include "planner/operations/deploy/request.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <nlohmann/json.hpp>

#include "planner/base/docker/image_name.hpp"
#include "planner/base/model/node_labels.hpp"
#include "planner/base/model/service_origin.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/base64.hpp"
#include "planner/base/text/nearest.hpp"
#include "planner/rules/services/faces_internet.hpp"

namespace planner::deploy {
namespace {

/// With an empty login, the engine would replace the one that it has stored.
bool has_credentials(const std::string& login) {
  const Spec fields = parse_spec(text::from_base64url(login));
  return std::ranges::any_of(std::array{"username", "password", "identitytoken", "registrytoken"},
                             [&](const char* key) { return !text_at(fields, key).empty(); });
}

/// A stack that cannot be read may have any service.
bool may_have_service(const RequestedStack& stack, const std::string& name) {
  if (!name.starts_with(stack.name + "_")) return false;
  const std::string key = name.substr(stack.name.size() + 1);
  return !stack.written || std::ranges::count(stack.written->services, key, &model::Service::name) > 0;
}

/// A service or a network may be named without its stack.
bool is_known_name(const std::string& kind, const std::string& name, const Request& request, const Swarm& swarm) {
  const auto is_meant = [&](const auto& each) { return each.name == name || each.name.ends_with("_" + name); };
  if (kind == "new") return std::ranges::count(request.stacks, name, &RequestedStack::name) > 0;
  if (kind == "network" ? std::ranges::any_of(swarm.networks, is_meant) : std::ranges::any_of(swarm.services, is_meant))
    return true;
  return std::ranges::any_of(request.stacks, [&](const RequestedStack& stack) {
    if (kind == "network") return !stack.is_recorded || std::ranges::any_of(stack.objects, is_meant);
    return may_have_service(stack, name) || may_have_service(stack, stack.name + "_" + name);
  });
}

std::map<std::string, std::string> pins_of(const model::Topology& topology) {
  std::map<std::string, std::vector<std::string>> holders;
  for (const model::Node& node : topology.nodes)
    for (const auto& [key, value] : topology.pools[node.pool].labels)
      holders[key + "=" + text::lower_case(value)].push_back(node.id);
  std::map<std::string, std::string> pins;
  for (const auto& [label, nodes] : holders)
    if (nodes.size() == 1) pins[label] = nodes.front();
  return pins;
}

}  // namespace

void add_recorded(RequestedStack& stack, const std::vector<Recorded>& requests) {
  std::multimap<std::string, std::pair<Spec, const Recorded*>> by_name;  // The client's order is random.
  for (const Recorded& request : requests) {
    Spec json = parse_spec(request.body);
    const std::string name = text_at(json, "Name");
    by_name.emplace(name, std::pair(std::move(json), &request));
  }
  stack.is_recorded = true;
  for (auto& [name, entry] : by_name) {
    auto& [json, request] = entry;
    if (request->kind != "service") {
      if (const auto content = stack.contents.find({request->kind, name}); content != stack.contents.end())
        json["Data"] = text::to_base64(content->second);
      stack.objects.push_back({request->kind, name, share(std::move(json))});
      continue;
    }
    stack.services.push_back(service_spec_of(std::move(json), {}));
  }
}

void add_login(Request& request, const std::string& image, const std::string& login) {
  if (has_credentials(login)) request.logins[docker::name_of_image(image).registry] = login;
}

std::string Request::login_for(const RequestedService& service) const {
  const auto found = logins.find(docker::name_of_image(*service.image).registry);
  return found == logins.end() ? "" : found->second;
}

bool Request::has(const RequestedService& service) const {
  return names.empty() || names.contains(service.stack) || names.contains(service.name);
}

bool Request::has_part_of(const RequestedStack& stack) const {
  return has_whole(stack) ||
         std::ranges::any_of(names, [&](const std::string& name) { return may_have_service(stack, name); });
}

bool Request::needs(const RequestedStack& stack) const {
  return has_part_of(stack) || std::ranges::any_of(stacks, [&](const RequestedStack& later) {
           return std::ranges::count(later.after, stack.name) > 0 && has_part_of(later);
         });
}

std::string service_meant(const Request& request, const std::string& name) {
  std::vector<std::string> names;
  for (const RequestedStack& stack : request.stacks)
    if (stack.written)
      for (const model::Service& service : stack.written->services) {
        names.push_back(stack.name + "_" + service.name);
        if (service.name == name) return names.back();
      }
  return std::string(text::nearest(name, std::vector<std::string_view>(names.begin(), names.end())));
}

SpecFacts facts_of_spec(const std::string& file, const model::Cluster& cluster, const stackfile::Stack& stack) {
  const model::Topology& topology = cluster.topology;
  SpecFacts spec{file, cluster.swarm_id};
  const std::vector<std::string> levels = model::level_labels(topology);
  for (const model::PoolIndex pool : topology.pools.indices())
    for (const auto& [key, value] : model::labels_of_pool(topology, pool, levels)) spec.labels.insert(key);
  for (const model::DataQuorum& quorum : cluster.quorums)
    for (const std::string& name : quorum.services)
      if (!quorum.suspected) spec.members.insert(model::name_in_swarm(cluster, name));
  spec.has_one_zone = std::ranges::count(topology.places, model::Level::zone, &model::Place::level) == 1;
  spec.has_one_region = std::ranges::count(topology.places, model::Level::region, &model::Place::level) == 1;
  spec.mtu = stack.mtu;
  spec.pins = pins_of(topology);
  spec.faces_internet = rules::faces_internet(topology);
  return spec;
}

std::vector<std::string> unknown_allowances(const Request& request, const Swarm& swarm) {
  std::vector<std::string> unknown;
  for (const std::string& value : request.allowed)
    if (const std::size_t colon = value.find(':');
        colon != std::string::npos && !is_known_name(value.substr(0, colon), value.substr(colon + 1), request, swarm))
      unknown.push_back(value);
  return unknown;
}

std::vector<std::string> unknown_names(const Request& request) {
  std::vector<std::string> unknown;
  for (const std::string& name : request.names) {
    const auto has_name = [&](const RequestedStack& stack) {
      return stack.name == name || may_have_service(stack, name);
    };
    if (std::ranges::none_of(request.stacks, has_name)) unknown.push_back(name);
  }
  return unknown;
}

}  // namespace planner::deploy
