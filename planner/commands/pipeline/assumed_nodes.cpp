// On which nodes would this stack run? The model has three managers, enough workers that every task finds another node,
// and separate nodes for each host name and each set of labels that constraints ask for. asked_labels.cpp says how many
// nodes have a set of labels.
//
// Example: db asks for db=true, and web has 3 replicas. The nodes are db-node, manager-1 to 3 and worker-1 to 3.
//
// Cost: each distinct set of labels is compared with the nodes that have its rarest label. The method is our own.
#include "planner/commands/pipeline/assumed_nodes.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "planner/analysis/application/crowding.hpp"
#include "planner/base/docker/node_match.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/commands/pipeline/asked_labels.hpp"
#include "planner/input/layout/engine_groups.hpp"
#include "planner/input/stackfile/mere_pin.hpp"
#include "planner/input/systems/recognise_quorums.hpp"

namespace planner::pipeline {
namespace {

constexpr int kPlainNodes = 3;           // Each role gets at least this many nodes.
constexpr int kMostNodesAssumed = 1000;  // The limit applies to each set of constraints.
constexpr std::size_t kMostSetsNamed = 6;

/// NodeRequirements describes the node that a service's constraints with == ask for.
struct NodeRequirements {
  std::string host;
  bool manager = false, worker = false;
  std::set<std::pair<std::string, std::string>> values;  // Each pair is a label or platform key and its value.

  friend auto operator<=>(const NodeRequirements&, const NodeRequirements&) = default;
};

std::string as_name(std::string_view text) {
  std::string name;
  for (const char c : text)
    if (text::is_ascii_alnum(c) || c == '-' || c == '_' || c == '.') name += c;
  return name;
}

/// Replaces each variable in the text by its name.
std::string with_names_of_variables(const std::string& text) {
  std::string named;
  for (const docker::TemplatePart& part : docker::parse_template(text).value_or(docker::Template{{text, "", "", {}}}))
    named += part.name.empty() ? part.text : part.name;
  return named;
}

/// Rewrites a constraint on an ID or address as one on a host name, since each names one node. Also replaces variables
/// by their names.
void name_nodes(model::Text& text) {
  const std::size_t sign = text->find("==");
  if (sign == std::string::npos) return;
  const std::string key = with_names_of_variables(text->substr(0, sign));
  std::string value = with_names_of_variables(text->substr(sign + 2));
  const std::string kind = text::lower_case(as_name(key));
  const bool names_one = kind == "node.id" || kind == "node.ip";
  const bool open = !text && (kind == "node.hostname" || kind.find(".labels.") != std::string::npos);
  if (!names_one && !open) return;
  value = as_name(value);
  text = {(names_one ? "node.hostname" : as_name(key)) + " == " + value, text.where};
}

NodeRequirements node_requirements_of(const model::Service& service) {
  NodeRequirements required;
  for (const docker::Constraint& each : docker::read_placement(service.constraints).constraints) {
    const std::string key = text::lower_case(each.key);
    if (key == "node.role")
      (text::same_word(each.value, "manager") == each.equal ? required.manager : required.worker) = true;
    else if (each.equal && key == "node.hostname")
      required.host = text::lower_case(each.value);
    else if (each.equal && !(key == "node.platform.os" && text::same_word(each.value, "linux")))
      required.values.emplace(each.key, text::lower_case(each.value));
  }
  return required;
}

bool is_label(std::string_view key) { return text::lower_case(key).find(".labels.") != std::string::npos; }

std::string label_name(const std::string& key) { return key.substr(key.find('.', key.find('.') + 1) + 1); }

class NodeMaker {
 public:
  explicit NodeMaker(model::Cluster& cluster);

  model::Topology topology() const;
  std::vector<std::string> sentences() const;

 private:
  void add_labelled(const NodeRequirements& required, int count);
  void add_node(std::string name, const NodeRequirements& required);
  std::string free_name(const std::string& stem, bool numbered);

  std::vector<model::Condition>& conditions_;
  std::vector<std::pair<std::string, NodeRequirements>> nodes_;
  std::set<std::string> names_;
  /// `numbers_` maps each stem of a name to the last number that was appended to it.
  std::map<std::string, int> numbers_;
  /// `with_` maps each key and value to the indices of the nodes that have it.
  std::map<std::pair<std::string, std::string>, std::vector<std::size_t>> with_;
  /// The pointer is null if the requirements include no label.
  std::map<NodeRequirements, model::AskedLabels*> asked_;
  /// `sentences` prints these host names and these sentences about labels.
  std::vector<std::string> hosts_, labelled_;
};

NodeMaker::NodeMaker(model::Cluster& cluster) : conditions_(cluster.conditions) {
  const std::vector<model::Service>& services = cluster.services;
  std::map<NodeRequirements, int> wanted;
  std::map<std::pair<NodeRequirements, std::string>, int> on_port;  // The counted tasks need one host port.
  std::map<std::string, NodeRequirements> hosts;
  std::map<std::string_view, model::AskedLabels*> by_service;
  for (model::AskedLabels& asked : cluster.asked_labels)
    for (const std::string& service : asked.services) by_service.emplace(service, &asked);
  for (const model::Service& service : services) {
    const NodeRequirements required = node_requirements_of(service);
    model::AskedLabels* asked = by_service[service.name];
    if (asked != nullptr) asked_[required] = asked;
    const std::string port = service.is_global() ? "" : application::host_port_of(service);
    const int own = std::min(service.count(), kMostNodesAssumed);
    int tasks = port.empty() ? own : on_port[{required, port}] += own;
    if (required.values.empty() && port.empty())
      tasks = service.max_per_node.value_or(0) > 0 ? model::bounded((tasks - 1) / *service.max_per_node + 1) : 1;
    if (asked != nullptr && !asked->pins) tasks = std::max(port.empty() ? 0 : tasks, asked->nodes);
    const auto is_pin = [](const auto& value) {
      return is_label(value.first) && stackfile::is_pin_label(label_name(value.first));
    };
    if (port.empty() && service.max_per_node.value_or(0) == 0 && !service.is_global() &&
        std::ranges::any_of(required.values, is_pin))
      tasks = 1;
    if (required.host.empty()) {
      wanted[required] = std::max(wanted[required], std::min(tasks, kMostNodesAssumed));
      continue;
    }
    NodeRequirements& host = hosts[required.host];
    host.manager = host.manager || required.manager;
    host.values.insert(required.values.begin(), required.values.end());
  }
  for (const auto& [name, required] : hosts) add_node(hosts_.emplace_back(name), required);
  cluster.named_hosts = hosts_;
  std::vector<std::pair<NodeRequirements, int>> sets(wanted.begin(), wanted.end());
  std::ranges::stable_sort(sets, std::greater<>(), [](const auto& each) {
    return std::tuple(each.first.values.size(), each.first.manager || each.first.worker);
  });
  int managers = kPlainNodes, workers = kPlainNodes;
  for (const auto& [required, count] : sets) {
    if (!required.values.empty()) add_labelled(required, count);
    if (required.values.empty() && required.manager) managers = std::max(managers, count);
    if (required.values.empty() && !required.manager) workers = std::max(workers, count + 1);
  }
  for (const auto& [name, required] : nodes_) managers -= required.manager ? 1 : 0;
  for (int i = 0; i < managers; ++i) add_node(free_name("manager", true), {"", true, false, {}});
  for (int i = 0; i < workers; ++i) add_node(free_name("worker", true), {});
}

std::string NodeMaker::free_name(const std::string& stem, bool numbered) {
  std::string name = stem;
  while (std::exchange(numbered, false) || names_.contains(name)) name = fmt::format("{}-{}", stem, ++numbers_[stem]);
  return name;
}

void NodeMaker::add_node(std::string name, const NodeRequirements& required) {
  for (const auto& value : required.values) with_[value].push_back(nodes_.size());
  names_.insert(name);
  nodes_.emplace_back(std::move(name), required);
}

/// Nodes that have these labels among others count too.
void NodeMaker::add_labelled(const NodeRequirements& required, int count) {
  const auto rarest = std::ranges::min(required.values, {}, [&](const auto& value) { return with_[value].size(); });
  std::vector<std::string> names, labels;
  for (const std::size_t node : with_[rarest])
    if (const NodeRequirements& has = nodes_[node].second;
        std::ranges::includes(has.values, required.values) && (has.manager ? !required.worker : !required.manager))
      names.push_back(nodes_[node].first);
  std::string stem;
  for (const auto& [key, value] : required.values) {
    const std::string label = is_label(key) ? label_name(key) : key;
    labels.push_back(fmt::format("{}={}", label, value));
    stem += as_name(value == "true" || value == "yes" ? label : label + "-" + value) + "-";
    if (!is_label(key)) count = std::max(count, kPlainNodes);  // A platform does not pin a service.
    // The role label that `plan` sets does not pin a service either.
    if (label == "role" && value == "worker") count = std::max(count, kPlainNodes);
  }
  while (std::ssize(names) < count) add_node(names.emplace_back(free_name(stem + "node", count > 1)), required);
  model::AskedLabels* asked = asked_[required];
  if (asked != nullptr) asked->nodes = std::max(asked->nodes, static_cast<int>(names.size()));
  const std::string clause = fmt::format("{} nodes have {}", names.size(), text::join(labels, " and "));
  const bool has_platform =
      std::ranges::any_of(required.values, [](const auto& each) { return !is_label(each.first); });
  if (has_platform && conditions_.size() < kMostSetsNamed &&
      std::ranges::count(conditions_, clause, &model::Condition::clause) == 0)
    conditions_.push_back({"node-platform", clause, {}, labels});
  if (asked != nullptr && !asked->pins) return;
  labelled_.push_back(fmt::format("Only {} {} {}.",
                                  names.size() == 1 ? "one node" : fmt::format("{} nodes", names.size()),
                                  names.size() == 1 ? "has" : "have", text::join(labels, " and ")));
}

model::Topology NodeMaker::topology() const {
  model::Topology topology;
  topology.as_labelled = true;
  topology.levels = {std::string(model::name_of(model::Level::node))};
  for (const auto& [name, required] : nodes_) {
    model::Pool pool;
    pool.role = required.manager ? model::Role::manager : model::Role::worker;
    pool.count = pool.node_count = 1;
    pool.first_node = topology.nodes.next();
    pool.engine_labels.emplace();
    for (const auto& [key, value] : required.values) {
      const std::string kind = text::lower_case(key);
      if (is_label(key))
        (kind.starts_with("engine.") ? *pool.engine_labels : pool.labels).emplace_back(label_name(key), value);
      else if (kind.starts_with("node.platform."))
        (kind.ends_with(".os") ? pool.os : pool.arch) = value;
    }
    std::ranges::sort(pool.labels);
    topology.nodes.push_back({name, topology.pools.push_back(std::move(pool)), "", ""});
  }
  model::Place place;
  place.id = place.name = "unplaced";
  place.level = model::Level::node;
  place.node_count = place.pool_count = static_cast<int>(nodes_.size());
  topology.places.push_back(std::move(place));
  return topology;
}

std::vector<std::string> NodeMaker::sentences() const {
  std::vector<std::string> all;
  if (!hosts_.empty())
    all.push_back(fmt::format("The constraints name the {} {}.", hosts_.size() == 1 ? "node" : "different nodes",
                              text::enumerate(hosts_)));
  all.insert(all.end(), labelled_.begin(),
             labelled_.begin() + static_cast<std::ptrdiff_t>(std::min(labelled_.size(), kMostSetsNamed)));
  if (labelled_.size() > kMostSetsNamed)
    all.push_back(fmt::format("{} more sets of labels have nodes of their own.", labelled_.size() - kMostSetsNamed));
  if (labelled_.size() > 1) all.emplace_back("No two of these labels are on the same node.");
  return all;
}

}  // namespace

void assume_global_tasks(std::vector<model::Service>& services) {
  std::map<std::string, int> images;
  for (const model::Service& service : services) images[*service.image] += service.is_global() ? 1 : 0;
  for (model::Service& service : services) {
    if (!service.is_global() || node_requirements_of(service).values.empty()) continue;
    const std::optional<systems::Server>& server = systems::server_of(service);
    const std::string hostname = systems::with_hostname(service, service.other_keys).hostname;
    const bool member = server && !server->config.sign.empty() && !server->config.by_file;
    const bool one =
        (server || systems::is_store(service)) &&
        (!member || images[*service.image] > 1 || (!hostname.empty() && hostname.find("{{") == hostname.npos));
    service.replicas =
        one ? 1 : std::max({kPlainNodes, member ? server->config.listed : 0, member ? server->config.expected : 0});
  }
}

void assume_generic_resources(model::Cluster& cluster) {
  constexpr std::int64_t kPlenty = 1'000'000'000;
  std::set<std::string> kinds;
  for (const model::Service& service : cluster.services)
    for (const auto& [kind, amount] : service.reserved().generic_amounts()) kinds.insert(kind);
  if (kinds.empty()) return;
  for (model::Pool& pool : cluster.topology.pools) {
    pool.generic.clear();
    for (const std::string& kind : kinds) pool.generic.emplace_back(kind, kPlenty);
  }
  std::vector<model::Condition>& conditions = cluster.conditions;
  if (std::ranges::count(conditions, "generic-resources", &model::Condition::kind) == 0)
    conditions.push_back(
        {"generic-resources", "the nodes offer enough of the generic resource {}", {kinds.begin(), kinds.end()}});
}

void assume_nodes(model::Cluster& cluster) {
  bool variables = false;
  for (model::Service& service : cluster.services)
    for (model::Text& constraint : service.constraints) {
      variables = variables || constraint.how() == model::Given::at_deploy;
      name_nodes(constraint);
    }
  assume_global_tasks(cluster.services);
  cluster.asked_labels = find_asked_labels(cluster);
  const NodeMaker maker(cluster);
  cluster.topology = maker.topology();
  assume_generic_resources(cluster);
  cluster.engines = layout::engines_of(cluster.topology, "", {});
  cluster.network.address_pools = {"10.0.0.0/8"};  // Swarm's default
  cluster.assumed = maker.sentences();
  if (variables)
    cluster.assumed.emplace_back(
        "Each variable in a constraint has a value of its own, for which its name stands here. --env-file or "
        "--interpolate gives the real ones.");
}

}  // namespace planner::pipeline
