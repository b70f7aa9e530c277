// A database whose port every node publishes.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "planner/docker/image_name.hpp"
#include "planner/docker/template.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::database_on_mesh {
namespace {

constexpr text::SourceFile bad[] = {{"stack.yml", R"(version: "3.8"
services:
  db:
    image: postgres:16
    ports: ["5432:5432"]
)"}};

constexpr text::SourceFile good[] = {{"stack.yml", R"(version: "3.8"
services:
  db:
    image: postgres:16
)"}};

bool is_database(const stackfile::StackFileService& service) {
  constexpr std::array<std::string_view, 20> databases{
      "cassandra", "clickhouse-server", "couchdb",    "elasticsearch", "influxdb",    "mariadb", "memcached",
      "mongo",     "mongodb",           "mysql",      "neo4j",         "opensearch",  "percona", "pgvector",
      "postgis",   "postgres",          "postgresql", "redis",         "timescaledb", "valkey"};
  if (!service.image) return false;
  const auto image = docker::parse_image_name(docker::default_of(service.image->text).value_or(""));
  return image && std::ranges::find(databases, image->path.substr(image->path.rfind('/') + 1)) != databases.end();
}

std::vector<text::Finding> check(const ServiceInFile& in) {
  const stackfile::StackFileService& service = in.service;
  const auto port = std::ranges::find_if(
      service.ports, [](const stackfile::StackPort& each) { return !each.host && each.published != 0; });
  if (port == service.ports.end() || !is_database(service)) return {};
  return {
      {.severity = text::Severity::info,
       .message = fmt::format("services.{} is a database, and every node answers on port {}: whoever reaches 1 node "
                              "reaches it",
                              service.name, port->published),
       .where = port->where,
       .help = fmt::format("leave the port out: services on one network reach {}:{}", service.name, port->target)}};
}

}  // namespace

extern const Rule rule{
    .name = "database-on-mesh",
    .severity = text::Severity::info,
    .summary = "a database port that the routing mesh publishes",
    .why =
        "The routing mesh opens a published port on every node of the Swarm, on all of its addresses, and "
        "Docker's own rules for the firewall come before those of ufw. Services on one network need no "
        "published port.\nSource: https://docs.docker.com/engine/network/packet-filtering-firewalls/",
    .fix = "Take the port out. For yourself, open it for a while: docker service update --publish-add.",
    .automatic = by_hand::kDecision,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::database_on_mesh
