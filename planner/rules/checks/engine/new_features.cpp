// Settings that an old engine or client does not have.
#include <fmt/format.h>

#include "planner/base/docker/address.hpp"
#include "planner/base/docker/engine_facts.hpp"
#include "planner/base/docker/read_value.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::addresses_too_new_for_engine {

std::vector<text::Finding> check(const Facts& facts) {
  constexpr const docker::EngineFact& fact = docker::engine_fact("overlay-needs-ipv4");
  const model::Cluster& cluster = facts.cluster;
  if (cluster.control != model::Control::centralized) return {};
  if (docker::holds_on_any(fact, cluster.engines) != docker::Holds::yes) return {};
  for (const model::Node& node : cluster.topology.nodes) {
    const model::Pool& pool = cluster.topology.pools[node.pool];
    const std::optional<docker::Subnet> address = docker::parse_subnet(node.address);
    if (!pool.in_swarm || !address || address->v4) continue;
    return {{.message = {fmt::format("{} has the address {}, and engine {} connects nodes only through IPv4", node.id,
                                     node.address, docker::worst(fact, cluster.engines)->version),
                         "tasks on two nodes cannot reach each other"},
             .where = pool.where,
             .place = node.id,
             .help = fmt::format("give every node an IPv4 address, or upgrade every engine to {} or later",
                                 docker::over_since(fact))}};
  }
  return {};
}

}  // namespace planner::rules::addresses_too_new_for_engine

namespace planner::rules::file_too_new_for_client {
namespace {

struct Format {
  int minor = 0;  // 3.N
  const docker::EngineFact& unknown;
};

constexpr Format kFormats[] = {{10, docker::engine_fact("format-3.10-unknown")},
                               {11, docker::engine_fact("format-3.11-unknown")},
                               {12, docker::engine_fact("format-3.12-unknown")},
                               {13, docker::engine_fact("format-3.13-unknown")}};

std::string client_of(const docker::EngineFact& fact, const model::Cluster& layout) {
  return fmt::format("the docker client of engine {}", docker::worst_manager(fact, layout.engines)->version);
}

bool holds(const docker::EngineFact& fact, const model::Cluster& layout) {
  return docker::holds_on_manager(fact, layout.engines) == docker::Holds::yes;
}

/// A file without a version has the newest that the client knows; clients that know no later one than 3.9 want it said.
void look_at_version(const FileAndLayout& in, std::vector<text::Finding>& findings) {
  const stackfile::StackFile& stack = in.stack;
  const bool missing = !stack.version_where;
  for (const Format& format : kFormats) {
    if (missing ? format.minor != kFormats[0].minor : format.minor != stack.version) continue;
    if (!holds(format.unknown, in.layout)) continue;
    findings.push_back({.severity = text::Severity::warning,
                        .message = missing ? fmt::format("the file does not say its version: {} refuses it",
                                                         client_of(format.unknown, in.layout))
                                           : fmt::format("the file is of version 3.{}: {} refuses it", stack.version,
                                                         client_of(format.unknown, in.layout)),
                        .where = stack.version_where.value_or(text::SourceRange{}),
                        .help = "version: \"3.8\"; or deploy with a newer client"});
  }
}

}  // namespace

std::vector<text::Finding> check(const FileAndLayout& in) {
  std::vector<text::Finding> findings;
  look_at_version(in, findings);
  constexpr const docker::EngineFact& no_jobs = docker::engine_fact("jobs-unknown");
  for (const model::Service& service : in.stack.services)
    if (service.is_job() && holds(no_jobs, in.layout))
      findings.push_back(
          {.severity = text::Severity::warning,
           .message = {fmt::format("services.{} is a {}", service.name, *service.mode),
                       fmt::format("{} does not know this mode and refuses the file", client_of(no_jobs, in.layout))},
           .where = service.mode.where,
           .place = service.name,
           .help = fmt::format("deploy with a client of {} or later, or use {}", docker::over_since(no_jobs),
                               no_jobs.cure)});
  return findings;
}

}  // namespace planner::rules::file_too_new_for_client

namespace planner::rules::generic_resource_on_old_engine {

std::vector<text::Finding> check(const ServiceInFile& in) {
  constexpr const docker::EngineFact& named = docker::engine_fact("generic-resources-rejected");
  constexpr const docker::EngineFact& fact = docker::engine_fact("discrete-resources-rejected");
  const model::Service& service = in.service;
  const auto generic = service.reserved().generic_amounts();
  if (generic.empty() || docker::holds_on_manager(fact, in.layout.engines) != docker::Holds::yes) return {};
  const bool any = docker::holds_on_manager(named, in.layout.engines) == docker::Holds::yes;
  return {
      {.message = text::service_that(
           service.name,
           {fmt::format("reserves {}", text::shortened(generic.front().first)),
            fmt::format("a manager with engine {} rejects its tasks as soon as anything changes on their node, such as "
                        "a label or a network{}",
                        docker::worst_manager(any ? named : fact, in.layout.engines)->version,
                        any ? "" : ", if the node has the resource as a number and a task takes less than all")}),
       .where = service.where,
       .help = fmt::format("upgrade the managers to {} or later; or pin the service to these nodes by a label, with "
                           "max_replicas_per_node",
                           docker::over_since(fact))}};
}

}  // namespace planner::rules::generic_resource_on_old_engine

namespace planner::rules::subpath_ignored {

std::vector<text::Finding> check(const ServiceInFile& in) {
  std::vector<text::Finding> findings;
  constexpr const docker::EngineFact& fact = docker::engine_fact("subpath-ignored");
  const yaml::YamlField* volumes = in.written.value.find("volumes");
  if (volumes == nullptr || docker::holds_on_manager(fact, in.layout.engines) == docker::Holds::no) return findings;
  const model::EngineGroup* engine = docker::worst_manager(fact, in.layout.engines);
  const std::string since = docker::over_since(fact);
  const std::string client = engine != nullptr && !engine->version.empty() ? engine->version : "before " + since;
  for (const yaml::YamlValue& mount : volumes->value.items) {
    const yaml::YamlField* options = mount.find("volume");
    const yaml::YamlField* path = options == nullptr ? nullptr : options->value.find("subpath");
    if (path == nullptr || docker::read_text(&path->value)->empty()) continue;
    findings.push_back(
        {.severity = text::Severity::warning,
         .message = {fmt::format("services.{} mounts the folder {} of a volume", in.service.name,
                                 text::shortened(path->value.text)),
                     fmt::format(
                         "a docker client {} leaves subpath out without a word, and the service gets the whole volume",
                         client)},
         .where = path->where,
         .help = fmt::format("a volume of its own for the service; or deploy with a client of {} or later", since)});
  }
  return findings;
}

}  // namespace planner::rules::subpath_ignored
