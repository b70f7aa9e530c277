// Writes the steps of NEXT.md that configure the load balancers.
#include <algorithm>

#include "embedded/load_balancers.md.hpp"
#include "planner/analysis/edges/balancing.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/output/emit/next_steps.hpp"
#include "planner/output/scripts/script_files.hpp"

namespace planner::emit {
namespace {

namespace load_balancers_md = embedded::load_balancers_md;

std::string port_words(const std::vector<std::string>& ports) {
  return (ports.size() == 1 ? "port " : "ports ") + text::enumerate(ports);
}

void add_proxy_protocol(Guide& guide, const model::Cluster& cluster, const std::vector<std::string>& ports) {
  guide.add(load_balancers_md::proxy_protocol, "ports"_is(port_words(ports)),
            "addresses"_is(Markdown::join(edges::haproxy_addresses(cluster), ",")));
  if (cluster.control == model::Control::centralized) guide.add(load_balancers_md::direct_clients);
  if (std::ranges::any_of(cluster.topology.places, [](const model::Place& place) { return !place.endpoint.empty(); }))
    guide.add(load_balancers_md::managed_load_balancer);
}

/// Says which address the services see for a client that comes through the generated HAProxy.
void add_client_addresses(Guide& guide, const model::Cluster& cluster) {
  std::vector<std::string> sent, hidden;
  for (const int port : edges::balanced_ports(cluster).tcp) {
    if (cluster.network.proxy_protocol.contains(port))
      sent.push_back(std::to_string(port));
    else if (port != edges::kHttpPort)
      hidden.push_back(std::to_string(port));
  }
  if (!sent.empty()) add_proxy_protocol(guide, cluster, sent);
  if (!hidden.empty())
    guide.add(load_balancers_md::hidden_clients, "ports"_is(port_words(hidden)),
              "proxy"_is(cluster.control == model::Control::centralized ? "edge" : "load balancer"));
}

bool has_load_balancer_at_edge(const model::Topology& topology) {
  return std::ranges::any_of(topology.pools, [&](const model::Pool& pool) {
    return pool.role == model::Role::loadbalancer && topology.places[pool.place].edge;
  });
}

}  // namespace

void add_load_balancer_step(Guide& guide, const model::Cluster& cluster) {
  const bool has_swarm = cluster.control == model::Control::centralized;
  const int count = model::count_roles(cluster.topology).loadbalancer;
  const std::string why_no_script = scripts::missing_haproxy_script(cluster);
  if (why_no_script.empty()) {
    guide.add_step(load_balancers_md::configure, "which"_is(has_swarm ? load_balancers_md::of_edges : Markdown()));
    add_client_addresses(guide, cluster);
  } else if (has_swarm) {
    if (has_load_balancer_at_edge(cluster.topology))
      guide.add_step(load_balancers_md::edges_by_hand, "reason"_is(why_no_script));
  } else if (count == 0) {
    guide.add_step(load_balancers_md::none);
  } else {
    guide.add_step(load_balancers_md::zones_by_hand, "count"_is(count), "reason"_is(why_no_script));
  }
}

void add_unplanned_dns_step(Guide& guide) { guide.add_step(load_balancers_md::unplanned_dns); }

}  // namespace planner::emit
