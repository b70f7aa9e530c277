#include "planner/analysis/placement/layout.hpp"

#include <algorithm>
#include <map>

#include "planner/base/text/ascii.hpp"

namespace planner::placement {
namespace {

constexpr std::string_view kNodeLabels = "node.labels.";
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

/// The scheduler accepts two names for each of two architectures.
std::string_view normal_arch(std::string_view arch) {
  return arch == "x86_64" ? "amd64" : arch == "aarch64" ? "arm64" : arch;
}

bool runs_on(const Service& service, const docker::NodeAttributes& node) {
  const auto equal = [](std::string_view wanted, const std::optional<std::string>& actual) {
    return wanted.empty() || !actual || normal_arch(wanted) == normal_arch(*actual);
  };
  return service.platforms.empty() || std::ranges::any_of(service.platforms, [&](const Platform& platform) {
           return equal(platform.arch, node.arch) && equal(platform.os, node.os);
         });
}

View make_view(const IndexedVector<NodeIndex, Node>& nodes, const Service& service) {
  View view{{}, {}, {}, {Branch{}}};
  KnownBranches known;
  for (const Node& node : nodes) {
    view.constraint.push_back(docker::may_run(node.attributes, service.constraints));
    view.platform.push_back(runs_on(service, node.attributes));
    add_to_tree(view, known, node, service);
  }
  return view;
}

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
  for (const Service& service : layout.services) {
    const auto [found, fresh] = known.emplace(placement_key(service), layout.views.size());
    if (fresh) layout.views.push_back(make_view(layout.nodes, service));
    layout.view_numbers.push_back(found->second);
  }
  return layout;
}

}  // namespace planner::placement
