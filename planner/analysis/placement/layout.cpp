#include "planner/analysis/placement/layout.hpp"

#include <algorithm>
#include <map>

#include "planner/base/text/ascii.hpp"

namespace planner::placement {
namespace {

constexpr std::string_view kNodeLabels = "node.labels.";
constexpr const char* kHostName = "node.hostname";
constexpr std::string_view kEngineLabels = "engine.labels.";

bool begins_with(std::string_view text, std::string_view prefix) {
  return text.size() > prefix.size() && text::same_word(text.substr(0, prefix.size()), prefix);
}

/// Returns nullopt for an unusable preference, which Swarm silently ignores. A node without the label has the empty
/// value, which is a branch of its own. Values are case-sensitive: eu-1 and EU-1 are two.
std::optional<std::string> spread_value(const Node& node, std::string_view descriptor) {
  const docker::NodeAttributes& attributes = node.attributes;
  if (begins_with(descriptor, kNodeLabels))
    return std::string(docker::label_of(attributes.labels, descriptor.substr(kNodeLabels.size())));
  if (begins_with(descriptor, kEngineLabels))
    return attributes.engine_labels
               ? std::string(docker::label_of(*attributes.engine_labels, descriptor.substr(kEngineLabels.size())))
               : std::string();
  return std::nullopt;
}

using KnownBranches = std::map<std::pair<BranchIndex, std::string>, BranchIndex>;  // by parent and value

void add_to_tree(View& view, KnownBranches& known, const Node& node, const Service& service) {
  BranchIndex branch;
  for (const std::string& descriptor : service.preferences) {
    std::optional<std::string> value = spread_value(node, descriptor);
    if (!value) continue;
    view.branches[branch].leaf = false;
    const auto [found, fresh] = known.emplace(std::pair(branch, std::move(*value)), view.branches.next());
    if (fresh) view.branches.push_back({branch, true});
    branch = found->second;
  }
  view.leaf.push_back(branch);
}

/// Thousands of services may each ask for a label of their own, so they share what they can.
class ViewMaker {
 public:
  explicit ViewMaker(const IndexedVector<NodeIndex, Node>& nodes) : nodes_(nodes) {}

  View view_of(const Service& service) {
    View view = tree_of(service);
    view.constraint.assign(nodes_.size(), false);
    for (const NodeIndex node : candidates(service))
      view.constraint[node] = docker::may_run(nodes_[node].attributes, service.constraints);
    if (candidates(service).size() == 1) view.pinned_to = candidates(service).front();
    view.platform.assign(nodes_.size(), true);
    if (!service.platforms.empty())
      for (const NodeIndex node : nodes_.indices())
        view.platform[node] = docker::has_platform(nodes_[node].attributes, service.platforms);
    return view;
  }

 private:
  using Wanted = std::pair<std::string, std::string>;  // the key of a constraint, and a value in lower case

  const View& tree_of(const Service& service) {
    const auto [found, fresh] = trees_.try_emplace(service.preferences, View{{}, {}, {}, {Branch{}}});
    if (!fresh) return found->second;
    KnownBranches known;
    for (const Node& node : nodes_) add_to_tree(found->second, known, node, service);
    return found->second;
  }

  void index_nodes() {
    for (const NodeIndex node : nodes_.indices()) {
      const docker::NodeAttributes& attributes = nodes_[node].attributes;
      all_.push_back(node);
      all_named_ = all_named_ && attributes.host_name;
      having_[{kHostName, text::lower_case(attributes.host_name.value_or(""))}].push_back(node);
      for (const auto& [key, value] : attributes.labels)
        having_[{std::string(kNodeLabels) + key, text::lower_case(value)}].push_back(node);
    }
  }

  /// No other node meets the constraints.
  const std::vector<NodeIndex>& candidates(const Service& service) {
    if (all_.empty()) index_nodes();
    const std::vector<NodeIndex>* fewest = &all_;
    for (const docker::Constraint& each : service.constraints) {
      const bool indexed = each.key == kHostName ? all_named_ : each.key.starts_with(kNodeLabels);
      if (!each.equal || !indexed || each.value.empty()) continue;
      const std::vector<NodeIndex>& some = having_[{each.key, text::lower_case(each.value)}];
      if (some.size() < fewest->size()) fewest = &some;
    }
    return *fewest;
  }

  const IndexedVector<NodeIndex, Node>& nodes_;
  std::map<std::vector<std::string>, View> trees_;  // by the preferences
  std::vector<NodeIndex> all_;
  std::map<Wanted, std::vector<NodeIndex>> having_;
  bool all_named_ = true;
};

/// Equal for services that see the nodes alike. No part holds a NUL.
std::string placement_key(const Service& service) {
  std::string key;
  for (const docker::Constraint& constraint : service.constraints)
    key += constraint.key + (constraint.equal ? "=" : "!") + constraint.value + '\0';
  key += '\0';
  for (const std::string& preference : service.preferences) key += preference + '\0';
  key += '\0';
  for (const Platform& platform : service.platforms) key += platform.os + "/" + platform.arch + '\0';
  return key;
}

}  // namespace

Layout make_layout(std::vector<Node> nodes, std::vector<Service> services, bool guards_convergence) {
  Layout layout{IndexedVector<NodeIndex, Node>(std::move(nodes)),
                IndexedVector<ServiceIndex, Service>(std::move(services)),
                guards_convergence,
                {},
                {}};
  std::map<std::string, std::size_t> known;
  ViewMaker maker(layout.nodes);
  for (const Service& service : layout.services) {
    const auto [found, fresh] = known.emplace(placement_key(service), layout.views.size());
    if (fresh) layout.views.push_back(maker.view_of(service));
    layout.view_numbers.push_back(found->second);
  }
  return layout;
}

}  // namespace planner::placement
