#include "planner/operations/deploy/needed_paths.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <map>
#include <set>

#include "planner/base/text/shell_word.hpp"
#include "planner/input/stackfile/kept_data.hpp"

namespace planner::deploy {
namespace {

struct NeededPath {
  std::set<std::string> nodes;
  bool has_data = false;
  std::string caution;  // If it is not empty, no command may copy or create the path.
};

using NeededPaths = std::map<std::string, NeededPath>;

void add_paths_of(const ServiceChange& change, const Request& request, const Swarm& swarm, const LocalMachine& here,
                  NeededPaths& paths) {
  using stackfile::DataReach;
  const model::Service& service = *change.requested;
  const stackfile::DataPlaces places(change.requested->volume_definitions, request.shared);
  const Nodes fitting = fitting_nodes(swarm, service), usable = usable_nodes(fitting);
  for (const model::Mount& mount : service.volumes) {
    const stackfile::MountData source = places.source_of(service, mount);
    if (source.path.empty() || catalogue::is_on_every_host(source.path)) continue;
    const bool is_written = places.of(service, mount).reach != DataReach::none;
    const DataReach reach = is_written ? stackfile::stated_reach(service).value_or(source.reach) : DataReach::none;
    const bool is_shared = source.reach == DataReach::all || reach == DataReach::all;
    NeededPath& path = paths[source.path];
    for (const Node* node : usable.empty() ? fitting : usable) path.nodes.insert(text::shell_word(node->hostname));
    path.has_data = path.has_data || is_shared || reach == DataReach::node;
    if (is_shared)
      path.caution = "mount the shared storage, and then create it there";
    else if (reach == DataReach::node && fitting.size() > 1 && !service.is_global())
      path.caution = fmt::format("pin {} to one node first, or it may start without its data", change.name());
    else if (catalogue::may_mount_file(source.path, *mount.target) && here.look_at(source.path) == LocalPath::absent)
      path.caution = "it looks like a file, and this machine does not have it";
  }
}

void warn_of_inner_data(NeededPaths& paths) {
  for (const auto& [inner, needed] : paths)
    for (std::size_t slash = inner.find('/', 1); needed.has_data && slash != std::string::npos;
         slash = inner.find('/', slash + 1))
      if (const auto outer = paths.find(inner.substr(0, slash)); outer != paths.end() && outer->second.caution.empty())
        outer->second.caution = "copy it by hand, because it contains the data of another mount";
}

/// In `command`, "$node" stands for a node.
std::string on_each(const std::string& nodes, const std::string& command) {
  return fmt::format("    for node in {}; do {}; done\n", nodes, command);
}

/// The shell of a node reads the words of ssh a second time.
std::string word_for_node(const std::string& path) { return text::shell_word(text::shell_word(path)); }

std::string commands_for(const NeededPaths& paths, const LocalMachine& here) {
  const std::string pack =
      fmt::format("tar -C / --numeric-owner{}", here.is_mac ? " --no-mac-metadata --no-xattrs" : "");
  const std::string remote = "ssh \"$node\" sudo", unpack = remote + " tar -C /";
  std::string data, lines;
  std::map<std::string, std::string> to_copy, to_create;  // by their nodes
  for (const auto& [path, needed] : paths) {
    if (!needed.caution.empty()) continue;
    const std::string nodes = fmt::format("{}", fmt::join(needed.nodes, " "));
    const LocalPath local = here.look_at(path);
    const std::string inner =
        text::shell_word("." + path + (local == LocalPath::folder ? "/." : ""));  // It may be a link.
    if (local == LocalPath::absent)
      to_create[nodes] += " " + word_for_node(path);
    else if (needed.has_data)
      data += on_each(nodes, fmt::format("{} test ! -e {} && sudo {} -cf - {} | {} -xf -", remote, word_for_node(path),
                                         pack, inner, unpack));
    else
      to_copy[nodes] += " " + inner;
  }
  if (!data.empty())
    lines += "  To copy the data to a node that lacks the path, stop what writes to it, and run:\n" + data;
  if (!to_copy.empty()) lines += "  To copy the files, without replacing one on a node:\n";
  for (const auto& [nodes, words] : to_copy)
    lines += on_each(nodes, fmt::format("{} -chf -{} | {} -xkf -", pack, words, unpack));
  if (!to_create.empty()) lines += "  To create the folders that this machine does not have:\n";
  for (const auto& [nodes, words] : to_create) lines += on_each(nodes, remote + " mkdir -p" + words);
  return lines;
}

}  // namespace

std::string needed_paths(const StackChanges& stack, const Request& request, const Swarm& swarm,
                         const LocalMachine& here) {
  NeededPaths paths;
  for (const ServiceChange& change : stack.services)
    if (change.requested != nullptr && !change.is_off()) add_paths_of(change, request, swarm, here, paths);
  std::erase_if(paths, [](const auto& each) { return each.second.nodes.empty(); });
  if (paths.empty()) return "";
  warn_of_inner_data(paths);
  std::string text = fmt::format(
      "These paths of {} must exist on the nodes, or Swarm rejects the tasks. swarmplan cannot check that:\n",
      stack.stack->name);
  for (const auto& [path, needed] : paths)
    text += fmt::format("  {} on {}{}{}\n", path, fmt::join(needed.nodes, " "), needed.caution.empty() ? "" : ": ",
                        needed.caution);
  return text + commands_for(paths, here);
}

}  // namespace planner::deploy
