#include "planner/input/live/import_spec.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>

#include "planner/base/docker/cidr.hpp"
#include "planner/base/docker/swarm_defaults.hpp"
#include "planner/base/model/place_labels.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/base/toml_text/print_toml.hpp"
#include "planner/input/live/spec_nodes.hpp"
#include "planner/input/live/spec_places.hpp"
#include "planner/input/live/spec_services.hpp"

namespace planner::live {
namespace {

using toml_text::toml_comment;

constexpr std::size_t kMostNotes = 20;

Toml places_comment(const model::Cluster& running) {
  if (running.live->placed_by.empty())
    return "# No label says where nodes are, so all are in one zone: move them, or import again with --by.\n";
  std::vector<std::string> sources;
  for (const auto& [level, label] : running.live->placed_by)
    sources.push_back(fmt::format("{} from {}", level, label == model::kFromPlaceTable ? "your table" : label));
  std::string places = fmt::format("Places: {}.", fmt::join(sources, ", "));
  if (running.live->placed_by.front().first != "region" && running.live->placed_by.front().first != "group")
    places += " No label names a region: all zones are in one, main.";
  Toml comment = toml_comment(places);
  if (!running.live->unplaced.empty())
    comment += toml_comment(fmt::format("{} without such a label {} in unplaced: move {} to where {}.",
                                        text::counted(static_cast<int>(running.live->unplaced.size()), "node"),
                                        running.live->unplaced.size() == 1 ? "is" : "are",
                                        running.live->unplaced.size() == 1 ? "it" : "them",
                                        running.live->unplaced.size() == 1 ? "it is" : "they are"));
  return comment;
}

/// The pools that `docker swarm init` got, unless a node's address lies in one: a spec refuses these.
Toml network_of(const Dump& dump, const model::Cluster& running) {
  Toml text;
  const bool free = std::ranges::all_of(dump.address_pools, [&](const std::string& pool) {
    const std::optional<docker::Subnet> range = docker::parse_cidr(pool);
    return range && std::ranges::none_of(running.topology.nodes, [&](const model::Node& node) {
             const std::optional<docker::Subnet> address = docker::parse_ipv4(node.address);
             return address && docker::inside(*range, *address);
           });
  });
  if (free && !dump.address_pools.empty()) text += Toml("address_pool = [{}]\n", Toml::join(dump.address_pools, ", "));
  if (running.network.mask && *running.network.mask != 24) text += Toml("mask = {}\n", *running.network.mask);
  if (dump.data_path_port && *dump.data_path_port != docker::kDefaultDataPathPort)
    text += Toml("data_path_port = {}\n", *dump.data_path_port);
  return text.empty() ? text : "\n[network]\n" + text;
}

Toml left_out_comment(const std::vector<std::string>& notes) {
  if (notes.empty()) return {};
  Toml comment = "\n# Not in this spec:\n";
  for (std::size_t i = 0; i < std::min(notes.size(), kMostNotes); ++i) comment += toml_comment("- " + notes[i]);
  if (notes.size() > kMostNotes) comment += Toml("# - and {} more\n", notes.size() - kMostNotes);
  return comment;
}

}  // namespace

Toml import_spec(const Dump& dump, const model::Cluster& running) {
  std::set<std::string, std::less<>> place_keys;
  for (const auto& [level, label] : running.live->placed_by) place_keys.insert(label);
  const NodeWriter nodes(running.topology, std::move(place_keys));
  const SpecServices services = spec_services(dump, running);
  Toml text = toml_comment("A running Swarm as a spec: swarmplan import " + dump.file);
  text += places_comment(running);
  text += "# Add what it must survive: [goals] survive = { zone = 1 }\n\n[cluster]\n";
  text += Toml("name = {}\n", services.stack.empty() ? running.name : services.stack);
  if (!nodes.engine().empty()) text += Toml("engine = {}  # the lowest here\n", nodes.engine());
  if (running.autolock) text += "autolock = true\n";
  text += "place_labels = false  # nodes keep the labels that they have; without this line swarmplan sets its own\n";
  if (const Toml defaults = nodes.defaults(); !defaults.empty()) text += "\n" + defaults;
  text += network_of(dump, running);
  for (const SpecPlace& place : spec_places(running.topology)) text += nodes.places(place);
  if (!services.text.empty())
    text +=
        "\n# Services: their number and placement. Commands, variables, volumes and networks are not here, so do not "
        "deploy\n# a stack from this spec before you add them." +
        services.text;
  std::vector<std::string> left_out = nodes.left_out();
  std::ranges::copy(services.left_out, std::back_inserter(left_out));
  return text + left_out_comment(left_out);
}

}  // namespace planner::live
