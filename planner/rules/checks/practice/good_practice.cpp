// Settings that work, but that experience speaks against.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "planner/base/docker/constraint.hpp"
#include "planner/base/docker/passwords.hpp"
#include "planner/base/docker/read_value.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/model/split_defaults.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/quorum_members.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/only_replica.hpp"

namespace planner::rules::exporter_behind_mesh {

std::vector<text::Finding> check(const ServiceInFile& in) {
  constexpr std::array<std::string_view, 5> names{"cadvisor", "exporter", "glances", "netdata", "telegraf"};
  const model::Service& service = in.service;
  const auto port = std::ranges::find_if(
      service.ports, [](const model::PortMapping& each) { return !each.is_host() && each.published; });
  if (service.mode != "global" || port == service.ports.end()) return {};
  if (std::ranges::none_of(names,
                           [&](std::string_view name) { return service.image->find(name) != std::string::npos; }))
    return {};
  return {
      {.severity = text::Severity::info,
       .message = {fmt::format("services.{} measures its own node, and port {} of each node leads to the task of any",
                               service.name, *port->published),
                   "every scrape shows another node"},
       .where = port->where,
       .help = fmt::format("mode: host for the port; or no port, and Prometheus asks tasks.{}", service.name)}};
}

}  // namespace planner::rules::exporter_behind_mesh

namespace planner::rules::log_without_limit {

std::vector<text::Finding> check(const ServiceInFile& in) {
  const yaml::YamlField* logging = in.written.value.find("logging");
  const yaml::YamlField* driver = logging == nullptr ? nullptr : logging->value.find("driver");
  if (driver == nullptr || docker::read_text(&driver->value) != "json-file") return {};
  const yaml::YamlField* options = logging->value.find("options");
  if (options != nullptr && options->value.find("max-size") != nullptr) return {};
  return {{.severity = text::Severity::info,
           .message = {fmt::format("services.{} writes its log to json-file without max-size", in.service.name),
                       "the file grows until the disk of the node is full"},
           .where = driver->where,
           .help = "options: {max-size: 10m, max-file: \"3\"}; or the driver local, which has a limit"}};
}

}  // namespace planner::rules::log_without_limit

namespace planner::rules::manager_without_need {
namespace {

/// A socket of Docker, or the address of one.
bool asks_docker(const ServiceInFile& in) {
  const auto is_socket = [](const model::Mount& mount) { return mount.source->ends_with("/docker.sock"); };
  if (std::ranges::any_of(in.service.volumes, is_socket)) return true;
  const auto speaks = [](const model::Text& word) {
    return word->find("docker") != std::string::npos || word->find("tcp://") != std::string::npos;
  };
  return std::ranges::any_of(in.service.env,
                             [](const model::Pair& each) { return each.name == "DOCKER_HOST" && each.has_value(); }) ||
         std::ranges::any_of(in.service.command, speaks);
}

}  // namespace

std::vector<text::Finding> check(const ServiceInFile& in) {
  const auto on_managers = std::ranges::find_if(in.service.constraints, [](const model::Text& entry) {
    const std::optional<docker::Constraint> constraint = docker::parse_constraint(*entry);
    return constraint && constraint->key == "node.role" && constraint->equal && constraint->value == "manager";
  });
  if (on_managers == in.service.constraints.end() || asks_docker(in)) return {};
  const std::optional<std::string> apart = pin_apart(in.service, in.layout);
  return {
      {.severity = text::Severity::info,
       .message = {fmt::format("services.{} runs on managers only, and does not use the Swarm API", in.service.name),
                   "it takes memory and disk from the nodes that keep the Swarm alive"},
       .where = on_managers->where,
       .help = "use node.role == worker; for data on " +
               (apart ? "its nodes, " + *apart : "one node, pin it with a label: node.labels.data == NAME")}};
}

}  // namespace planner::rules::manager_without_need

namespace planner::rules::password_in_environment {

std::vector<text::Finding> check(const ServiceInFile& in) {
  std::vector<text::Finding> findings;
  const auto look = [&](std::string_view name, std::string_view value, const text::SourceRange& where) {
    if (docker::holds_password(name, value))
      findings.push_back(
          {.severity = text::Severity::info,
           .message = {"services." + in.service.name,
                       fmt::format("the value of {} is in this file, and docker service inspect prints it",
                                   text::shortened(name))},
           .where = where,
           .help = fmt::format("a secret, with {}_FILE: /run/secrets/NAME where the image reads that; or "
                               "a variable of the deploy",
                               text::shortened(name))});
  };
  for (const auto& [name, value] : model::split_defaults(in.service.env))
    if (value) look(*name, docker::escape_dollars(*value), name.where);
  return findings;
}

}  // namespace planner::rules::password_in_environment

namespace planner::rules::start_first_unchecked {

std::vector<text::Finding> check(const ServiceInFile& in) {
  const model::Service& service = in.service;
  if (service.update_order() != "start-first") return {};
  if (service.healthcheck) return {};
  return {{.severity = text::Severity::info,
           .message = {fmt::format("services.{} updates start-first without a health check", service.name),
                       "the old task ends as soon as the new process exists, not when it answers"},
           .where = service.update_order().where,
           .help = "add a healthcheck, unless the image has one"}};
}

}  // namespace planner::rules::start_first_unchecked

namespace planner::rules::update_restarts_only_replica {
namespace {

/// The rule update-restarts-all-replicas reports the services that have update settings without an order.
bool may_accept_gap(const model::Service& service) { return !leaves_update_order_open(service); }

}  // namespace

std::vector<text::Finding> check(const FileAndLayout& in) {
  return hints_on_only_replicas(updated_stack(in, quorums_of(in.stack, in.layout.quorums)), in, may_accept_gap);
}

}  // namespace planner::rules::update_restarts_only_replica
