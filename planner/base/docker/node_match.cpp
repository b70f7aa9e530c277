#include "planner/base/docker/node_match.hpp"

#include <algorithm>

#include "planner/base/docker/address.hpp"
#include "planner/base/text/ascii.hpp"

namespace planner::docker {
namespace {

constexpr std::string_view kNodeLabels = "node.labels.";
constexpr std::string_view kEngineLabels = "engine.labels.";

/// A value that is neither an address nor a subnet matches no node, whatever the operator.
bool matches_address(const std::optional<std::string>& address, const Constraint& constraint) {
  const std::optional<Subnet> wanted = parse_subnet(constraint.value);
  if (!wanted) return false;
  if (!address) return true;
  const std::optional<Subnet> actual = parse_subnet(*address);
  if (address->empty()) return !constraint.equal;
  return !actual || inside(*wanted, *actual) == constraint.equal;
}

bool holds_if_known(const std::optional<std::string>& value, const Constraint& constraint) {
  return !value || holds(constraint, *value);
}

}  // namespace

std::string_view label_of(const model::Labels& labels, std::string_view key) {
  const auto at = std::ranges::find(labels, key, [](const auto& entry) { return std::string_view(entry.first); });
  return at == labels.end() ? std::string_view() : std::string_view(at->second);
}

bool matches(const NodeAttributes& node, const Constraint& constraint) {
  const std::string key = text::lower_case(constraint.key);
  const auto label = [&](std::string_view prefix) { return std::string_view(constraint.key).substr(prefix.size()); };
  if (key == "node.id") return holds_if_known(node.id, constraint);
  if (key == "node.hostname") return holds_if_known(node.host_name, constraint);
  if (key == "node.ip") return matches_address(node.address, constraint);
  if (key == "node.role") return holds(constraint, node.role);
  if (key == "node.platform.os") return holds_if_known(node.os, constraint);
  if (key == "node.platform.arch") return holds_if_known(node.arch, constraint);
  if (key.size() > kNodeLabels.size() && key.starts_with(kNodeLabels))
    return holds(constraint, label_of(node.labels, label(kNodeLabels)));
  if (key.size() > kEngineLabels.size() && key.starts_with(kEngineLabels))
    return !node.engine_labels || holds(constraint, label_of(*node.engine_labels, label(kEngineLabels)));
  return false;
}

bool may_run(const NodeAttributes& node, std::span<const Constraint> constraints) {
  const auto names_os = [](const Constraint& each) { return text::same_word(each.key, "node.platform.os"); };
  return std::ranges::all_of(constraints, [&](const Constraint& each) { return matches(node, each); }) &&
         (!node.os || node.os->empty() || *node.os == "linux" || std::ranges::any_of(constraints, names_os));
}

Placement read_placement(std::span<const model::Text> constraints) {
  Placement placement;
  for (const model::Text& text : constraints) {
    if (std::optional<Constraint> constraint = text ? parse_constraint(*text) : std::nullopt)
      placement.constraints.push_back(std::move(*constraint));
    else if (placement.unread.empty())
      placement.unread = !text->empty() ? *text : text.written.empty() ? "\"\"" : text.written;
  }
  return placement;
}

bool names_node(const Constraint& constraint) {
  const std::string key = text::lower_case(constraint.key);
  return key == "node.hostname" || key == "node.ip";
}

}  // namespace planner::docker
