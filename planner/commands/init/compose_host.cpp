#include "planner/commands/init/compose_host.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "planner/base/docker/template.hpp"
#include "planner/base/model/placeholder_hosts.hpp"
#include "planner/base/text/path.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/visible_text.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/edits/file_edits/mount_index.hpp"
#include "planner/input/layout/place_names.hpp"
#include "planner/input/stackfile/placement_constraints.hpp"
#include "planner/rules/rule.hpp"

namespace planner::init {
namespace {

/// The short form of a mount has no room for a propagation, or for another colon.
bool has_short_form(const file_edits::ServiceMount& each) {
  const auto propagates = [](const yaml::YamlField& options) { return options.value.get("propagation") != nullptr; };
  return each.mount->target && (each.path + *each.mount->target).find(':') == std::string::npos &&
         std::ranges::none_of(each.mount->other_keys, propagates);
}

bool needs_path_of_host(const file_edits::WrittenInput& input, std::size_t index) {
  const model::Service& service = input.cluster.services[index];
  if (stackfile::stated_reach(service) == stackfile::DataReach::all) return false;
  return std::ranges::any_of(input.mounts().of_service(index), [&](const file_edits::ServiceMount& each) {
    return each.is_bind && !catalogue::is_on_every_host(each.path) &&
           input.index.data_places().source_of(service, *each.mount).reach != stackfile::DataReach::all;
  });
}

bool may_run_on(const ComposeHost& host, const model::Topology& topology, const model::Service& service) {
  const auto node = std::ranges::find(topology.nodes, host.name, &model::Node::id);
  return node != topology.nodes.end() &&
         std::ranges::count(stackfile::eligible_pools(topology, service, stackfile::swarm_nodes(topology)),
                            node->pool) > 0;
}

}  // namespace

std::string ComposeHost::path_of(const std::string& path) const {
  const std::string whole = text::path_from(spec_folder + "/", path) + "/";
  std::string common = working_folder == "/" ? "/" : working_folder + "/", way_up;
  for (; !whole.starts_with(common); way_up += "../") common = text::folder_of(common.substr(0, common.size() - 1));
  return text::path_from(folder + "/", way_up + whole.substr(common.size()));
}

std::optional<ComposeHost> read_compose_host(std::string_view text) {
  const std::size_t colon = text.find(":/");
  if (colon == std::string_view::npos || std::ranges::count(text, ':') > 1) return std::nullopt;
  const std::string name(text.substr(0, colon));
  if (!layout::kHostName.accepts(name)) return std::nullopt;
  return ComposeHost{name, text::path_from("", text.substr(colon + 1))};
}

bool name_node_after(const ComposeHost& host, const rules::Facts& facts, NodesText& nodes) {
  const model::Topology& topology = facts.cluster.topology;
  const stackfile::SwarmNodes swarm = stackfile::swarm_nodes(topology);
  const stackfile::DataPlaces places(facts.stack);
  const bool is_named = std::ranges::count(topology.nodes, host.name, &model::Node::id) > 0;
  for (const model::Node& node : topology.nodes) {
    const auto keeps_data_there = [&](const model::Service& service) {
      return places.of(service).reach != stackfile::DataReach::node ||
             std::ranges::count(stackfile::eligible_pools(topology, service, swarm), node.pool) > 0;
    };
    const bool may_be_host = is_named ? node.id == host.name : model::is_placeholder_host(node.id);
    if (!may_be_host || !std::ranges::all_of(facts.cluster.services, keeps_data_there)) continue;
    const std::string quoted = '"' + node.id + '"';
    if (!is_named) nodes.tables.replace(nodes.tables.find(quoted), quoted.size(), '"' + host.name + '"');
    return true;
  }
  return false;
}

std::vector<std::string> keep_paths_of(const ComposeHost& host, const rules::Facts& facts, SpecParts& parts) {
  const file_edits::WrittenInput input(facts);
  std::set<std::string> kept, left, barred;
  for (std::size_t i = 0; i < facts.cluster.services.size(); ++i) {
    const model::Service& service = facts.cluster.services[i];
    for (const file_edits::ServiceMount& each : input.mounts().of_service(i)) {
      if (!each.is_bind || (each.path.starts_with('/') && each.mount->source)) continue;
      const std::string written = each.written.empty() ? each.path : each.written;
      if (!each.path.starts_with('.') || !each.mount->source || !has_short_form(each)) {
        left.insert(text::visible_text(written));
        continue;
      }
      const std::string path = host.path_of(each.path);
      const std::string entry = fmt::format("{}:{}{}", path, *each.mount->target, *each.mount->read_only ? ":ro" : "");
      parts.mounts[service.name].push_back({docker::escape_dollars(entry), "in place of " + written});
      kept.insert(text::visible_text(path));
    }
    if (!needs_path_of_host(input, i) || service.is_global() || parts.services[service.name].starts_with("where"))
      continue;
    if (service.constraints.empty() || may_run_on(host, facts.cluster.topology, service))
      parts.services[service.name].insert(
          0, fmt::format("where = \"node.hostname == {}\"  # stays with its files\n", host.name));
    else
      barred.insert(text::visible_text(service.name));
  }
  std::vector<std::string> notes;
  if (!barred.empty())
    notes.push_back(fmt::format(
        "These services mount paths of {0}, but their placement constraints keep them off it: {1}. Copy those paths to "
        "the nodes that may run them.",
        host.name, text::enumerate({barred.begin(), barred.end()})));
  if (!kept.empty())
    notes.push_back(fmt::format("The stack mounts these paths of {}, so leave them there: {}.", host.name,
                                text::enumerate({kept.begin(), kept.end()})));
  if (!left.empty())
    notes.push_back(fmt::format("In the Compose file, write the absolute paths that these have on {}: {}.", host.name,
                                text::enumerate({left.begin(), left.end()})));
  return notes;
}

std::vector<std::string> steps_to_fill(const ComposeHost& host, const std::string& project, const std::string& stack,
                                       const ServiceMounts& new_volumes) {
  std::vector<std::string> lines;
  for (const auto& [service, mounts] : new_volumes) {
    const std::string name = text::shell_word(service);
    lines.push_back(fmt::format(
        "{} has no named volume, so the stack gets an empty one. To keep the data, run this on {}, just before "
        "docker compose down:",
        name, host.name));
    lines.push_back(fmt::format("    docker compose -p {} stop {}", project, name));
    for (const NewMount& mount : mounts) {
      const std::size_t colon = mount.entry.find(':');
      lines.push_back(fmt::format(
          "    docker compose -p {} cp {} - | docker run --rm -i -v {}_{}:/new busybox tar -xf - -C /new", project,
          text::shell_word(service + mount.entry.substr(colon) + "/."), stack, mount.entry.substr(0, colon)));
    }
  }
  return lines;
}

std::vector<std::string> steps_to_keep_host_names(const ComposeHost& host, const std::string& project,
                                                  std::span<const text::Finding> findings) {
  std::vector<std::string> lines;
  for (const text::Finding& finding : findings) {
    if (rules::id_of(finding) != rules::RuleId::rabbitmq_name_changes) continue;
    lines.push_back(
        fmt::format("{} keeps its queues and users under the host name of its container. To keep them, run this on {} "
                    "before docker "
                    "compose down, and write the result as its hostname in the spec:",
                    text::visible_text(finding.place), host.name));
    lines.push_back(fmt::format("    docker compose -p {} exec {} hostname", project, text::shell_word(finding.place)));
  }
  return lines;
}

std::string note_on_anonymous_data(const rules::Facts& facts) {
  const file_edits::WrittenInput input(facts);
  std::vector<std::string> names;
  for (const model::Service& service : facts.cluster.services) {
    const stackfile::KeptData data = input.index.data_places().of(service);
    const application::Part* part = input.part_of(service);
    if (data.unmounted || data.may_lose_folder || (part != nullptr && part->keeps_data_in_memory()) ||
        std::ranges::count(data.staying, stackfile::kAnonymousVolume, &stackfile::MountData::name) > 0)
      names.push_back(text::visible_text(service.name));
  }
  if (names.empty()) return "";
  return fmt::format(
      "The stack does not get what these services have outside named volumes and bind mounts: {}. If you need that "
      "data, save it before docker compose down.",
      text::enumerate(names));
}

}  // namespace planner::init
