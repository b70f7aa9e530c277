// Images that a node cannot pull.
#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "planner/base/catalogue/plain_image.hpp"
#include "planner/base/catalogue/product.hpp"
#include "planner/base/docker/image_name.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/input/stackfile/own_registries.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::image_missing {

std::vector<text::Finding> check(const ServiceInFile& in) {
  std::vector<text::Finding> findings;
  const model::Service& service = in.service;
  const auto names_image = [&](const stackfile::StackFile& stack) {
    if (&stack == &in.stack) return false;
    return std::ranges::any_of(stack.services, [&](const model::Service& other) {
      return other.name == service.name && other.image.is_given();
    });
  };
  if (service.image.is_given() || std::ranges::any_of(in.files, names_image)) return findings;
  findings.push_back(
      {.message = {fmt::format("services.{} has no image, and Swarm builds none", service.name),
                   "docker stack deploy refuses the service unless another file of the same deployment names one"},
       .where = service.where,
       .help = "push the image to a registry that every node reaches, and set image to its name and tag"});
  return findings;
}

}  // namespace planner::rules::image_missing

namespace planner::rules::image_withdrawn {
namespace {

/// A variable may stand for the tag. One that stands for the registry may name a mirror.
bool is_on_docker_hub(const model::Service& service) {
  const std::string written =
      docker::default_of(*service.image).value_or(docker::with_variables_as(*service.image, "x"));
  const std::optional<docker::ImageName> name = docker::parse_image_name(written);
  return name && name->registry == "docker.io" &&
         name->path == catalogue::image_owner(service) + "/" + catalogue::image_word(service);
}

bool is_withdrawn(const catalogue::Publisher& publisher, const model::Service& service) {
  const std::string owner = catalogue::image_owner(service), tag = catalogue::image_tag(service);
  const bool is_kept = catalogue::has_name(publisher.kept_tags, tag.empty() ? "latest" : tag);
  return !is_kept && (catalogue::has_name(publisher.withdrawn, owner + "/*") ||
                      catalogue::has_name(publisher.withdrawn, owner + "/" + catalogue::image_word(service)));
}

}  // namespace

std::vector<text::Finding> check(const ServiceInFile& in) {
  const model::Service& service = in.service;
  const catalogue::Publisher* publisher = catalogue::find_publisher(catalogue::image_owner(service));
  if (publisher == nullptr || !is_withdrawn(*publisher, service) || !is_on_docker_hub(service)) return {};
  return {{.severity = text::Severity::info,
           .message = fmt::format("services.{} cannot start on a node that does not have its image yet, because {}",
                                  service.name, publisher->withdrawal),
           .where = service.image.where,
           .help = fmt::format("use {}", publisher->instead)}};
}

}  // namespace planner::rules::image_withdrawn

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

}  // namespace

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

}  // namespace planner::rules::registry_login_missing
