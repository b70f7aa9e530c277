// Services that use the Docker socket of their node.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <string>

#include "planner/base/catalogue/plain_image.hpp"
#include "planner/base/docker/constraint.hpp"
#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/image_name.hpp"
#include "planner/base/docker/read_value.hpp"
#include "planner/base/docker/short_syntax.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/input/stackfile/appwrite_services.hpp"
#include "planner/input/stackfile/key_shapes.hpp"
#include "planner/input/traefik/traefik_proxy.hpp"
#include "planner/rules/assumed.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/service_constraints.hpp"

namespace planner::rules::docker_socket_unpinned {
namespace {

/// A plan constrains a service to workers unless its user says otherwise, so that is no choice.
bool asks_for_role(const ServiceInFile& in) {
  return std::ranges::any_of(in.service.constraints, [&](const model::Text& entry) {
    const std::optional<docker::Constraint> constraint = docker::parse_constraint(*entry);
    if (!constraint || !constraint->key.ends_with("role")) return false;
    return !in.stack.planned || constraint->key != "node.labels.role" || constraint->value != "worker";
  });
}

bool is_kept_on_workers(const model::Service& service) {
  return std::ranges::any_of(service.constraints, [](const model::Text& entry) {
    const std::optional<docker::Constraint> constraint = docker::parse_constraint(*entry);
    return constraint && constraint->key == "node.labels.role" && constraint->value == "worker";
  });
}

constexpr const char* kActiveManagers =
    " (the managers are drained, so also write managers = { availability = \"active\" } in [defaults] of the spec)";

bool has_drained_managers(const model::Cluster& layout) {
  const auto runs_tasks = [](const model::Pool& pool) {
    return pool.role == model::Role::manager && pool.availability == model::Availability::active;
  };
  return !layout.live && !layout.topology.pools.empty() && std::ranges::none_of(layout.topology.pools, runs_tasks);
}

}  // namespace

std::vector<text::Finding> check(const ServiceInFile& in) {
  std::vector<text::Finding> findings;
  const model::Service& service = in.service;
  if (service.mode != "replicated" || model::is_run_once(service) || is_pinned(service) || asks_for_role(in))
    return findings;
  const auto socket =
      std::ranges::find_if(service.volumes, [](const model::Mount& m) { return m.source->ends_with("/docker.sock"); });
  if (socket == service.volumes.end()) return findings;
  findings.push_back(
      {.severity = text::Severity::warning,
       .message = {fmt::format("services.{} mounts the Docker socket and may run on any {}", service.name,
                               in.stack.planned ? "worker" : "node"),
                   "it sees only the containers of that node, and on a worker it cannot list the Swarm's services"},
       .where = socket->where,
       .help = fmt::format(
           "if it needs the Swarm API, add the constraint node.role == manager{}. If it monitors or manages the "
           "containers of every node, set mode: global. Otherwise pin it to one node with a label",
           has_drained_managers(in.layout) ? kActiveManagers : "")});
  if (is_kept_on_workers(service) || has_drained_managers(in.layout))
    findings.back().bearing = {.kind = text::Bearing::Kind::condition,
                               .clause = "you can run {} on a worker, whose Docker socket cannot list services"};
  return findings;
}

}  // namespace planner::rules::docker_socket_unpinned

namespace planner::rules::executor_cannot_find_itself {
namespace {

constexpr int kFirstMinorThatLooks = 17;

bool looks_for_itself(const model::Service& service) {
  return service.image->find("openruntimes/executor") != std::string::npos &&
         !stackfile::is_executor_before(service, kFirstMinorThatLooks);
}

/// `container` is the known part of the container's name, and `keys` is the YAML of the service. Docker's filter
/// matches any part of a name. Swarm's templates for the service and the task expand to such a part.
std::vector<text::Finding> check_hostname(const model::Service& service, const yaml::YamlValue& keys,
                                          const std::string& container, bool stack_known) {
  const model::Text hostname = docker::read_text(keys.get("hostname"));
  if (!looks_for_itself(service) || hostname.how() == model::Given::at_deploy) return {};
  const auto has = [&](std::string_view part) { return hostname->find(part) != std::string::npos; };
  if (!hostname->empty() && container.find(*hostname) != std::string::npos) return {};
  if (has(".Task.Name") || has(".Task.ID") || has(".Service.Name")) return {};
  if (!stack_known && hostname->ends_with("_" + service.name)) return {};
  const std::string& name = service.declared_name();
  return {
      {.severity = hostname.is_assumed() ? text::Severity::warning : text::Severity::error,
       .message = text::service_that(
           name, fmt::format("is Appwrite's executor, which looks for a container with its host name. {} part of the "
                             "container's name, so it stops with \"Own container not found\" and no function runs",
                             hostname->empty() ? "Without hostname, that is an ID and not" : *hostname + " is not")),
       .where = service.where,
       .place = name,
       .help = fmt::format("write hostname: {0} in the compose or stack file, without a container_name, and set "
                           "_APP_EXECUTOR_HOST=http://{0}/v1",
                           name)}};
}

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  if (facts.cluster.live) return findings;
  const bool on_hosts = facts.cluster.control == model::Control::decentralized;
  const yaml::YamlValue* written = facts.cluster.compose_source.tree.root().get("services");
  for (const model::Service& service : facts.cluster.services) {
    if (!looks_for_itself(service)) continue;
    const yaml::YamlValue* keys = on_hosts && written != nullptr ? written->get(service.name) : nullptr;
    const model::Text own_name = docker::read_text(keys == nullptr ? nullptr : keys->get("container_name"));
    if (own_name.how() == model::Given::at_deploy) continue;
    const std::string container = !on_hosts ? stackfile::deployed_name(facts.stack.name, service.name)
                                  : own_name
                                      ? *own_name
                                      : fmt::format("{}-{}-1", text::lower_case(facts.cluster.name), service.name);
    for (text::Finding& finding : check_hostname(service, service.other_keys, container, true))
      findings.push_back(std::move(finding));
  }
  return findings;
}

std::vector<text::Finding> check(const ServiceInFile& in) {
  return check_hostname(in.service, in.written.value, "_" + in.service.name, false);
}

}  // namespace planner::rules::executor_cannot_find_itself

namespace planner::rules::swarm_asked_on_worker {
namespace {

/// These images only query the Swarm API; their installation guides constrain them to managers.
bool is_asker(const model::Text& image) {
  constexpr std::array<std::string_view, 5> images{"containrrr/shepherd", "crazymax/swarm-cronjob",
                                                   "dockersamples/visualizer", "mazzolino/shepherd",
                                                   "swarmpit/swarmpit"};
  const std::optional<docker::ImageName> name = docker::parse_image_name(image.value_or(""));
  return name && std::ranges::find(images, docker::hub_path(*name)) != images.end();
}

bool asks(const model::Service& service) {
  if (std::ranges::none_of(service.volumes, [](const model::Mount& m) { return m.source->ends_with("/docker.sock"); }))
    return false;
  return is_asker(service.image) || (traefik::providers_of(service).services && !traefik::remote_endpoint_of(service));
}

/// A socket proxy lists services only with this variable.
bool passes_on_questions(const model::Service& service) {
  return catalogue::image_word(service).ends_with("socket-proxy") &&
         std::ranges::any_of(service.env,
                             [](const model::Pair& each) { return each.name == "SERVICES" && each.value == "1"; });
}

bool has_known_client(const ServiceInFile& in) {
  return std::ranges::any_of(in.stack.services, [&](const model::Service& each) {
    const std::optional<traefik::Endpoint> endpoint = traefik::remote_endpoint_of(each);
    const auto names_it = [&](const model::Pair& variable) {
      return variable.value->find(fmt::format("{}:2375", in.service.key())) != std::string::npos;
    };
    const bool lists_services = is_asker(each.image) || catalogue::image_word(each) == "caddy-docker-proxy";
    return endpoint ? endpoint->host.ends_with(in.service.key())
                    : lists_services && std::ranges::any_of(each.env, names_it);
  });
}

/// Whatever its constraints are about, no manager of the layout meets them.
bool has_only_workers(const ServiceInFile& in) {
  return in.room != nullptr && in.room->known && in.room->nodes > 0 && !in.room->on_manager;
}

}  // namespace

std::vector<text::Finding> check(const ServiceInFile& in) {
  const model::Service& service = in.service;
  const model::Text* worker = held_to_role(service, "worker");
  const bool always = worker != nullptr || has_only_workers(in);
  const bool anywhere = service.mode == "global" && !is_pinned(service) && !runs_only_on_managers(service);
  if ((!always && !anywhere) || !(asks(service) || (always && passes_on_questions(service)))) return {};
  const std::string runs = worker != nullptr ? "is constrained to workers by " + text::shortened(**worker)
                           : always          ? "may run only on workers of this layout"
                                             : "runs on every node, workers too";
  text::Bearing bearing;
  if (!always && !std::ranges::all_of(service.ports, &model::PortMapping::is_host))
    bearing = {text::Bearing::Kind::condition, "no task of {} runs on a worker"};
  const bool is_guess = !asks(service) && !has_known_client(in);
  if (is_guess)
    bearing = {text::Bearing::Kind::condition, "no client asks {} about the Swarm, which only managers know"};
  return {unless_set(
      always && !is_guess && any_assumed(service.constraints),
      {.severity = is_guess ? text::Severity::info
                   : always ? text::Severity::error
                            : text::Severity::warning,
       .message = text::service_that(
           service.name,
           {fmt::format("lists the Swarm's services through the Docker socket and {}", runs),
            fmt::format("a worker answers that it is not a manager, and {} finds no service", service.name)}),
       .where = worker != nullptr ? worker->where
                : always          ? service.where
                                  : service.mode.where,
       .help = fmt::format("{}. Or run a socket proxy on the managers, and use its address as the endpoint",
                           in.stack.planned ? "set on = \"manager\" in the spec, and do not drain the managers"
                                            : "add the constraint node.role == manager"),
       .bearing = std::move(bearing)})};
}

}  // namespace planner::rules::swarm_asked_on_worker
