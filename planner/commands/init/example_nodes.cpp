#include "planner/commands/init/example_nodes.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/base/docker/node_match.hpp"
#include "planner/base/model/edit_topology.hpp"
#include "planner/base/model/placeholder_hosts.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/commands/pipeline/assumed_nodes.hpp"
#include "planner/input/layout/place_names.hpp"
#include "planner/input/layout/read_cluster.hpp"
#include "planner/input/live/spec_nodes.hpp"
#include "planner/rules/services/swarm_labels.hpp"

namespace planner::init {
namespace {

constexpr const char* kNewNetwork = R"([network]
# Overlay networks are cut from this range. It must not overlap the network of your machines, and cannot change later.
address_pool = "10.77.0.0/16"

)";

constexpr const char* kHeadOfThreeZones =
    R"(# The region fra and its zones are examples. Replace each placeholder with the host name of one of your machines,
# and add its private address, as in { hostname = "node-1", role = "manager", address = "10.0.1.11" }.
)";

constexpr const char* kHeadOfExampleNodes =
    "# These nodes are examples. Enter your own, or let `swarmplan init --live` read them from your Swarm.\n[main.a]\n";

std::string node_line(const std::string& name, const model::Pool& pool) {
  std::string line = fmt::format(R"(  {{ hostname = "{}", role = "{}")", name, model::name_of(pool.role));
  if (!pool.arch.empty()) line += ", arch = " + toml_text::TomlLanguage::quote(pool.arch);
  if (pool.os != "linux") line += ", os = " + toml_text::TomlLanguage::quote(pool.os);
  live::Entries generic;
  for (const auto& [kind, amount] : pool.generic) generic.emplace_back(kind, toml_text::Toml("{}", amount));
  if (!generic.empty()) line += ", generic = " + live::inline_table(generic).text();
  if (!pool.labels.empty()) line += ", labels = " + live::inline_labels(pool.labels).text();
  return line + " },\n";
}

/// Each pair has a host name and the properties of that node.
using ExampleNodes = std::vector<std::pair<std::string, model::Pool>>;

/// A node is a placeholder unless a constraint gives it a name that is valid in a spec. The number of managers is odd.
ExampleNodes nodes_of(const model::Cluster& cluster) {
  const model::Topology& topology = cluster.topology;
  ExampleNodes nodes;
  std::map<model::Role, std::size_t> counts;
  for (const model::Node& node : topology.nodes) {
    const model::Pool& pool = topology.pools[node.pool];
    const std::string numbered =
        model::placeholder_host(fmt::format("{}-{}", model::name_of(pool.role), ++counts[pool.role]));
    const bool is_named = std::ranges::count(cluster.named_hosts, node.id) > 0 && layout::kHostName.accepts(node.id);
    nodes.emplace_back(is_named ? node.id : numbered, pool);
  }
  if (counts[model::Role::manager] % 2 == 0)
    nodes.emplace_back(model::placeholder_host("manager"), model::Pool()).second.role = model::Role::manager;
  return nodes;
}

/// Every node needs the label of a spread. Equal nodes follow each other, so they get different values.
void add_spread_labels(const std::vector<model::Service>& services, ExampleNodes& nodes) {
  constexpr std::size_t kValues = 3;
  std::set<std::string> keys;
  for (const model::Service& service : services)
    for (const model::Text& spread : service.preferences)
      if (spread && !service.is_global() && (service.as_written || service.spread_written))
        keys.emplace(rules::node_label_key(*spread));
  keys.erase("");
  for (const std::string& key : keys)
    for (std::size_t i = 0; i < nodes.size(); ++i)
      if (model::Labels& labels = nodes[i].second.labels; docker::label_of(labels, key).empty())
        model::set_label(labels, key, fmt::format("example-{}", i % kValues + 1));
}

/// Each node offers as much as all tasks reserve, with one more task of each service for an update.
void add_generic_resources(const std::vector<model::Service>& services, ExampleNodes& nodes) {
  constexpr std::int64_t kMost = 1'000'000'000;
  std::map<std::string, std::int64_t> total;
  for (const model::Service& service : services)
    for (const auto& [kind, amount] : service.reserved().generic_amounts())
      total[kind] = std::min(kMost, total[kind] + std::min(kMost, amount) * (std::int64_t{service.count()} + 1));
  for (auto& [name, pool] : nodes) pool.generic.assign(total.begin(), total.end());
}

NodesText zone_with(const ExampleNodes& nodes) {
  std::string lines;
  bool has_place_label = false;
  for (const auto& [name, pool] : nodes) {
    lines += node_line(name, pool);
    for (const auto& [key, value] : pool.labels)
      has_place_label = has_place_label || text::is_listed(key, " group rack region role zone ");
  }
  return {has_place_label ? "place_labels = false  # the stacks use their own labels for locations or roles\n" : "",
          fmt::format("{}nodes = [\n{}]\n", kHeadOfExampleNodes, lines)};
}

}  // namespace

NodesText in_new_swarm(NodesText nodes) {
  nodes.cluster_keys += "# engine = \"28.5\"  # the lowest version of Docker Engine in the Swarm\n";
  nodes.tables.insert(0, kNewNetwork);
  return nodes;
}

NodesText nodes_of_new_swarm(const std::string& first_host) {
  model::Pool manager;
  manager.role = model::Role::manager;
  const auto zone = [&](char name, const std::string& host) {
    return fmt::format("[fra.{}]\nnodes = [\n{}]\n\n", name, node_line(host, manager));
  };
  return in_new_swarm({"", kHeadOfThreeZones +
                               zone('a', first_host.empty() ? model::placeholder_host("1") : first_host) +
                               zone('b', model::placeholder_host("2")) + zone('c', model::placeholder_host("3"))});
}

NodesText plain_nodes() { return {"", fmt::format("{}managers = 3\nworkers = 3\n", kHeadOfExampleNodes)}; }

NodesText nodes_for_services(model::Cluster cluster) {
  pipeline::assume_nodes(cluster);
  ExampleNodes nodes = nodes_of(cluster);
  add_spread_labels(cluster.services, nodes);
  add_generic_resources(cluster.services, nodes);
  NodesText text = zone_with(nodes);
  const bool is_valid =
      layout::read_cluster("[cluster]\n" + text.cluster_keys + text.tables, "example.toml").cluster.has_value();
  return is_valid ? std::move(text) : plain_nodes();
}

}  // namespace planner::init
