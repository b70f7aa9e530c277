// Drafts the edits of the layout: keys of the spec, or commands for a Swarm that has no spec.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/base/docker/constraint.hpp"
#include "planner/base/docker/heartbeat.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/base/toml_text/print_toml.hpp"
#include "planner/edits/file_edits/draft_steps.hpp"
#include "planner/input/live/spec_nodes.hpp"
#include "planner/input/stackfile/mere_pin.hpp"

namespace planner::file_edits {
namespace {

using toml_text::TomlLanguage;
using SpecEdit = toml_text::KeyChange::Kind;

std::string machine_table(const model::Topology& topology, const advice::NewNode& node) {
  const model::Pool& pool = node.pool;
  std::string table = fmt::format(R"({{ hostname = "{}", role = "{}")", node.name, model::name_of(pool.role));
  if (!pool.instance_type.empty()) table += ", instance_type = " + TomlLanguage::quote(pool.instance_type);
  if (pool.cpus) table += fmt::format(", cpus = {}", *pool.cpus);
  if (pool.memory) table += fmt::format(", memory = \"{}\"", live::size_text(*pool.memory));
  if (!pool.arch.empty()) table += ", arch = " + TomlLanguage::quote(pool.arch);
  if (pool.os != "linux") table += ", os = " + TomlLanguage::quote(pool.os);
  live::Entries generic;
  for (const auto& [kind, amount] : pool.generic) generic.emplace_back(kind, toml_text::Toml("{}", amount));
  if (!generic.empty()) table += ", generic = " + live::inline_table(generic).text();
  if (!pool.labels.empty()) table += ", labels = " + live::inline_labels(pool.labels).text();
  std::vector<std::string> domains;
  for (const model::DomainIndex index : node.domains)
    if (const model::FailureDomain& domain = topology.domains[index];
        !model::lies_in(topology, pool.place, domain.whole_places))
      domains.push_back(domain.id);
  if (!domains.empty()) table += ", domains = " + toml_list(domains);
  return table + " }";
}

void add_label_commands(const model::Cluster& cluster, const advice::Edit& edit, Draft& draft) {
  for (const advice::NewNode& node : edit.nodes)
    for (const auto& [key, value] : node.pool.labels) draft.commands.push_back(label_command(key, value, node.name));
  for (const advice::NodeLabel& label : edit.labels) {
    const bool knows_node = cluster.live && (!label.for_data || cluster.live->shows_tasks);
    for (const std::string& node : label.nodes)
      draft.commands.push_back(label_command(label.key, label.value, knows_node ? node : "NODE"));
  }
}

void add_label_keys(const model::Cluster& cluster, const std::vector<advice::NodeLabel>& labels, Draft& draft) {
  if (labels.empty()) return;
  const model::Topology& topology = cluster.topology;
  std::map<std::pair<std::string, std::string>, std::vector<std::string>> labelled;
  for (const model::Node& node : topology.nodes)
    for (const auto& label : topology.pools[node.pool].labels) labelled[label].push_back(node.id);
  for (const advice::NodeLabel& label : labels) {
    draft.spec.push_back(
        {{SpecEdit::append, {"cluster", "labels", label.key + "=" + label.value}, toml_texts(label.nodes)},
         toml_texts(labelled[{label.key, label.value}])});
    if (!cluster.bases.empty()) {  // A list replaces that of a base, so it must be whole.
      std::vector<std::string> nodes = labelled[{label.key, label.value}];
      nodes.insert(nodes.end(), label.nodes.begin(), label.nodes.end());
      draft.spec.back() = {
          {SpecEdit::set_list, {"cluster", "labels", label.key + "=" + label.value}, toml_texts(nodes)}};
    }
    draft.summary[0].push_back({"added the node label ", label.key, "", "", "added the node labels "});
  }
}

/// Removes the labels of pins for which no service asks after the edit.
void remove_needless_pins(const model::Cluster& cluster, const advice::Edit& edit, Draft& draft) {
  std::set<std::size_t> replaced;
  for (const advice::RecipeUse& recipe : edit.recipes) replaced.insert(recipe.replacement.service);
  if (edit.managed) replaced.insert(edit.managed->service);
  const auto drops = [](const auto& service) { return !service.second.dropped.empty(); };
  if (replaced.empty() && std::ranges::none_of(edit.services, drops)) return;

  std::set<std::string> unasked, asked;
  for (std::size_t i = 0; i < cluster.services.size(); ++i)
    for (const model::Text& each : cluster.services[i].constraints) {
      const std::optional<docker::Constraint> constraint = docker::parse_constraint(*each);
      const auto own = edit.services.find(i);
      const bool goes =
          replaced.contains(i) ||
          (own != edit.services.end() && std::ranges::count(own->second.dropped, each.where, &model::Text::where) > 0);
      if (constraint) (goes ? unasked : asked).insert(constraint->key);
    }
  for (const std::string& key : unasked) {
    constexpr std::string_view kLabels = "node.labels.";
    const std::string label = key.starts_with(kLabels) ? key.substr(kLabels.size()) : "";
    const bool is_reused = std::ranges::count(edit.labels, label, &advice::NodeLabel::key) > 0;
    if (asked.contains(key) || is_reused || !cluster.listed_labels.contains(label + "=true") ||
        !stackfile::is_pin_label(label))
      continue;
    draft.spec.push_back({{SpecEdit::remove, {"cluster", "labels", label + "=true"}}});
    draft.summary[0].push_back({"removed the node label ", label, "", "", "removed the node labels "});
  }
}

}  // namespace

std::string label_command(const std::string& key, const std::string& value, const std::string& node) {
  return text::shell_command({"docker", "node", "update", "--label-add", key + "=" + value, node});
}

void draft_layout(const WrittenInput& input, const advice::Edit& edit, Draft& draft) {
  const model::Cluster& cluster = input.cluster;
  if (!input.has_spec()) return add_label_commands(cluster, edit, draft);

  for (const advice::NewNode& node : edit.nodes)
    draft.machines.push_back({cluster.topology.places[node.pool.place].id, machine_table(cluster.topology, node)});
  add_label_keys(cluster, edit.labels, draft);
  remove_needless_pins(cluster, edit, draft);
  if (edit.active_managers) {
    draft.spec.push_back({{SpecEdit::set, {"defaults", "managers", "availability"}, toml_texts({"active"})}});
    draft.summary[0].push_back({"let the managers run tasks", ""});
  }
  if (edit.heartbeat) {
    const std::string period = docker::heartbeat_text(*edit.heartbeat);
    draft.spec.push_back({{SpecEdit::set, {"network", "dispatcher_heartbeat"}, toml_texts({period})}});
    draft.summary[0].push_back({"set the heartbeat to ", period});
  }
  for (const auto& [quorum, members] : edit.members)
    draft.spec.push_back(
        {{SpecEdit::set_list, {"quorums", cluster.quorums[quorum].id, "members"}, toml_texts(members)}});
  for (const auto& [from, to] : edit.links)
    draft.links.push_back(toml_list(model::place_ids(cluster.topology, {from, to})));
}

}  // namespace planner::file_edits
