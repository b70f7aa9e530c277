// Proposes the constraint that makes a service wait for the node of its data, instead of starting elsewhere without it.
#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "planner/analysis/fixes/proposals.hpp"
#include "planner/base/text/wording.hpp"

namespace planner::fixes {
namespace {

/// Returns the node of the task if the input shows it, or else the first eligible node, preferably a worker.
std::optional<model::NodeIndex> node_with_data(const ProposalContext& context) {
  const std::vector<model::NodeIndex> nodes = context.tasks_seen() ? context.part.fatal.nodes : nodes_of(context);
  const auto is_worker = [&](model::NodeIndex node) {
    return model::role_of(context.topology(), node) == model::Role::worker;
  };
  if (nodes.empty()) return std::nullopt;
  const auto worker = std::ranges::find_if(nodes, is_worker);
  return worker == nodes.end() ? nodes.front() : *worker;
}

/// Returns the services that mount one of the writer's local volumes read-only. The evaluator takes such a mount for
/// one without data.
std::vector<std::string> readers_of_volumes(const ProposalContext& context, const model::Service& writer) {
  const stackfile::DataPlaces& places = context.index.data_places();
  std::set<std::string> volumes;
  for (const model::Mount& mount : writer.volumes)
    if (mount.type == "volume" && places.of(writer, mount).reach == stackfile::DataReach::node)
      volumes.insert(*mount.source);
  const auto reads = [&](const model::Mount& mount) { return *mount.read_only && volumes.contains(*mount.source); };
  std::vector<std::string> names;
  for (const model::Service& other : context.cluster().services)
    if (&other != &writer && std::ranges::any_of(other.volumes, reads)) names.push_back(other.name);
  return names;
}

}  // namespace

bool pin_to_data(const ProposalContext& context, std::map<std::string, NodeLabel>& labels, Fix& fix) {
  const application::Part& part = context.part;
  if (!context.service || !part.service.restarts_empty || part.service.pinned || part.members.total != 1 ||
      part.is_member() || (part.service.data.staying.empty() && !part.service.data.unmounted && part.basis.hazard))
    return false;
  // A service whose mounts are all shared needs no pin.
  if (!part.service.data.missing_mount.empty() && part.service.data.staying.empty()) return false;
  const model::Service& service = context.cluster().services[*context.service];
  const std::optional<model::NodeIndex> node = node_with_data(context);
  if (!node || service.per_zone) return false;
  const std::string& host = context.topology().nodes[*node].id;

  const auto is_labelled = [&](const stackfile::MountData& mount) {
    const auto found = labels.find(mount.name);
    return found != labels.end() && (!context.tasks_seen() || found->second.nodes.front() == host);
  };
  const auto shared = std::ranges::find_if(part.service.data.staying, is_labelled);
  const bool fresh = shared == part.service.data.staying.end();
  const NodeLabel label =
      fresh ? NodeLabel{free_label(context, service), "true", {host}, true} : labels.at(shared->name);
  for (const stackfile::MountData& mount : part.service.data.staying)
    if (mount.name != stackfile::kAnonymousVolume) labels.emplace(mount.name, label);

  const std::string constraint = fmt::format("node.labels.{} == true", label.key);
  if (fresh) fix.edit.labels.push_back(label);
  fix.edit.services[*context.service].added = {constraint};
  fix.words = fmt::format(
      "pin {} to its node, so that it never starts empty: label the node that has its data, and add the constraint {}",
      part.id, constraint);
  fix.readers = readers_of_volumes(context, service);
  if (!fix.readers.empty())
    fix.words = then(fix.words, fmt::format("give {} the same constraint, because on another node the volume is empty",
                                            text::enumerate(fix.readers)));
  if (part.service.data.unmounted)
    fix.words =
        fmt::format("{}, because each new task starts empty without one. Then {}", volume_words(part), fix.words);
  fix.only_pins = fix.readers.empty() && !part.service.data.unmounted;
  return true;
}

}  // namespace planner::fixes
