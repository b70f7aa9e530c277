// Reports the data of a decentralized plan of which each service host would have its own copy, or to which all write.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/catalogue/served_product.hpp"
#include "planner/input/stackfile/appwrite_database.hpp"
#include "planner/input/stackfile/kept_data.hpp"
#include "planner/input/stackfile/sqlite_file.hpp"
#include "planner/input/systems/known_systems.hpp"
#include "planner/input/systems/traps.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/local_data.hpp"
#include "planner/rules/services/only_copies.hpp"
#include "planner/rules/services/sole_writer.hpp"
#include "planner/rules/wording/sites.hpp"

namespace planner::rules::data_on_each_host {
namespace {

/// Appwrite's Compose file brings databases that [database] replaces.
bool is_replaced(const model::Cluster& cluster, const model::Service& service) {
  return stackfile::is_bundled_beside_managed(cluster, service) &&
         std::ranges::none_of(cluster.roles, [&](const model::ServiceRole& role) {
           return std::ranges::count(role.uses, service.name) > 0;
         });
}

/// Returns what the hosts do to the data of the service, or nullopt if that is safe.
std::optional<text::Statement> harm_to(const model::Service& service, const stackfile::DataPlaces& places,
                                       const application::DataNeed& need, int hosts) {
  if (model::is_run_once(service) || stackfile::stated_reach(service) == stackfile::DataReach::none)
    return std::nullopt;
  const catalogue::Product* product = catalogue::product_served(service);
  for (const SoleFiles& files : sole_files_of(service, places))
    if (files.is_shared)
      return text::Statement(fmt::format("services.{} runs {} on each of {} service hosts, on {}", service.name,
                                         product->name, hosts, files.name),
                             "they damage each other's files");
  if (need.is_replicated) return std::nullopt;
  constexpr const char* kResult =
      "what a user writes through one host is missing on the others, and is lost with that host";
  if (const stackfile::KeptData kept = places.of(service); kept.must_last && kept.reach == stackfile::DataReach::node)
    return text::Statement(
        fmt::format("services.{} runs a separate {} on each of {} service hosts", service.name, product->name, hosts),
        kResult);
  const std::optional<LocalData> local = local_data_of(service, places, need);
  if (!local || local->data.reach != stackfile::DataReach::node) return std::nullopt;
  return text::Statement(fmt::format("services.{} has its own copy of {} on each of {} service hosts", service.name,
                                     local->data.name, hosts),
                         kResult);
}

std::string fix_for(const model::Service& service) {
  const std::string table = "services." + toml_text::toml_key(service.name).text();
  const std::string line = fmt::format("write this under [{}] in the spec:\n{}", table, kDisposableLine.in_spec);
  const auto is_cache = [&](const model::Mount& mount) { return looks_like_cache(service, mount); };
  if (!service.volumes.empty() && std::ranges::all_of(service.volumes, is_cache))
    return "if the hosts need the same data, run it outside them. If its data may differ and be lost, " + line;
  const char* elsewhere =
      systems::is_store(service)
          ? "remove the service, run it outside the service hosts, and add [database] to the spec for a database"
      : systems::must_write_alone(service) || stackfile::find_sqlite(service)
          ? "run it on one host, or pin it to a node of a Swarm"
          : "keep the data on storage that all hosts share, or pin the service to a node of a Swarm";
  return fmt::format("{}. If its data may differ and be lost, {}", elsewhere, line);
}

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  const model::Cluster& cluster = facts.cluster;
  if (cluster.control != model::Control::decentralized) return {};
  const int hosts = task_nodes(cluster).count;
  if (hosts < 2) return {};
  const stackfile::DataPlaces places(facts.stack);
  const application::DataNeeds needs = data_needs_of(facts);
  std::vector<text::Finding> findings;
  for (const model::Service& service : facts.stack.services) {
    if (service.count() == 0 || is_replaced(cluster, service)) continue;
    if (std::optional<text::Statement> harm = harm_to(service, places, needs.at(service.name), hosts))
      findings.push_back({.message = std::move(*harm),
                          .where = service.where,
                          .place = service.name,
                          .help = fix_for(service),
                          .has_lines = true,
                          .services = {service.name},
                          .settings = {{facts.stack.name, service.key(), ""}}});
  }
  return findings;
}

}  // namespace planner::rules::data_on_each_host
