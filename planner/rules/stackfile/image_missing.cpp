// A service without an image.
#include <fmt/format.h>

#include <algorithm>

#include "planner/rules/rule.hpp"

namespace planner::rules::image_missing {
namespace {

constexpr text::SourceFile bad[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    init: true
)"}};

constexpr text::SourceFile good[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
)"}};

std::vector<text::Finding> check(const ServiceInFile& in) {
  std::vector<text::Finding> findings;
  const stackfile::StackFileService& service = in.service;
  const auto names_image = [&](const stackfile::StackFile& stack) {
    if (&stack == &in.stack) return false;
    return std::ranges::any_of(stack.services, [&](const stackfile::StackFileService& other) {
      return other.name == service.name && other.image;
    });
  };
  if (service.image || std::ranges::any_of(in.files, names_image)) return findings;
  findings.push_back({.message = fmt::format("services.{} has no image, and Swarm builds none: the service is refused "
                                             "unless another file of the same deployment names one",
                                             service.name),
                      .where = service.where,
                      .help = "image: a registry that every node reaches, with the tag that was pushed"});
  return findings;
}

}  // namespace

extern const Rule rule{
    .name = "image-missing",
    .severity = text::Severity::error,
    .refused = true,
    .wider = true,
    .summary = "a service without an image",
    .why =
        "`docker stack deploy` does nothing with `build`: each node pulls the image that `image` names, and a "
        "service without one is refused (no image specified), after the networks have been made. `docker stack "
        "config` does not report it.\n"
        "Source: https://github.com/docker/cli/blob/master/cli/command/stack/deploy_composefile.go; seen on "
        "engines 20.10, 26.1 and 28",
    .fix = "Build and push the image, then name it: image: registry.example/shop/api:1.4.",
    .automatic = by_hand::kUnknown,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::image_missing
