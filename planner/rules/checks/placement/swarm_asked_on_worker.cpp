// Services on workers that query the Swarm API, which only managers answer.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <string>

#include "planner/base/catalogue/plain_image.hpp"
#include "planner/base/docker/constraint.hpp"
#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/image_name.hpp"
#include "planner/base/docker/short_syntax.hpp"
#include "planner/input/stackfile/key_shapes.hpp"
#include "planner/input/traefik/traefik_proxy.hpp"
#include "planner/rules/assumed.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/service_constraints.hpp"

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
         std::ranges::any_of(service.env, [](const model::Pair& each) { return each.name == "SERVICES" && each.value == "1"; });
}

bool has_known_client(const ServiceInFile& in) {
  return std::ranges::any_of(in.stack.services, [&](const model::Service& each) {
    const std::optional<traefik::Endpoint> endpoint = traefik::remote_endpoint_of(each);
    const auto names_it = [&](const model::Pair& variable) {
      return variable.value->find(fmt::format("{}:2375", in.service.key())) != std::string::npos;
    };
    const bool lists_services = is_asker(each.image) || catalogue::image_word(each) == "caddy-docker-proxy";
    return endpoint ? endpoint->host.ends_with(in.service.key()) : lists_services && std::ranges::any_of(each.env, names_it);
  });
}

/// Whatever its constraints are about, no manager of the layout meets them.
bool has_only_workers(const ServiceInFile& in) {
  return in.room != nullptr && in.room->known && in.room->nodes > 0 && !in.room->on_manager;
}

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
  if (is_guess) bearing = {text::Bearing::Kind::condition, "no client asks {} about the Swarm, which only managers know"};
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

}  // namespace

extern const RulePage page;  // swarm_asked_on_worker.md

extern const Rule rule{
    .name = "swarm-asked-on-worker",
    .severity = text::Severity::error,
    .harm = model::Harm::start,
    .only_if = "clients reach {} only on the managers",
    .running = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::swarm_asked_on_worker
