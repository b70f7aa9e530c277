// Local volumes of services whose tasks may move to another node.
#include <fmt/format.h>

#include <set>
#include <string_view>

#include "planner/rules/rule.hpp"
#include "planner/rules/stack_pins.hpp"
#include "planner/text/wording.hpp"

namespace planner::rules::volume_left_behind {
namespace {

constexpr text::SourceFile bad[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    volumes: ["data:/var/lib/data"]
volumes:
  data:
)"}};

constexpr text::SourceFile good[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    volumes: ["data:/var/lib/data"]
    deploy:
      placement:
        constraints: [node.labels.data == api]
volumes:
  data:
)"}};

/// Volumes of the local driver, without network shares, by key.
std::set<std::string_view> local_volumes(const stackfile::StackFile& stack) {
  std::set<std::string_view> keys;
  for (const stackfile::StackObject& volume : stack.volumes)
    if (!volume.external && (volume.driver.empty() || volume.driver == "local") && volume.driver_opts.empty())
      keys.insert(volume.key);
  return keys;
}

void check_service(const stackfile::StackFileService& service, const std::set<std::string_view>& local,
                   std::vector<text::Finding>& findings) {
  // Managers are few, and often one.
  const bool on_managers = held_to_role(service, "manager") != nullptr;
  std::vector<std::string> volumes;
  text::SourceRange first;
  for (const stackfile::StackMount& mount : service.mounts) {
    if (mount.type != "volume" || !local.contains(mount.source)) continue;
    if (volumes.empty()) first = mount.where;
    volumes.push_back(mount.source);
  }
  if (volumes.empty()) return;
  const bool one = volumes.size() == 1;
  findings.push_back({.severity = on_managers ? text::Severity::info : text::Severity::warning,
                      .message = fmt::format("services.{} keeps {} in {} of one node and may run on several: "
                                             "placed on another node it starts with {}",
                                             service.name, text::enumerate(volumes), one ? "a volume" : "volumes",
                                             one ? "an empty one" : "empty ones"),
                      .where = first,
                      .place = service.name,
                      .help = "label the node that keeps the data and constrain on it (node.labels.data == NAME), or "
                              "use storage that all nodes reach"});
}

std::vector<text::Finding> check(const FileAndLayout& in) {
  std::vector<text::Finding> findings;
  const std::set<std::string_view> local = local_volumes(in.stack);
  for (std::size_t i = 0; i < in.stack.services.size(); ++i) {
    const stackfile::StackFileService& service = in.stack.services[i];
    const capacity::StackRoom* room = in.judged == nullptr ? nullptr : &in.judged->rooms[i];
    const bool stays = room != nullptr && room->known ? room->nodes <= 1 && !room->may_grow : is_pinned(service);
    if (service.mode == "replicated" && !stays) check_service(service, local, findings);
  }
  return findings;
}

}  // namespace

extern const Rule rule{
    .name = "volume-left-behind",
    .severity = text::Severity::warning,
    .wider = true,
    .running = true,
    .summary = "a local volume of a service that may run on several nodes",
    .why =
        "A volume of the local driver lives on the node that it was made on. When Swarm places the task on another "
        "node, after a loss, a drain or an update, the engine there makes a new, empty one of the same name: the "
        "data is not lost, and not there. 2 replicas on 2 nodes have 2 volumes. Reported if no constraint on a "
        "label, a host name or an id holds the service, and the volume has no options (such as NFS) and no other "
        "driver; as a hint if the service is held to managers, which are few. External volumes are not judged.\n"
        "Source: https://docs.docker.com/engine/swarm/services/#data-volumes, "
        "https://github.com/moby/swarmkit/issues/3063",
    .fix =
        "Pin the service to the node that keeps the data, which makes that node its single point of failure; or "
        "use a volume that every node reaches (NFS, CSI, object storage), or a database that replicates by itself.",
    .automatic = by_hand::kDecision,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::volume_left_behind
