// Databases for one writer that run several times, or start again before the old task has ended.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "planner/input/stackfile/database_server.hpp"
#include "planner/input/stackfile/plain_image.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/service_words.hpp"

namespace planner::rules::database_run_twice {
namespace {

/// Settings or the image of a group of servers: replication mode, replica set, Galera.
bool replicates(const model::Service& service) {
  constexpr std::array<std::string_view, 8> signs{"galera", "replica", "replset", "repmgr",
                                                  "wsrep",  "cluster", "patroni", "spilo"};
  std::vector<std::string> words = words_of(service);
  words.push_back(stackfile::image_word(service));
  return std::ranges::any_of(words, [&](const std::string& word) {
    return std::ranges::any_of(signs, [&](std::string_view sign) { return word.find(sign) != std::string::npos; });
  });
}

bool keeps_data(const model::Service& service) {
  return std::ranges::any_of(service.volumes, [](const model::Mount& mount) {
    return mount.type && mount.type != "tmpfs" && !*mount.read_only;
  });
}

std::vector<text::Finding> check(const ServiceInFile& in) {
  const model::Service& service = in.service;
  const std::string_view database = stackfile::database_served(service);
  if (database.empty() || database.starts_with("CockroachDB") || replicates(service)) return {};
  if (service.mode == "global" && service.constraints.empty() && (in.room == nullptr || in.room->nodes > 1))
    return {{.severity = text::Severity::warning,
             .message = fmt::format("services.{} runs {} on each node that it may use: these are "
                                    "different databases behind one name",
                                    service.name, database),
             .where = service.mode.where,
             .help = "replicas: 1, and a constraint on the node that has the data"}};
  if (service.mode != "replicated") return {};
  if (service.replicas.value_or(1) > 1)
    return {
        {.severity = text::Severity::warning,
         .message = fmt::format("services.{} runs {} {} times: tasks with one volume damage each other's files, and "
                                "those with their own are different databases behind one name",
                                service.name, database, service.replicas.value_or(1)),
         .where = service.replicas.where,
         .help = "replicas: 1; for several servers one service each, with the replication of the database"}};
  if (service.replicas.value_or(1) == 1 && service.update_order() == "start-first" && keeps_data(service))
    return {
        {.severity = text::Severity::warning,
         .message = fmt::format("services.{} starts {} anew before the old task has ended: for a while both write to "
                                "the same files",
                                service.name, database),
         .where = service.update_order().where,
         .help = "order: stop-first, the default"}};
  return {};
}

}  // namespace

extern const RulePage page;  // database_run_twice.md

extern const Rule rule{
    .name = "database-run-twice",
    .severity = text::Severity::warning,
    .running = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::database_run_twice
