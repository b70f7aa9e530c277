#include "planner/commands/init/example_nodes.hpp"

#include <fmt/format.h>

#include <map>

#include "planner/base/text/word_list.hpp"
#include "planner/commands/pipeline/open_stacks.hpp"
#include "planner/input/layout/place_names.hpp"
#include "planner/input/layout/read_cluster.hpp"
#include "planner/input/live/spec_nodes.hpp"

namespace planner::init {
namespace {

constexpr const char* kActiveManagers = R"([defaults.managers]
availability = "active"  # the managers run tasks too

)";

constexpr const char* kNewSwarm = R"([network]
# Overlay networks are cut from this range. It must not overlap the network of your machines, and cannot change later.
address_pool = "10.77.0.0/16"

# These three zones of the region fra are examples. `managers` and `workers` count nodes, which are named
# fra-a-manager-1, fra-a-worker-1 and so on. List machines that exist by their names:
# nodes = [{ hostname = "mgr-1", role = "manager", address = "10.0.1.11" }]
[fra.a]
managers = 1
workers = 1

[fra.b]
managers = 1
workers = 1

[fra.c]
managers = 1
workers = 1
)";

constexpr const char* kHeadOfExampleNodes =
    "# These nodes are examples. Enter your own, or let `swarmplan init --live` read them from your Swarm.\n[main.a]\n";

std::string node_line(const model::Node& node, const model::Pool& pool) {
  std::string line = fmt::format(R"(  {{ hostname = "{}", role = "{}")", node.id, model::name_of(pool.role));
  if (!pool.arch.empty()) line += ", arch = " + toml_text::TomlLanguage::quote(pool.arch);
  if (pool.os != "linux") line += ", os = " + toml_text::TomlLanguage::quote(pool.os);
  live::Entries generic;
  for (const auto& [kind, amount] : pool.generic) generic.emplace_back(kind, toml_text::Toml("{}", amount));
  if (!generic.empty()) line += ", generic = " + live::inline_table(generic).text();
  if (!pool.labels.empty()) line += ", labels = " + live::inline_labels(pool.labels).text();
  return line + " },\n";
}

NodesText zone_with(const model::Topology& topology) {
  std::string lines;
  std::map<model::Role, std::size_t> counts;
  bool has_place_label = false;
  for (model::Node node : topology.nodes) {
    const model::Pool& pool = topology.pools[node.pool];
    ++counts[pool.role];
    if (!layout::kHostName.accepts(node.id))
      node.id = fmt::format("example-{}-{}", model::name_of(pool.role), counts[pool.role]);
    lines += node_line(node, pool);
    for (const auto& [key, value] : pool.labels)
      has_place_label = has_place_label || text::is_listed(key, " group rack region role zone ");
  }
  if (counts[model::Role::manager] % 2 == 0) lines += "  { hostname = \"example-manager\", role = \"manager\" },\n";
  return {has_place_label ? "place_labels = false  # the stacks use their own labels for places or roles\n" : "",
          fmt::format("{}{}nodes = [\n{}]\n", kActiveManagers, kHeadOfExampleNodes, lines)};
}

}  // namespace

NodesText nodes_of_new_swarm(bool needs_active_managers) {
  return {"# engine = \"28.5\"  # the lowest version of Docker Engine in the Swarm\n",
          fmt::format("{}{}", needs_active_managers ? kActiveManagers : "", kNewSwarm)};
}

NodesText nodes_for_stacks(const std::vector<lint::StackFiles>& stacks, const model::FileLookup& read) {
  model::InputFiles inputs{read, {}};
  for (const lint::StackFiles& stack : stacks)
    for (const std::string& file : stack.files)
      inputs.stacks.push_back({file, read(file).text.value_or(""), stack.stack});
  if (!stacks.empty())
    if (const pipeline::Opened opened = pipeline::open_stacks(std::nullopt, "", inputs); opened.cluster)
      if (NodesText nodes = zone_with(opened.cluster->topology);
          layout::read_cluster("[cluster]\n" + nodes.cluster_keys + nodes.tables, "example.toml").cluster)
        return nodes;
  return {"", fmt::format("{}{}managers = 3\nworkers = 3\n", kActiveManagers, kHeadOfExampleNodes)};
}

}  // namespace planner::init
