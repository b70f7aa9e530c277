// Databases for one writer that run several times, or start again before the old task has ended.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/catalogue/served_product.hpp"
#include "planner/input/systems/traps.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::database_run_twice {
namespace {

bool keeps_data(const model::Service& service) {
  return std::ranges::any_of(service.volumes, [](const model::Mount& mount) {
    return mount.type && mount.type != "tmpfs" && !*mount.read_only;
  });
}

std::vector<text::Finding> check(const ServiceInFile& in) {
  const model::Service& service = in.service;
  const std::string_view database = catalogue::database_served(service);
  if (!systems::is_database_without_replication(service)) return {};
  if (model::is_run_once(service)) return {};
  if (service.mode == "global" && service.constraints.empty() && (in.room == nullptr || in.room->nodes > 1))
    return {{.severity = text::Severity::warning,
             .message = {fmt::format("services.{} runs {} on each node that it may use", service.name, database),
                         "each task is a separate database, and clients reach any of them"},
             .where = service.mode.where,
             .help = "run one replica, and pin it to the node that has the data"}};
  if (service.mode != "replicated") return {};
  if (service.replicas.value_or(1) > 1)
    return {
        {.severity = text::Severity::warning,
         .message = {fmt::format("services.{} runs {} {} times", service.name, database, service.replicas.value_or(1)),
                     "tasks with one volume damage each other's files, and those with their own are different "
                     "databases behind one name"},
         .where = service.replicas.where,
         .help = "run one replica; for several servers, write one service for each and set up the database's own "
                 "replication"}};
  if (service.replicas.value_or(1) == 1 && service.update_order() == "start-first" && keeps_data(service))
    return {
        {.severity = text::Severity::warning,
         .message = {fmt::format("services.{} starts {} anew before the old task has ended", service.name, database),
                     "for a while both write to the same files"},
         .where = service.update_order().where,
         .help = "set update_config.order to stop-first, which is the default"}};
  return {};
}

}  // namespace

extern const RulePage page;  // database_run_twice.md

extern const Rule rule{
    .name = "database-run-twice",
    .severity = text::Severity::warning,
    .harm = model::Harm::comeback,
    .judged = true,
    .running = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::database_run_twice
