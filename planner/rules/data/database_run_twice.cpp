// Databases for one writer that run several times, or start again before the old task has ended.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "planner/catalogue/database_engines.hpp"
#include "planner/docker/image_name.hpp"
#include "planner/docker/template.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/service_words.hpp"

namespace planner::rules::database_run_twice {
namespace {

/// The product in the image; empty for other images and for databases whose servers share their data.
std::string_view database_of(const stackfile::StackFileService& service) {
  constexpr std::array<std::pair<std::string_view, std::string_view>, 5> derived{{{"percona", "MySQL"},
                                                                                  {"pgvector", "PostgreSQL"},
                                                                                  {"postgis", "PostgreSQL"},
                                                                                  {"timescaledb", "PostgreSQL"},
                                                                                  {"timescaledb-ha", "PostgreSQL"}}};
  if (!service.image) return {};
  const std::optional<docker::ImageName> image = docker::parse_image_name(
      docker::default_of(service.image->text).value_or(docker::with_variables_as(service.image->text, "x")));
  if (!image) return {};
  const std::string_view name = std::string_view(image->path).substr(image->path.rfind('/') + 1);
  const auto known = std::ranges::find(derived, name, &std::pair<std::string_view, std::string_view>::first);
  if (known != derived.end()) return known->second;
  const catalogue::DatabaseEngine* engine = catalogue::find_database_image(name);
  return engine == nullptr || engine->region_free ? std::string_view() : engine->product;
}

/// Settings of a group of servers: replication mode, replica set, Galera.
bool replicates(const yaml::YamlValue& service) {
  constexpr std::array<std::string_view, 6> signs{"galera", "replica", "replset", "repmgr", "wsrep", "cluster"};
  return std::ranges::any_of(words_of(service), [&](const std::string& word) {
    return std::ranges::any_of(signs, [&](std::string_view sign) { return word.find(sign) != std::string::npos; });
  });
}

/// Whether its program is a client, such as a dump every night.
bool is_client(const yaml::YamlValue& service) {
  constexpr std::array<std::string_view, 8> clients{"pg_dump",   "pg_restore", "psql",     "mysqldump",
                                                    "mongodump", "mongosh",    "mysql -h", "mariadb-dump"};
  for (const char* key : {"command", "entrypoint"}) {
    const yaml::YamlField* field = service.find(key);
    if (field == nullptr) continue;
    std::string text = field->value.text;
    for (const yaml::YamlValue& item : field->value.items) text += " " + item.text;
    if (std::ranges::any_of(clients, [&](std::string_view client) { return text.find(client) != std::string::npos; }))
      return true;
  }
  return false;
}

bool keeps_data(const stackfile::StackFileService& service) {
  return std::ranges::any_of(service.mounts, [](const stackfile::StackMount& mount) {
    return mount.type != "tmpfs" && std::ranges::find(mount.options, "ro") == mount.options.end();
  });
}

std::vector<text::Finding> check(const ServiceInFile& in) {
  const stackfile::StackFileService& service = in.service;
  const std::string_view database = database_of(service);
  if (database.empty() || replicates(in.written.value) || is_client(in.written.value)) return {};
  if (service.mode == "global" && service.constraints.empty() && (in.room == nullptr || in.room->nodes > 1))
    return {{.severity = text::Severity::warning,
             .message = fmt::format("services.{} runs {} on every node: these are different databases behind one name",
                                    service.name, database),
             .where = service.mode_where,
             .help = "replicas: 1, and a constraint on the node that has the data"}};
  if (service.mode != "replicated") return {};
  if (service.wanted > 1)
    return {
        {.severity = text::Severity::warning,
         .message = fmt::format("services.{} runs {} {} times: tasks with one volume damage each other's files, and "
                                "those with their own are different databases behind one name",
                                service.name, database, service.wanted),
         .where = service.replicas_where.value_or(service.where),
         .help = "replicas: 1; for several servers one service each, with the replication of the database"}};
  if (service.wanted == 1 && service.update_order && service.update_order->text == "start-first" && keeps_data(service))
    return {
        {.severity = text::Severity::warning,
         .message = fmt::format("services.{} starts {} anew before the old task has ended: for a while both write to "
                                "the same files",
                                service.name, database),
         .where = service.update_order->where,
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
