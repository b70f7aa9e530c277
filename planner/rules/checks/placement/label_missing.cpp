// A service asks for a label that no node has, or spreads over one that some node lacks.
#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "planner/base/text/nearest.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/base/toml_text/print_toml.hpp"
#include "planner/input/stackfile/eligible_nodes.hpp"
#include "planner/rules/assumed.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/swarm_labels.hpp"
#include "planner/rules/services/without_node.hpp"

namespace planner::rules::label_missing {
namespace {

struct Named {
  std::set<std::string> keys, values;  // values: of the constraint's key
};

Named known(const std::vector<LabelledPool>& pools, std::string_view key) {
  Named named;
  for (const LabelledPool& pool : pools)
    for (const auto& [have, value] : pool.labels) {
      named.keys.insert(have);
      if (have == key) named.values.insert(value);
    }
  return named;
}

/// swarmplan sets these labels itself, and they are invalid in a spec, so the help must not suggest them.
bool is_ours(std::string_view key) {
  constexpr std::string_view ours[] = {"group", "region", "zone", "rack", "role"};
  return std::ranges::find(ours, key) != std::end(ours);
}

std::string known_words(const std::vector<LabelledPool>& pools, std::string_view key, std::string_view value) {
  const Named named = known(pools, key);
  const bool key_known = !named.values.empty();
  const std::set<std::string>& candidates = key_known ? named.values : named.keys;
  const std::vector<std::string_view> views(candidates.begin(), candidates.end());
  const auto full_name =
      std::ranges::find_if(views, [&](std::string_view each) { return each.ends_with(fmt::format(".{}", value)); });
  const std::string_view near =
      key_known && full_name != views.end() ? *full_name : text::nearest(key_known ? value : key, views);
  if (candidates.empty()) return "remove it, for no node has any label";
  return fmt::format("write one of the {} that the nodes have: {}{}", key_known ? "values" : "labels",
                     text::enumerate({candidates.begin(), candidates.end()}),
                     near.empty() ? "" : fmt::format("; the nearest is {}", near));
}

void check_constraint(const model::Topology& topology, const model::Text& entry, const model::Service& service,
                      text::SourceRange where, const std::vector<LabelledPool>& pools, Agents& agents,
                      std::vector<text::Finding>& findings) {
  const std::optional<docker::Constraint> parsed = entry ? docker::parse_constraint(*entry) : std::nullopt;
  if (!parsed) return;
  const docker::Constraint& constraint = *parsed;
  const std::string_view key = node_label_key(constraint.key);
  if (!constraint.equal || key.empty()) return;
  const bool found = std::ranges::any_of(
      pools, [&](const LabelledPool& pool) { return docker::holds(constraint, docker::label_of(pool.labels, key)); });
  if (found) return;
  const std::string cure = topology.as_labelled
                               ? fmt::format("run docker node update --label-add {} NODE, or ",
                                             text::shell_word(fmt::format("{}={}", key, constraint.value)))
                           : is_ours(key) ? ""
                                          : toml_text::Toml("add labels = {{ {} = {} }} to a zone, pool or node, or ",
                                                            toml_text::toml_key(key), constraint.value)
                                                .text();
  std::string cause = fmt::format("services.{} asks for {} == {}, a label that no node of the Swarm has", service.name,
                                  constraint.key, constraint.value);
  findings.push_back(unless_set(
      entry.is_assumed(),
      without_node(service, agents.has(service), std::move(cause),
                   {.where = where, .place = service.name, .help = cure + known_words(pools, key, constraint.value)})));
}

std::string spread_fix(const std::vector<LabelledPool>& pools, std::string_view key) {
  const std::set<std::string> values = known(pools, key).values;
  if (values.empty()) return "give every node the label, or " + known_words(pools, key, "");
  return fmt::format(
      "give every node the label, managers and drained nodes too (values so far: {}). A spread does not prefer "
      "labelled nodes: to keep the tasks off the others, use a constraint instead",
      text::enumerate({values.begin(), values.end()}));
}

bool may_use(const model::Topology& topology, const LabelledPool& pool, const docker::Placement& placement) {
  docker::NodeAttributes node = stackfile::pool_attributes(topology, pool.pool, {});
  node.labels = pool.labels;
  return docker::may_run(node, placement.constraints);
}

/// If a constraint of the service uses the label too, more labels would change where its tasks may run. Then only the
/// nodes that it may use count, and the spread has to go.
void check_spread(const model::Topology& topology, const model::Text& entry, const model::Service& service,
                  text::SourceRange where, const std::vector<LabelledPool>& pools,
                  std::vector<text::Finding>& findings) {
  const std::string_view key = node_label_key(*entry);
  if (!entry || key.empty()) return;
  const std::vector<docker::Constraint> on_label = constraints_on_label(service, key);
  if (std::ranges::any_of(on_label, &docker::Constraint::equal)) return;  // all nodes that it may use have the label
  const bool is_constrained = !on_label.empty();
  const docker::Placement placement = docker::read_placement(service.constraints);
  int all = 0;
  int lacking = 0;
  std::vector<std::string> names;
  for (const LabelledPool& labelled : pools) {
    if (is_constrained && !may_use(topology, labelled, placement)) continue;
    const model::Pool& pool = topology.pools[labelled.pool];
    const int nodes = std::max(pool.count, 1);  // an autoscaled pool may start empty
    all += nodes;
    if (!docker::label_of(labelled.labels, key).empty()) continue;
    lacking += nodes;
    if (names.size() >= 3) continue;
    names.push_back(pool.node_count > 0
                        ? topology.nodes[pool.first_node].id
                        : fmt::format("{}:{}", topology.places[pool.place].id, model::name_of(pool.role)));
  }
  if (lacking == 0) return;
  findings.push_back(unless_set(
      entry.is_assumed(),
      {.message = {fmt::format("services.{} spreads over node.labels.{}, which {} of {} nodes {} lack ({}{})",
                               service.name, key, lacking, all, is_constrained ? "that it may use" : "of the Swarm",
                               text::enumerate(names), lacking > static_cast<int>(names.size()) ? ", …" : ""),
                   "Swarm treats the nodes without the label as one more group, and runs as many tasks there as in "
                   "each other group"},
       .where = where,
       .place = service.name,
       .help = is_constrained ? "remove the spread. A constraint of the service uses the same label, so labelling more "
                                "nodes can move its tasks"
                              : spread_fix(pools, key)}));
}

/// `on` with one role becomes a constraint on the role's label, which exists exactly if the Swarm has such a node.
void check_role(const model::Topology& topology, const model::Service& service, Agents& agents,
                std::vector<text::Finding>& findings) {
  if (service.on.size() != 1) return;
  const model::Role role = service.on.front();
  const bool found = std::ranges::any_of(topology.pools, [&](const model::Pool& pool) {
    return pool.in_swarm && pool.role == role && (pool.count > 0 || pool.scaling);
  });
  if (found) return;
  findings.push_back(without_node(
      service, agents.has(service),
      fmt::format("services.{} runs on nodes of role {}, but the Swarm has none", service.name, model::name_of(role)),
      {.where = service.where,
       .place = service.name,
       .help =
           fmt::format("set {} = 1 in a zone, or change `on`",
                       role == model::Role::loadbalancer ? "loadbalancer" : fmt::format("{}s", model::name_of(role)))}));
}

void check_written(const model::Topology& topology, const model::Service& written,
                   const std::vector<LabelledPool>& pools, Agents& agents, std::vector<text::Finding>& findings) {
  for (const model::Text& entry : written.constraints)
    check_constraint(topology, entry, written, entry.where, pools, agents, findings);
  if (written.is_global()) return;  // Swarm ignores all its preferences
  for (const model::Text& entry : written.preferences)
    check_spread(topology, entry, written, entry.where, pools, findings);
}

}  // namespace

std::vector<text::Finding> check(const FileAndLayout& in) {
  std::vector<text::Finding> findings;
  if (in.judged == nullptr) return findings;
  const std::vector<LabelledPool> pools = labelled_pools(in.layout.topology);
  Agents agents(in.stack);
  for (const model::Service& written : in.stack.services)
    check_written(in.layout.topology, written, pools, agents, findings);
  return findings;
}

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  const model::Cluster& cluster = facts.cluster;
  const auto asks = [](const model::Service& service) { return !service.placeholder; };
  if (cluster.control != model::Control::centralized || std::ranges::none_of(cluster.services, asks)) return findings;
  const std::vector<LabelledPool> pools = labelled_pools(cluster.topology);
  Agents agents(cluster);
  std::set<std::string> met;  // in their usual spelling, so that thousands of pins need no search each
  for (const LabelledPool& pool : pools)
    for (const auto& [key, value] : pool.labels) met.insert(fmt::format("node.labels.{} == {}", key, value));
  for (const model::Service& service : cluster.services) {
    if (!asks(service)) continue;
    if (facts.quorum) check_role(cluster.topology, service, agents, findings);
    for (const model::Text& entry : service.constraints)
      if (!met.contains(*entry))
        check_constraint(cluster.topology, entry, service, service.where, pools, agents, findings);
    if (!service.spread_written) continue;
    for (const model::Text& entry : service.preferences)
      check_spread(cluster.topology, entry, service, service.where, pools, findings);
  }
  return findings;
}

}  // namespace planner::rules::label_missing
