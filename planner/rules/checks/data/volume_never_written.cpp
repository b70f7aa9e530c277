// Reports a local volume that services only read, so a node has its content only if somebody has put it there.
#include <fmt/format.h>

#include <set>

#include "planner/base/text/wording.hpp"
#include "planner/rules/file_on_layout.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/service_constraints.hpp"

namespace planner::rules::volume_never_written {
namespace {

std::set<std::string> written_volumes(const stackfile::StackFile& stack) {
  std::set<std::string> names;
  for (const model::Service& service : stack.services)
    for (const model::Mount& mount : service.volumes)
      if (!*mount.read_only) names.insert(*mount.source);
  return names;
}

std::vector<text::Finding> check(const FileAndLayout& in) {
  const stackfile::DataPlaces places = data_places(in);
  const std::set<std::string> written = written_volumes(in.stack);
  std::vector<text::Finding> findings;
  for (const model::Service& service : in.stack.services)
    for (const model::Mount& mount : service.volumes) {
      if (mount.type != "volume" || mount.source->empty() || written.contains(*mount.source)) continue;
      const stackfile::MountData data = places.source_of(service, mount);
      if (data.reach != stackfile::DataReach::node || !data.path.empty() || is_pinned(service)) continue;
      const std::string volume = text::shortened(*mount.source);
      findings.push_back(
          {.severity = text::Severity::info,
           .message = {fmt::format("services.{} reads the volume {}, which no service of this file writes",
                                   service.name, volume),
                       "on another node it has only what the image has at that path"},
           .where = mount.where,
           .place = service.name,
           .help = "use configs or secrets for these files, or fill the volume on every node",
           .bearing = {text::Bearing::Kind::condition, "every node has the files in the volume {}", {volume}}});
    }
  return findings;
}

}  // namespace

extern const RulePage page;  // volume_never_written.md

extern const Rule rule{
    .name = "volume-never-written",
    .severity = text::Severity::info,
    .harm = model::Harm::start,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::volume_never_written
