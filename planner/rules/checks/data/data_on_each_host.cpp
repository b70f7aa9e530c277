// Reports databases and applications of a decentralized plan of which each service host would have its own data.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/catalogue/served_product.hpp"
#include "planner/input/stackfile/appwrite_database.hpp"
#include "planner/input/stackfile/kept_data.hpp"
#include "planner/input/systems/traps.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/wording/sites.hpp"

namespace planner::rules::data_on_each_host {
namespace {

bool is_declared_member(const model::Cluster& cluster, const model::Service& service) {
  return std::ranges::any_of(cluster.quorums, [&](const model::DataQuorum& quorum) {
    return !quorum.assumed && std::ranges::count(quorum.services, service.name) > 0;
  });
}

/// Appwrite's Compose file brings databases that [database] replaces.
bool is_replaced(const model::Cluster& cluster, const model::Service& service) {
  return stackfile::is_bundled_beside_managed(cluster, service) &&
         std::ranges::none_of(cluster.roles, [&](const model::ServiceRole& role) {
           return std::ranges::count(role.uses, service.name) > 0;
         });
}

/// Returns the fix if the hosts' copies of the service cannot have the same data, and otherwise an empty string.
std::string fix_for(const Facts& facts, const model::Service& service, const catalogue::Product& product) {
  if (systems::is_database_without_replication(service)) {
    if (is_replaced(facts.cluster, service)) return {};
    return "remove the service, run the database outside the service hosts, and describe it under [database]";
  }
  const stackfile::KeptData data = stackfile::DataPlaces(facts.stack).of(service);
  if (product.role != catalogue::Role::application || !data.must_last || data.reach != stackfile::DataReach::node)
    return {};
  return "run it on one host, or pin it to a node of a Swarm";
}

std::vector<text::Finding> check(const Facts& facts) {
  const model::Cluster& cluster = facts.cluster;
  if (cluster.control != model::Control::decentralized) return {};
  const int hosts = task_nodes(cluster).count;
  if (hosts < 2) return {};
  std::vector<text::Finding> findings;
  for (const model::Service& service : facts.stack.services) {
    const catalogue::Product* product = catalogue::product_served(service);
    if (product == nullptr || model::is_run_once(service) || is_declared_member(cluster, service)) continue;
    if (stackfile::stated_reach(service) == stackfile::DataReach::none) continue;
    const std::string fix = fix_for(facts, service, *product);
    if (fix.empty()) continue;
    findings.push_back(
        {.message = {fmt::format("services.{} runs a separate {} on each of {} service hosts", service.name,
                                 product->name, hosts),
                     "what a user writes through one host is missing on the others, and is lost with that host"},
         .where = service.where,
         .place = service.name,
         .help = fmt::format("{}. If its data may differ and be lost, write data = \"disposable\" under [services.{}]",
                             fix, service.name),
         .services = {service.name},
         .settings = {{facts.stack.name, service.key(), ""}}});
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // data_on_each_host.md

extern const Rule rule{
    .name = "data-on-each-host",
    .severity = text::Severity::error,
    .harm = model::Harm::none,
    .stops_stack = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::data_on_each_host
