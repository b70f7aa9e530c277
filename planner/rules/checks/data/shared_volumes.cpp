// Volumes that several nodes reach.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/text/shell_word.hpp"
#include "planner/input/stackfile/sqlite_file.hpp"
#include "planner/input/systems/known_systems.hpp"
#include "planner/input/systems/shared_writers.hpp"
#include "planner/rules/assumed.hpp"
#include "planner/rules/file_on_layout.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/service_constraints.hpp"

namespace planner::rules::cluster_volume_missing {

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

}  // namespace planner::rules::cluster_volume_missing

namespace planner::rules::single_writer_runs_twice {

std::vector<text::Finding> check(const FileAndLayout& in) {
  std::vector<text::Finding> findings;
  const stackfile::DataPlaces places = data_places(in);
  for (std::size_t i = 0; i < in.stack.services.size(); ++i) {
    const model::Service& service = in.stack.services[i];
    if (model::is_run_once(service)) continue;
    if (!(service.mode == "replicated") || service.replicas.value_or(1) != 1 || service.replicas.has_variable() ||
        service.restart_condition() == "none" || stackfile::stated_reach(service) == stackfile::DataReach::none)
      continue;
    const capacity::StackRoom* eligible = in.judged == nullptr ? nullptr : &in.judged->rooms[i];
    if (eligible != nullptr && eligible->known ? eligible->nodes <= 1 && !eligible->may_grow : is_pinned(service))
      continue;
    const bool stated = stackfile::stated_reach(service) == stackfile::DataReach::all;
    const bool alone = systems::must_write_alone(service);
    // The rule sqlite-on-network-storage reports this case.
    if (!alone && stackfile::find_sqlite_on_network(service, places)) continue;
    const auto shared = std::ranges::find_if(service.volumes, [&](const model::Mount& mount) {
      if (!alone && systems::holds_uploads(mount)) return false;
      const stackfile::DataReach reach = places.of(service, mount).reach;
      return reach == stackfile::DataReach::all || (stated && reach != stackfile::DataReach::none);
    });
    if (shared == service.volumes.end()) continue;
    findings.push_back(
        {.severity = alone ? text::Severity::warning : text::Severity::info,
         .message = {fmt::format("services.{} has one replica and writes to {}, which all nodes reach", service.name,
                                 places.of(service, *shared).name),
                     "if its node is cut off from the managers, Swarm starts a second task while the first still runs, "
                     "and both write the same files"},
         .where = shared->where,
         .place = service.name,
         .help = alone ? "use storage that only one node can attach, or let the program replicate its data. Pinning it "
                         "to one node also prevents this, but then the service stops with that node"
                       : "if it keeps a database there, such as SQLite, move that to a database server; uploads and "
                         "other files that are written once need nothing"});
  }
  return findings;
}

}  // namespace planner::rules::single_writer_runs_twice

namespace planner::rules::sqlite_on_network_storage {

std::vector<text::Finding> check(const FileAndLayout& in) {
  const stackfile::DataPlaces places = data_places(in);
  std::vector<text::Finding> findings;
  for (std::size_t i = 0; i < in.stack.services.size(); ++i) {
    const model::Service& service = in.stack.services[i];
    const std::optional<stackfile::SqliteFile> file = stackfile::find_sqlite_on_network(service, places);
    if (!file) continue;
    const stackfile::MountData data = places.of(service, *file->mount);
    // An env file may name a server, and the label swarmplan.data may stand for a block device or for replication.
    const bool is_certain = file->certain && data.reach == stackfile::DataReach::all &&
                            stackfile::written_services(in.stack)[i].value.find("env_file") == nullptr;
    findings.push_back(
        {.severity = is_certain ? text::Severity::warning : text::Severity::info,
         .message = text::service_that(
             service.name,
             {fmt::format("{} an SQLite database in {}, which all nodes reach", is_certain ? "keeps" : "may keep",
                          data.name),
              "its locks and its write-ahead log are not safe on a network file system, so it can become corrupt"}),
         .where = file->mount->where,
         .place = service.name,
         .help = "use a database server, or keep the database on a local volume of a pinned service, with backups",
         .bearing = {.kind = text::Bearing::Kind::condition,
                     .clause = stackfile::sqlite_condition(service, *file).clause}});
  }
  return findings;
}

}  // namespace planner::rules::sqlite_on_network_storage
