// Cluster volumes (CSI) that docker stack deploy does not create.
#include <fmt/format.h>

#include <algorithm>

#include "planner/rules/rule.hpp"
#include "planner/text/shell_word.hpp"

namespace planner::rules::cluster_volume_missing {
namespace {

constexpr text::SourceFile bad[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    volumes:
      - { type: cluster, source: data, target: /data }
volumes:
  data:
    driver: registry.example/csi:1
)"}};

constexpr text::SourceFile good[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    volumes:
      - { type: cluster, source: data, target: /data }
volumes:
  data:
    external: true
    name: data
)"}};

std::vector<text::Finding> check(const ServiceInFile& in) {
  std::vector<text::Finding> findings;
  for (const stackfile::StackMount& mount : in.service.mounts) {
    const auto volume = std::ranges::find(in.stack.volumes, mount.source, &stackfile::StackObject::key);
    if (mount.type != "cluster" || volume == in.stack.volumes.end() || volume->external) continue;
    const std::string driver = volume->driver.empty() ? "PLUGIN" : volume->driver;
    findings.push_back(
        {.message =
             fmt::format("services.{} mounts the cluster volume {}, which docker stack deploy does not create: its "
                         "tasks stay pending for ever",
                         in.service.name, mount.source),
         .where = mount.where,
         .help = fmt::format("docker volume create --driver {} --type mount --sharing all --scope multi {}, then "
                             "external: true and name: {} on the volume",
                             text::shell_word(driver), text::shell_word(mount.source), mount.source)});
  }
  return findings;
}

}  // namespace

extern const Rule rule{
    .name = "cluster-volume-missing",
    .severity = text::Severity::error,
    .summary = "a cluster volume (CSI) that docker stack deploy does not create",
    .why =
        "docker stack deploy creates no cluster volumes. It reads `x-cluster-spec` and ignores it. The service asks "
        "for a volume STACK_NAME that does not exist, and its tasks stay pending (cannot fulfill requested CSI volume "
        "mounts).\n"
        "Source: https://github.com/moby/swarmkit/issues/3207, "
        "https://github.com/docker/cli/tree/master/cli/compose/convert",
    .fix = "Create the volume with docker volume create, and declare it as external in the file.",
    .automatic = by_hand::kElsewhere,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::cluster_volume_missing
