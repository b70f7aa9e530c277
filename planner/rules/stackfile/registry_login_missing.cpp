// Images that the nodes cannot pull without the login of whoever deploys.
#include <fmt/format.h>

#include <set>

#include "planner/docker/image_name.hpp"
#include "planner/docker/registries.hpp"
#include "planner/docker/template.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::registry_login_missing {
namespace {

constexpr text::SourceFile bad[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: example.azurecr.io/shop/api:3
)"}};

constexpr text::SourceFile good[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: ghcr.io/example/api:3
)"}};

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  std::vector<text::Finding> findings;
  std::set<std::string> seen;  // one line for each registry
  for (const stackfile::StackFileService& service : stack.services) {
    if (!service.image) continue;
    const std::optional<docker::ImageName> image =
        docker::parse_image_name(docker::with_variables_as(service.image->text, "x"));
    if (!image || !docker::asks_for_login(image->registry) || !seen.insert(image->registry).second) continue;
    findings.push_back(
        {.severity = text::Severity::info,
         .message = fmt::format("{} asks for a login, and the nodes have none: without --with-registry-auth only nodes "
                                "that have the image already start tasks of {}",
                                image->registry, service.name),
         .where = service.image->where,
         .place = service.name,
         .help = docker::has_short_login(image->registry)
                     ? "the login ends after 12 hours, and a task that moves later finds no image: give each node the "
                       "credential helper of the registry, or deploy with --with-registry-auth and again twice a day"
                     : "log in, then docker stack deploy --with-registry-auth"});
  }
  return findings;
}

}  // namespace

extern const Rule rule{
    .name = "registry-login-missing",
    .severity = text::Severity::info,
    .summary = "an image from a registry that asks for a login",
    .why =
        "Each node pulls images by itself. The client sends its own login along only with `--with-registry-auth`; "
        "without it tasks are rejected with \"No such image\" on every node that does not have the image yet, which "
        "shows "
        "when a node is added or lost. Reported for registries of cloud providers that ask unless they were opened; "
        "whether your own registry asks, no file says.\n"
        "Source: https://docs.docker.com/reference/cli/docker/stack/deploy/",
    .fix = "Deploy with `--with-registry-auth`, each time, or log in on every node.",
    .automatic = by_hand::kElsewhere,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::registry_login_missing
