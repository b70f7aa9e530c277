// Reports an SQLite database on a network file system.
#include <fmt/format.h>

#include "planner/input/stackfile/sqlite_file.hpp"
#include "planner/rules/file_on_layout.hpp"

namespace planner::rules::sqlite_on_network_storage {
namespace {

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

}  // namespace

extern const RulePage page;  // sqlite_on_network_storage.md

extern const Rule rule{
    .name = "sqlite-on-network-storage",
    .severity = text::Severity::warning,
    .harm = model::Harm::start,
    .wider = true,
    .running = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::sqlite_on_network_storage
