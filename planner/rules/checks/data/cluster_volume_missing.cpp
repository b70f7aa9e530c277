// Cluster volumes (CSI) that docker stack deploy does not create.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/text/shell_word.hpp"
#include "planner/rules/assumed.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::cluster_volume_missing {
namespace {

std::vector<text::Finding> check(const ServiceInFile& in) {
  std::vector<text::Finding> findings;
  for (const model::Mount& mount : in.service.volumes) {
    const auto volume = std::ranges::find(in.stack.volumes, *mount.source, &stackfile::StackObject::key);
    if (mount.type != "cluster" || volume == in.stack.volumes.end() || volume->external) continue;
    const std::string driver = volume->driver->empty() ? "PLUGIN" : *volume->driver;
    findings.push_back(unless_set(
        mount.type.is_assumed() || mount.source.is_assumed() || volume->assumed_own,
        {.message = text::service_that(
             in.service.name,
             {fmt::format("mounts the cluster volume {}, which docker stack deploy does not create", *mount.source),
              "its tasks stay pending for ever"}),
         .where = mount.where,
         .help = fmt::format("docker volume create --driver {} --type mount --sharing all --scope multi {}, then "
                             "external: true and name: {} on the volume",
                             text::shell_word(driver), text::shell_word(*mount.source), *mount.source)}));
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // cluster_volume_missing.md

extern const Rule rule{
    .name = "cluster-volume-missing",
    .severity = text::Severity::error,
    .harm = model::Harm::start,
    .fix_has_command = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::cluster_volume_missing
