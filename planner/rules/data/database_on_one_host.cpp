// A self-hosted database on one node.
#include <fmt/format.h>

#include "planner/catalogue/database_engines.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/task_nodes.hpp"
#include "planner/text/wording.hpp"

namespace planner::rules::database_on_one_host {
namespace {

constexpr text::SourceFile bad[] = {{"cluster.toml", R"([database]
engine  = "mariadb"
hosting = "self"
host    = "main.internal"

[fra]
a = { managers = 1, workers = 2 }
b = { managers = 1, workers = 2 }
c = { managers = 1, workers = 2 }
)"}};

constexpr text::SourceFile good[] = {{"cluster.toml", R"([database]
engine  = "mariadb"
hosting = "managed"

[fra]
a = { managers = 1, workers = 2 }
b = { managers = 1, workers = 2 }
c = { managers = 1, workers = 2 }
)"}};

std::vector<text::Finding> check(const Facts& facts) {
  const std::optional<model::Database>& database = facts.cluster.database;
  if (!database || database->hosting != model::Hosting::self || database->regions.size() > 1) return {};
  const TaskNodes nodes = task_nodes(facts.cluster);
  if (nodes.count < 2) return {};
  const catalogue::DatabaseEngine& engine = *catalogue::find_database_engine(database->engine);
  return {{.severity = text::Severity::warning,
           .message =
               fmt::format("all services ask one {}{} that you run yourselves: when it is down, so is what runs on {}",
                           engine.product, database->host.empty() ? "" : fmt::format(", {},", database->host),
                           text::counted(nodes.count, model::name_of(nodes.role))),
           .where = database->where,
           .help = "a managed one, or a cluster of it behind one address with what fails over; if that is what the "
                   "address is, allow the rule here with that reason"}};
}

}  // namespace

extern const Rule rule{
    .name = "database-on-one-host",
    .severity = text::Severity::warning,
    .summary = "a self-hosted database in one place is asked by several nodes",
    .why =
        "The decentralized chapter puts storage and databases on 1 server, \"Main\": every other node can be replaced, "
        "this one cannot. Taking the data out of the nodes is no high availability until the data itself has it. "
        "Reported "
        "for hosting = \"self\" with fewer than 2 regions where 2 or more nodes run services; the spec does not say "
        "what is "
        "behind the address.\n"
        "Source: https://book.appread.io/high-availability",
    .fix =
        "A managed database, or three servers of it with a failover and one address in front. Then allow the rule with "
        "that reason.",
    .automatic = by_hand::kDecision,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::database_on_one_host
