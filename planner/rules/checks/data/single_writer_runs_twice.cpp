// Reports services with one replica on shared storage, which Swarm starts a second time after a network partition.
#include <fmt/format.h>

#include <algorithm>

#include "planner/input/stackfile/sqlite_file.hpp"
#include "planner/input/systems/known_systems.hpp"
#include "planner/input/systems/shared_writers.hpp"
#include "planner/rules/file_on_layout.hpp"
#include "planner/rules/services/service_constraints.hpp"

namespace planner::rules::single_writer_runs_twice {
namespace {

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

}  // namespace

extern const RulePage page;  // single_writer_runs_twice.md

extern const Rule rule{
    .name = "single-writer-runs-twice",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .wider = true,
    .running = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::single_writer_runs_twice
