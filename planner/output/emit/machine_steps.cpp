// Writes the steps of NEXT.md that create the machines and the Swarm.
#include <algorithm>

#include "embedded/machines.md.hpp"
#include "planner/base/docker/swarm_defaults.hpp"
#include "planner/base/model/placeholder_hosts.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/output/emit/next_steps.hpp"
#include "planner/output/machines/machine_files.hpp"
#include "planner/output/runbook/runbook_steps.hpp"
#include "planner/output/scripts/script_files.hpp"

namespace planner::emit {
namespace {

namespace machines_md = embedded::machines_md;

bool has_existing_machines(const model::Topology& topology) {
  return !topology.nodes.empty() &&
         std::ranges::none_of(topology.nodes, [](const model::Node& node) { return node.address.empty(); });
}

void add_placeholder_hosts(Guide& guide, const model::Topology& topology) {
  std::vector<std::string> names;
  for (const model::Node& node : topology.nodes)
    if (model::is_placeholder_host(node.id)) names.push_back(node.id);
  if (!names.empty()) guide.add(machines_md::placeholder_hosts, "hosts"_is(text::enumerate(names)));
}

void add_generic_resources(Guide& guide, const model::Topology& topology) {
  const auto setting = [](const std::string& resources) {
    return "setting"_is(markdown_code("\"node-generic-resources\": " + resources));
  };
  Markdown lines;
  for (const auto& [resources, names] : machines::machines_by_resources(topology))
    lines += fill_in(machines_md::resources_of_machines,
                     "machines"_is(text::join({names.begin(), names.end()}, " and ")), setting(resources));
  for (const machines::ScalingPool& each : machines::scaling_pools(topology))
    if (const std::string resources = machines::offered_resources(*each.pool); !resources.empty())
      lines += fill_in(machines_md::resources_of_pool, "pool"_is(each.id), setting(resources));
  if (!lines.empty()) guide.text += fill_in(machines_md::resources) + lines;
}

/// The range of the overlay networks needs a word only if it is neither Swarm's default nor the user's choice.
void add_address_pool(Guide& guide, const model::Network& network) {
  if (network.address_pool_written || network.address_pool_is_swarms_default) return;
  if (network.address_pools.empty())
    guide.add(machines_md::no_address_pool);
  else
    guide.add(machines_md::chosen_address_pool, "pool"_is(network.address_pools.front()));
}

void add_hosts_file(Guide& guide, const model::Network& network) {
  const Markdown overlap = fill_in(machines_md::overlap, "pools"_is(Markdown::join(network.address_pools, ", ")));
  guide.add(machines_md::hosts_file, "overlap"_is(network.address_pool_written ? overlap : Markdown()));
}

}  // namespace

void add_machines_step(Guide& guide, const rules::Facts& facts) {
  const model::Cluster& cluster = facts.cluster;
  guide.add_step(has_existing_machines(cluster.topology) ? machines_md::check : machines_md::create);
  add_placeholder_hosts(guide, cluster.topology);
  const Markdown login = cluster.network.ssh_keys.empty()
                             ? machines_md::login_without_keys
                             : fill_in(machines_md::login, "user"_is(markdown_code(cluster.network.ssh_user)));
  guide.add(machines_md::requirements, "list"_is(command_on_spec(facts, "machines")), "login"_is(login),
            "ports"_is(cluster.control == model::Control::centralized ? machines_md::swarm_ports : Markdown()));
  if (!machines::pools_with_other_release(cluster.topology).empty()) guide.add(machines_md::other_release);
  add_generic_resources(guide, cluster.topology);
  guide.add(machines_md::ssh_options);
}

void add_swarm_steps(Guide& guide, const model::Cluster& cluster) {
  guide.add_step(machines_md::create_swarm);
  if (scripts::no_tunnels(cluster).empty()) guide.add(machines_md::tunnels);
  add_address_pool(guide, cluster.network);
  if (const std::optional<int> mtu = stackfile::underlay_mtu(cluster); mtu && *mtu < docker::kDefaultMtu)
    guide.add(machines_md::ingress_mtu, "mtu"_is(*mtu), "default_mtu"_is(docker::kDefaultMtu));
  const Shell hosts_option = runbook::hosts_option(cluster.topology);
  if (!hosts_option.empty()) add_hosts_file(guide, cluster.network);
  guide.add(machines_md::bootstrap, "hosts_option"_is(hosts_option));
  guide.add_step(machines_md::connect);
}

}  // namespace planner::emit
