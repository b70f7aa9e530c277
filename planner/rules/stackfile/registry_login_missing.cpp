// Images that the nodes cannot pull without the login of whoever deploys.
#include <fmt/format.h>

#include <map>

#include "planner/base/docker/image_name.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::registry_login_missing {
namespace {

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  std::vector<text::Finding> findings;
  std::map<std::string, std::size_t> of_registry;  // one finding for each
  for (const model::Service& service : stack.services) {
    const std::optional<docker::ImageName> image =
        docker::parse_image_name(service.image ? *service.image : docker::with_variables_as(*service.image, "x"));
    if (!image || !docker::asks_for_login(image->registry)) continue;
    if (const auto [known, fresh] = of_registry.try_emplace(image->registry, findings.size()); !fresh) {
      findings[known->second].bearing.services.push_back(service.name);
      continue;
    }
    findings.push_back(
        {.severity = text::Severity::info,
         .message = fmt::format("{} asks for a login, and the nodes have none: without --with-registry-auth only nodes "
                                "that have the image already start tasks of {}",
                                image->registry, service.name),
         .where = service.image.where,
         .place = service.name,
         .help = docker::has_short_login(image->registry)
                     ? "the login ends after 12 hours, and a task that moves later finds no image: give each node the "
                       "credential helper of the registry, or deploy with --with-registry-auth and again twice a day"
                     : "log in, then docker stack deploy --with-registry-auth",
         .bearing = {.things = {image->registry}, .services = {service.name}}});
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
    .page = page,
    .check = check,
};

}  // namespace planner::rules::registry_login_missing
