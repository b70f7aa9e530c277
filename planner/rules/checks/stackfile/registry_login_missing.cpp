// Images that the nodes cannot pull without the login of whoever deploys.
#include <fmt/format.h>

#include <map>

#include "planner/base/docker/image_name.hpp"
#include "planner/input/stackfile/own_registries.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::registry_login_missing {
namespace {

text::Finding login_expires(const std::string& registry, const model::Service& service) {
  return {
      .message = {fmt::format("the login for {} that Swarm stores at each deploy expires after 12 hours", registry),
                  fmt::format("after that, {} cannot start on a node that does not have its image yet", service.name)},
      .help =
          "deploy with --with-registry-auth. Every few hours, log in again on a manager and run docker service "
          "update --with-registry-auth for each service. Or pull the images on every node after each deploy",
      .bearing = {.kind = text::Bearing::Kind::condition,
                  .clause = "every node has the image of {}, or Swarm's registry login is under 12 hours old",
                  .services = {service.name}}};
}

text::Finding login_is_missing(const std::string& registry, const model::Service& service) {
  return {
      .message = {fmt::format("{} asks for a login, and the nodes have none", registry),
                  fmt::format("without --with-registry-auth only nodes that have the image already start tasks of {}",
                              service.name)},
      .help = "log in, then docker stack deploy --with-registry-auth, with a login that does not expire",
      .bearing = {.things = {registry}, .services = {service.name}}};
}

/// One finding for each registry.
std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  std::vector<text::Finding> findings;
  std::map<std::string, std::size_t> of_registry;
  for (const model::Service& service : stack.services) {
    const std::optional<docker::ImageName> image = stackfile::image_name_of(service);
    if (!image || !docker::asks_for_login(image->registry)) continue;
    if (const auto [known, fresh] = of_registry.try_emplace(image->registry, findings.size()); !fresh) {
      findings[known->second].bearing.services.push_back(service.name);
      continue;
    }
    text::Finding finding = docker::has_short_login(image->registry) ? login_expires(image->registry, service)
                                                                     : login_is_missing(image->registry, service);
    finding.severity = text::Severity::info;
    finding.where = service.image.where;
    finding.place = service.name;
    findings.push_back(std::move(finding));
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // registry_login_missing.md

extern const Rule rule{
    .name = "registry-login-missing",
    .severity = text::Severity::info,
    .harm = model::Harm::start,
    .only_if = "every node can pull images from {}, which asks for a login",
    .running = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::registry_login_missing
