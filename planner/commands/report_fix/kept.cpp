#include "planner/commands/report_fix/kept.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/base/docker/constraint.hpp"
#include "planner/base/model/service_origin.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/edits/file_edits/mount_index.hpp"
#include "planner/input/stackfile/placement_constraints.hpp"
#include "planner/input/stackfile/read_service.hpp"

namespace planner::report_fix {
namespace {

/// Returns one text for all spellings of a constraint.
std::string meaning_of(const model::Text& constraint) {
  const std::optional<docker::Constraint> asked = docker::parse_constraint(*constraint);
  if (!asked) return *constraint;
  if (text::same_word(asked->key, "node.role")) return docker::holds(*asked, "manager") ? "manager" : "worker";
  return text::lower_case(asked->key + (asked->equal ? "==" : "!=") + asked->value);
}

bool has_constraint(const model::Service& service, const model::Text& constraint) {
  return std::ranges::count(service.constraints, meaning_of(constraint), meaning_of) > 0;
}

std::vector<std::string> networks_of(const model::Service& service) {
  std::vector<std::string> names;
  for (const model::Attachment& each : service.networks) names.push_back(*each.name);
  return names.empty() ? std::vector<std::string>{"default"} : names;
}

/// One side of the comparison.
class Files {
 public:
  explicit Files(const file_edits::WrittenInput& written)
      : input(written), nodes_(stackfile::swarm_nodes(written.cluster.topology)) {
    for (const yaml::YamlField& field : input.cluster.objects.networks) {
      const stackfile::StackObject network = stackfile::read_object(field);
      if (std::ranges::any_of(network.driver_opts, [](const model::Pair& each) { return each.name == "encrypted"; }))
        encrypted.insert(field.key);
      if (network.external && network.name.value_or(field.key) == "host") of_host_.insert(field.key);
    }
  }

  const file_edits::WrittenInput& input;
  std::set<std::string> encrypted;

  bool listens_on_its_node(const model::Service& service) const {
    return std::ranges::any_of(service.ports, &model::PortMapping::is_host) ||
           std::ranges::any_of(networks_of(service), [&](const std::string& each) { return of_host_.contains(each); });
  }

  /// The set is empty if the input does not describe the nodes.
  std::set<std::string_view> nodes_for(const model::Service& service) const {
    const model::Topology& topology = input.cluster.topology;
    std::set<std::string_view> names;
    if (!input.cluster.has_layout()) return names;
    for (const model::PoolIndex pool : stackfile::eligible_pools(topology, service, nodes_))
      for (const model::NodeIndex node : model::nodes_of(topology.pools[pool])) names.insert(topology.nodes[node].id);
    return names;
  }

  std::string data_of(const file_edits::ServiceMount& mount) const {
    const bool is_named = mount.path.empty() && mount.mount->type == "volume" && !mount.mount->source->empty();
    return is_named && !mount.is_bind ? ":" + input.mounts().name_on_node(*mount.mount->source) : mount.path;
  }

 private:
  stackfile::SwarmNodes nodes_;
  std::set<std::string> of_host_;
};

class Comparison {
 public:
  Comparison(const file_edits::WrittenInput& before, const file_edits::WrittenInput& after)
      : before_(before), after_(after) {}

  /// Compares a service with what it has become, or with one of the services of the recipe that replaces it.
  std::string of_service(std::size_t index, const model::Service& now) const {
    const model::Service& old = before_.input.cluster.services[index];
    for (const model::Text& each : old.constraints)
      if (!has_constraint(now, each) && !before_.input.is_pin(old, each))
        return fmt::format("{} lacks the constraint {}", now.name, before_.input.as_written(old, each));
    if (!before_.input.cluster.roles[index].proxy && opens_port(old, now))
      return fmt::format("{} can open its ports on nodes that it was kept from", now.name);

    const std::vector<std::string> networks = networks_of(old);
    if (std::ranges::none_of(networks, [&](const std::string& each) { return before_.encrypted.contains(each); }))
      return "";
    for (const std::string& each : networks_of(now))
      if (!after_.encrypted.contains(each) &&
          (before_.encrypted.contains(each) || std::ranges::count(networks, each) == 0))
        return fmt::format("traffic of {} crosses the network {}, which is not encrypted", old.name, each);
    return "";
  }

  /// Two mounts must have the same data afterwards if, and only if, they had before.
  std::string of_mounts(std::size_t old_index, std::size_t new_index) {
    const std::span<const file_edits::ServiceMount> mounts = after_.input.mounts().of_service(new_index);
    const std::string& name = before_.input.cluster.services[old_index].name;
    for (const file_edits::ServiceMount& old : before_.input.mounts().of_service(old_index)) {
      const auto now =
          std::ranges::find_if(mounts, [&](const auto& each) { return each.mount->target == *old.mount->target; });
      if (now == mounts.end()) return fmt::format("{} lacks its mount at {}", name, *old.mount->target);
      const std::string from = before_.data_of(old), to = after_.data_of(*now);
      const bool loses_template = from != to && from.find("{{") != std::string::npos;
      if (loses_template || came_from_.try_emplace(to, from).first->second != from)
        return fmt::format("separate data becomes one at {} of {}", *old.mount->target, name);
      if (went_to_.try_emplace(from, to).first->second != to)
        return fmt::format("{} no longer shares its data at {}", name, *old.mount->target);
    }
    return "";
  }

 private:
  bool opens_port(const model::Service& old, const model::Service& now) const {
    const auto is_new = [&](const model::PortMapping& port) {
      return std::ranges::none_of(old.ports, [&](const model::PortMapping& each) {
        return *each.published == *port.published && each.is_host() == port.is_host();
      });
    };
    if (std::ranges::any_of(now.ports, is_new)) return true;
    if (!after_.listens_on_its_node(now)) return false;
    const std::set<std::string_view> nodes = before_.nodes_for(old);
    return std::ranges::any_of(old.constraints, [&](const model::Text& each) { return !has_constraint(now, each); }) ||
           (!nodes.empty() && !std::ranges::includes(nodes, after_.nodes_for(now)));
  }

  Files before_, after_;
  std::map<std::string, std::string> went_to_, came_from_;
};

}  // namespace

std::string what_is_not_kept(const file_edits::WrittenInput& before, const file_edits::WrittenInput& after,
                             std::span<const file_edits::AutoFix* const> auto_fixes, const FittedRecipes& recipes) {
  std::set<std::string_view> replaced;
  for (const file_edits::AutoFix* auto_fix : auto_fixes)
    if (auto_fix->kind == file_edits::AutoFix::Kind::recipe) replaced.insert(auto_fix->part);
  std::map<int, std::vector<const model::Service*>> by_file;
  for (const model::Service& each : after.cluster.services)
    if (!replaced.empty()) by_file[model::origin_of(after.cluster, each).file].push_back(&each);

  Comparison comparison(before, after);
  for (std::size_t index = 0; index < before.cluster.services.size(); ++index) {
    const std::string& name = before.cluster.services[index].name;
    const std::optional<std::size_t> new_index = after.index.service(name);
    if (!new_index) return name + " is missing";
    const model::Service& now = after.cluster.services[*new_index];
    const bool is_replaced = replaced.contains(name);
    std::string lost = is_replaced ? recipes.at(name).other_release : comparison.of_mounts(index, *new_index);
    for (const model::Service* each :
         is_replaced ? by_file.at(model::origin_of(after.cluster, now).file) : std::vector{&now})
      if (lost.empty()) lost = comparison.of_service(index, *each);
    if (!lost.empty()) return lost;
  }
  return "";
}

}  // namespace planner::report_fix
