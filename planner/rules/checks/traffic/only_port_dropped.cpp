// Reports a service that nobody can reach, because the plan does not publish its only port.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "planner/base/catalogue/service_product.hpp"
#include "planner/input/stackfile/read_service.hpp"
#include "planner/input/systems/program_settings.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/dropped_ports.hpp"
#include "planner/rules/services/harmful_setting.hpp"
#include "planner/rules/services/service_constraints.hpp"

namespace planner::rules::only_port_dropped {
namespace {

/// What the services of one stack show of the ways in which requests from outside reach it.
struct WaysIn {
  bool has_way = false;       // a published port, a route, a tunnel, or a network that others join
  bool may_have_way = false;  // An unknown image may be a tunnel, and others may join a network with a name.
  bool has_application = false, has_unknown = false;
  std::vector<const model::Service*> on_host = {};  // These reach other services only through published ports.
};

/// A port that the written stack lacks.
struct ClosedPort {
  std::string why;  // It follows the name of the service.
  std::string file;
  text::SourceRange where;
  text::Statement fix;
  std::optional<DroppedPorts> loopback = {};
};

/// The key is the name of the service.
using ClosedPorts = std::map<std::string, ClosedPort>;

ClosedPort closed_on_hosts(const model::Cluster& cluster, const model::Text& port) {
  const std::string line = port->starts_with('"') || port->starts_with("host_ip") ? *port : "\"" + *port + "\"";
  return {"has a port only for one address of its host, which the load balancers do not reach",
          port.where.file > 0 ? cluster.compose_source.files[at(port.where.file)] : "", port.where,
          "publish the port on all addresses. The firewall of the plan admits only the load balancers there:\n" + line};
}

ClosedPorts closed_ports_of(const Facts& facts) {
  const model::Cluster& cluster = facts.cluster;
  ClosedPorts closed;
  for (const auto& [name, dropped] : dropped_ports(cluster))
    closed[name] = {"has a port only for a loopback address, which Swarm cannot publish", dropped.change->file,
                    dropped.change->where, how_to_publish(dropped), dropped};
  if (!model::has_load_balancer(cluster.topology)) return closed;  // The others have their own rules and conditions.
  for (const model::Service& service : cluster.services)
    if (!service.local_ports.empty()) closed[service.name] = closed_on_hosts(cluster, service.local_ports.front());
  for (const stackfile::UnpublishedPorts& each : facts.stack.unpublished)
    closed[each.service] = {
        "is one service in each zone, and Swarm gives a port of the routing mesh to only one service", "", each.where,
        "use replicas in place of per_zone. Or publish the port on a proxy that passes requests to " + each.service};
  return closed;
}

std::map<std::string, WaysIn> ways_into_stacks(const Facts& facts, const ClosedPorts& closed) {
  const model::Cluster& cluster = facts.cluster;
  std::set<std::string> published, with_port;
  for (const model::Service& service : facts.stack.services)
    if (!service.ports.empty()) published.insert(service.declared_name());
  for (const model::Service& service : cluster.services)
    if (closed.contains(service.name) && !service.image->empty()) with_port.insert(*service.image);
  std::map<std::string, stackfile::StackObject> networks;
  for (const yaml::YamlField& field : cluster.objects.networks) networks[field.key] = stackfile::read_object(field);
  std::map<std::string, std::set<std::string>> stacks_on;
  for (const model::Service& service : cluster.services)
    for (const model::Attachment& network : service.networks) stacks_on[*network.name].insert(service.stack);

  std::map<std::string, WaysIn> stacks;
  for (std::size_t i = 0; i < cluster.roles.size(); ++i) {
    const model::Service& service = cluster.services[i];
    const model::ServiceRole& role = cluster.roles[i];
    if (role.store || (role.optional != model::Optional::no && !catalogue::is_proxy(service))) continue;
    WaysIn& ways = stacks[service.stack];
    const std::string first = service.networks.empty() ? "default" : *service.networks.front().name;
    if (networks[first].external && networks[first].name.value_or(first) == "host") {
      ways.on_host.push_back(&service);
      continue;
    }
    const bool is_application = catalogue::is_known_application(service);
    ways.has_application |= is_application;
    const bool is_tunnel = role.published && service.ports.empty();
    ways.has_way |= is_tunnel || published.contains(service.declared_name()) || role.routed;
    const bool is_unknown = !is_application && catalogue::product_of(service) == nullptr;
    ways.has_unknown |= is_unknown;
    // An image that listens on a port is no tunnel.
    ways.may_have_way |= is_unknown && !closed.contains(service.name) && !with_port.contains(*service.image);
    if (cluster.control == model::Control::decentralized) continue;  // No network reaches beyond its host.
    for (const model::Attachment& each :
         service.networks.empty() ? decltype(service.networks){{first}} : service.networks) {
      const stackfile::StackObject& network = networks[*each.name];
      ways.has_way |= network.external || stacks_on[*each.name].size() > 1;
      ways.may_have_way |= network.name.is_given() && !network.name->starts_with(service.stack + "_");
    }
  }
  return stacks;
}

/// Returns a service on the host network that names one of the ports, or else is a proxy with its routes in a file.
const model::Service* client_on_host(const WaysIn& ways, const ClosedPort& closed) {
  if (!closed.loopback) return nullptr;
  for (const model::Service* service : ways.on_host) {
    const std::vector<std::string> words = systems::split_at(systems::settings_of(*service).text, " \n\t:/,;=\"'");
    for (const std::string& port : closed.loopback->ports)
      if (std::ranges::count(words, port.substr(0, port.find(':'))) > 0) return service;
  }
  const auto proxy = std::ranges::find_if(ways.on_host, [](auto* each) { return catalogue::is_proxy(*each); });
  return proxy == ways.on_host.end() ? nullptr : *proxy;
}

/// Load balancers show that clients are meant to come in. Without them, only a known application shows that.
std::optional<text::Finding> finding_for(const model::Cluster& cluster, const model::Service& service,
                                         const WaysIn& ways, const ClosedPort& closed) {
  const model::Service* client = client_on_host(ways, closed);
  if (client == nullptr && ways.has_way) return std::nullopt;
  const bool is_front =
      catalogue::is_known_application(service) || (catalogue::is_proxy(service) && ways.has_application);
  const bool has_balancers = model::has_load_balancer(cluster.topology);
  const bool is_certain =
      (has_balancers || (is_front && !ways.has_unknown)) && !ways.may_have_way && ways.on_host.empty();
  if (!is_certain && !closed.loopback) return std::nullopt;
  text::Finding finding{
      .severity = is_certain ? text::Severity::error : text::Severity::warning,
      .message = text::service_that(
          service.name,
          {closed.why,
           client == nullptr
               ? "no published port is left, so nobody can reach it"
               : fmt::format("{} is on the host network, and cannot reach it without that port", client->name)}),
      .file = closed.file,
      .where = closed.where,
      .place = service.name,
      .help = closed.fix,
      .has_lines = closed.fix.find('\n') != std::string::npos};
  if (is_certain && has_balancers) finding.settings = {setting_of(cluster, service, "ports")};
  if (!is_certain) finding.bearing = without_clients(*closed.loopback);
  if (client != nullptr && !client->is_global() && !is_pinned(*client))
    finding.help = finding.help.after(
        fmt::format("pin {} to a node, because it answers only on the node that runs it. Then ", client->name));
  return finding;
}

/// Maps each service that may be an entry to the services that it uses, also through others.
std::map<std::string, std::set<std::string>> uses_of_entries(const model::Cluster& cluster,
                                                             const ClosedPorts& dropped) {
  std::map<std::string, const model::ServiceRole*> roles;
  for (std::size_t i = 0; i < cluster.roles.size(); ++i) roles[cluster.services[i].name] = &cluster.roles[i];
  std::map<std::string, std::set<std::string>> entries;
  for (const auto& [name, role] : roles) {
    if (!dropped.contains(name) || role->store || role->optional != model::Optional::no) continue;
    std::set<std::string>& used = entries[name];
    for (std::vector<std::string> open = role->uses; !open.empty();) {
      const auto next = roles.find(open.back());
      open.pop_back();
      if (next != roles.end() && used.insert(next->first).second)
        open.insert(open.end(), next->second->uses.begin(), next->second->uses.end());
    }
  }
  return entries;
}

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  const model::Cluster& cluster = facts.cluster;
  const ClosedPorts dropped = closed_ports_of(facts);
  if (dropped.empty()) return {};
  std::map<std::string, WaysIn> ways = ways_into_stacks(facts, dropped);
  const std::map<std::string, std::set<std::string>> entries = uses_of_entries(cluster, dropped);
  std::vector<text::Finding> findings;
  for (const model::Service& service : cluster.services) {
    if (!entries.contains(service.name)) continue;
    const ClosedPort& ports = dropped.at(service.name);
    const bool is_called_on_host = client_on_host(ways[service.stack], ports) != nullptr;
    // A service behind a proxy or another entry of its stack needs no port of its own.
    const auto is_in_front = [&](const model::Service& other) {
      if (&other == &service || other.stack != service.stack || !dropped.contains(other.name)) return false;
      return catalogue::is_proxy(other) ||
             (!is_called_on_host && entries.contains(other.name) && entries.at(other.name).contains(service.name) &&
              !entries.at(service.name).contains(other.name));
    };
    if (!catalogue::is_proxy(service) && std::ranges::any_of(cluster.services, is_in_front)) continue;
    if (std::optional<text::Finding> finding = finding_for(cluster, service, ways[service.stack], ports))
      findings.push_back(std::move(*finding));
  }
  return findings;
}

}  // namespace planner::rules::only_port_dropped
