// Lists what Appwrite itself cannot do on several machines. The verdict counts running tasks, and misses these limits.
#include <algorithm>
#include <string>
#include <utility>

#include "planner/base/docker/image_name.hpp"
#include "planner/input/stackfile/appwrite_database.hpp"
#include "planner/input/stackfile/appwrite_pitfalls.hpp"
#include "planner/input/stackfile/appwrite_services.hpp"
#include "planner/input/stackfile/kept_data.hpp"
#include "planner/input/stackfile/read_service.hpp"
#include "planner/output/report/details/detail_sections.hpp"
#include "planner/output/report/story/story.hpp"
#include "planner/rules/wording/sites.hpp"

namespace planner::report {
namespace {

bool has_schedulers_by_hand(const model::Cluster& cluster) {
  const yaml::YamlValue* services = cluster.compose_source.tree.root().get("services");
  return services != nullptr && std::ranges::any_of(services->entries, [](const yaml::YamlField& entry) {
           return entry.value.find("profiles") != nullptr &&
                  stackfile::is_appwrite_scheduler(stackfile::read_service(entry));
         });
}

/// Returns true for the worker of certificates, unless all machines share its folder.
bool keeps_certificates_to_itself(const stackfile::Stack& stack, const model::Service& service) {
  if (service.entrypoint.empty() || service.entrypoint.front() != "worker-certificates") return false;
  return stackfile::DataPlaces(stack).of(service).reach != stackfile::DataReach::all;
}

/// Returns true if Appwrite's Redis address names a service that is itself a Redis server.
bool has_redis_server(const model::Cluster& cluster, const model::Service& appwrite) {
  const model::Text* given = stackfile::variable_of(appwrite, "_APP_REDIS_HOST");
  const auto server = std::ranges::find(cluster.services, given == nullptr ? "redis" : **given, &model::Service::name);
  if (server == cluster.services.end()) return false;
  const auto image = docker::parse_image_name(*server->image);
  return image && (image->path.ends_with("/redis") || image->path.ends_with("/valkey"));
}

}  // namespace

Section appwrite_limits_section(const rules::Facts& facts) {
  const model::Cluster& cluster = facts.cluster;
  const auto appwrite = std::ranges::find_if(cluster.services, stackfile::is_appwrite);
  if (appwrite == cluster.services.end()) return {};
  Section section{"Limits of Appwrite", {}};
  const auto add = [&](std::string words) { section.blocks.emplace_back(Paragraph{std::move(words), "", "-", 0}); };
  if (const std::string caveat = stackfile::appwrite_database_problem(cluster); !caveat.empty()) add(caveat + ".");
  for (std::string& pitfall : stackfile::appwrite_pitfalls(cluster)) add(std::move(pitfall));
  if (rules::task_nodes(cluster).count < 2) return section.blocks.empty() ? Section() : section;
  if (has_schedulers_by_hand(cluster))
    add("Its schedulers run on one host and stop with it, until you start them on another. The table leaves them out.");
  if (std::ranges::any_of(cluster.services,
                          [&](const model::Service& each) { return keeps_certificates_to_itself(facts.stack, each); }))
    add("It issues certificates only if its worker, its API and the proxy share a folder. These machines share none, "
        "so "
        "give the proxy a certificate yourself.");
  if (!has_redis_server(cluster, *appwrite))
    add("It has one address for Redis and asks no Sentinel, so requests fail during a failover. It was not checked "
        "that "
        "the address then leads to the new primary.");
  else if (cluster.control == model::Control::decentralized)
    add("It needs one Redis for its queues, cache and events, but every host runs its own. Set _APP_REDIS_HOST to a "
        "Redis that all hosts share.");
  return section;
}

}  // namespace planner::report
