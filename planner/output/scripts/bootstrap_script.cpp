// bootstrap.sh: makes bare machines into the Swarm of the plan, from the operator's machine.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cmath>

#include "embedded/bootstrap.sh.hpp"
#include "embedded/in_network.sh.hpp"
#include "embedded/join.sh.hpp"
#include "embedded/new_nodes.sh.hpp"
#include "embedded/swarm_id.sh.hpp"
#include "embedded/swarm_nodes.sh.hpp"
#include "planner/base/docker/address.hpp"
#include "planner/base/docker/address_pools.hpp"
#include "planner/base/docker/swarm_defaults.hpp"
#include "planner/input/stackfile/stack.hpp"
#include "planner/output/languages/languages.hpp"
#include "planner/output/scripts/label_groups.hpp"
#include "planner/output/scripts/machine_lines.hpp"
#include "planner/output/scripts/script_files.hpp"
#include "planner/rules/run_rules.hpp"
#include "planner/rules/services/plain_networks.hpp"

namespace planner::scripts {
namespace {

/// Appends the machines, grouped by role and availability: "  machines_are worker active a=10.0.0.1 b= …".
void append_machines(Shell& script, const model::Topology& topology, model::Role role) {
  std::vector<std::pair<model::Availability, std::vector<std::string>>> runs;
  for (const model::Pool& pool : topology.pools) {
    if (!pool.in_swarm || pool.role != role || pool.node_count == 0) continue;
    if (runs.empty() || runs.back().first != pool.availability) runs.push_back({pool.availability, {}});
    for (const model::NodeIndex node : model::nodes_of(pool))
      runs.back().second.push_back(topology.nodes[node].id + "=" + topology.nodes[node].address);
  }
  const std::string_view joins_as = role == model::Role::manager ? "manager" : "worker";
  for (const auto& [availability, machines] : runs)
    append_machine_lines(script, Shell("machines_are {} {}", joins_as, model::name_of(availability)), machines);
}

/// Docker ignores the mask without a pool, so if either is set, both are passed.
std::vector<std::string> init_options(const model::Cluster& cluster) {
  const model::Network& network = cluster.network;
  std::vector<std::string> options;
  if (!network.address_pool_is_swarms_default || network.mask) {
    for (const std::string& pool : network.address_pools) {
      options.emplace_back("--default-addr-pool");
      options.push_back(pool);
    }
    if (network.mask) {
      options.emplace_back("--default-addr-pool-mask-length");
      options.push_back(std::to_string(*network.mask));
    }
  }
  if (network.data_path_port) {
    options.emplace_back("--data-path-port");
    options.push_back(std::to_string(*network.data_path_port));
  }
  if (network.dispatcher_heartbeat) {
    options.emplace_back("--dispatcher-heartbeat");
    options.push_back(std::to_string(std::llround(network.dispatcher_heartbeat->seconds * 1000)) + "ms");
  }
  if (cluster.autolock) options.emplace_back("--autolock");
  return options;
}

/// The format of `docker info`: "[10.0.0.0/8] /24 4789".
std::string described(const model::Network& network) {
  std::string text = "[";
  for (const std::string& pool : network.address_pools) text += (text.size() > 1 ? " " : "") + pool;
  return text + "] /" + std::to_string(network.mask.value_or(docker::kDefaultNetworkMask)) + " " +
         std::to_string(network.data_path_port.value_or(docker::kDefaultDataPathPort));
}

/// Returns the pools that the script may take in place of the plan's. It checks them against the machines itself.
std::vector<std::string_view> spare_pools(const model::Cluster& cluster) {
  if (cluster.network.address_pool_written) return {};
  std::vector<std::optional<docker::Subnet>> taken;
  for (const model::Place& place : cluster.topology.places) taken.push_back(docker::parse_cidr(place.subnet));
  if (cluster.database) taken.push_back(docker::parse_ipv4(cluster.database->host));
  std::vector<std::string_view> pools;
  for (const std::string_view name : docker::kAddressPools) {
    const docker::Subnet pool = docker::parse_cidr(name).value_or(docker::Subnet());
    const auto touches = [&](const std::optional<docker::Subnet>& each) {
      return each && docker::overlap(pool, *each);
    };
    if (pool.bits <= cluster.network.mask.value_or(docker::kDefaultNetworkMask) && std::ranges::none_of(taken, touches))
      pools.push_back(name);
  }
  return pools;
}

void append_plan(Shell& script, const model::Cluster& cluster) {
  append_label_plan(script, cluster);
  script += "\n# The machines, in the order in which they join.\nmachines_of_plan() {\n";
  for (const model::Role role :
       {model::Role::manager, model::Role::loadbalancer, model::Role::worker, model::Role::service})
    append_machines(script, cluster.topology, role);
  script += "}\n\n# Given at init, never changed later.\n";
  script += Shell("address_pools=({})\n", Shell::join(cluster.network.address_pools, " "));
  script += Shell("spare_pools=({})\n", Shell::join(spare_pools(cluster), " "));
  script += Shell("init_options=({})\n", Shell::join(init_options(cluster), " "));
  script += "network=" + Shell::of(described(cluster.network)) + "\n";
  const std::optional<int> mtu = stackfile::underlay_mtu(cluster);
  script += Shell("ingress_mtu={}\n", mtu && *mtu < docker::kDefaultMtu ? Shell("{}", *mtu) : "");
}

/// Only the script knows the addresses of --hosts, so all of them count as public here.
bool needs_private_addresses(const rules::Facts& facts) {
  return !rules::is_allowed_anywhere(facts, rules::RuleId::overlay_unencrypted) && rules::has_plain_traffic(facts);
}

bool has_manager(const model::Topology& topology) {
  return std::any_of(topology.pools.begin(), topology.pools.end(), [](const model::Pool& pool) {
    return pool.in_swarm && pool.role == model::Role::manager && pool.node_count > 0;
  });
}

Shell refusing(Shell script, std::string_view reason) {
  script += "# Generated by swarmplan.\nprintf 'bootstrap.sh: %s\\n' ";
  script += Shell::of(reason);
  script += " >&2\nexit 2\n";
  return script;
}

}  // namespace

Shell emit_bootstrap_script(const report::Report& report) {
  const model::Cluster& cluster = report.facts.cluster;
  Shell script = "#!/usr/bin/env bash\n# Makes the Swarm " + shell_comment(cluster.name) + ".\n";
  if (!has_manager(cluster.topology))
    return refusing(script, "the plan has no manager, and a Swarm needs one: add a manager to at least one zone");
  if (cluster.network.address_pools.empty())
    return refusing(script,
                    "nodes have addresses in 10.0.0.0/8 and in every other private range, so no address pool for the "
                    "Swarm's own networks is free: set address_pool under [network] to a range that no machine uses");
  script += embedded::bootstrap_sh::head;
  script += ssh_settings(cluster);
  append_plan(script, cluster);
  script += Shell("plain_overlay={}\n", needs_private_addresses(report.facts) ? "yes" : Shell());
  return std::move(script) + kEndOfPlan + embedded::bootstrap_sh::usage + remote_functions("bootstrap.sh") +
         embedded::join_sh::functions + embedded::bootstrap_sh::docker + embedded::swarm_id_sh::functions +
         embedded::swarm_nodes_sh::functions + embedded::in_network_sh::functions + embedded::new_nodes_sh::functions +
         embedded::bootstrap_sh::main;
}

}  // namespace planner::scripts
