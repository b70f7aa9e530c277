// A service without an image.
#include <fmt/format.h>

#include <algorithm>

#include "planner/rules/rule.hpp"

namespace planner::rules::image_missing {
namespace {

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

}  // namespace

extern const RulePage page;  // image_missing.md

extern const Rule rule{
    .name = "image-missing",
    .severity = text::Severity::error,
    .harm = model::Harm::start,
    .refused = true,
    .wider = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::image_missing
