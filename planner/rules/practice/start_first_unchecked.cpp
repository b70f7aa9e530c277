// Updates that replace a task before anybody knows whether the new one works.
#include <fmt/format.h>

#include "planner/rules/rule.hpp"

namespace planner::rules::start_first_unchecked {
namespace {

constexpr text::SourceFile bad[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    deploy:
      update_config: { order: start-first }
)"}};

constexpr text::SourceFile good[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    healthcheck:
      test: ["CMD", "curl", "-f", "http://localhost/"]
    deploy:
      update_config: { order: start-first }
)"}};

std::vector<text::Finding> check(const ServiceInFile& in) {
  const stackfile::StackFileService& service = in.service;
  if (!service.update_order || service.update_order->text != "start-first") return {};
  if (in.written.value.find("healthcheck") != nullptr) return {};
  return {
      {.severity = text::Severity::info,
       .message = fmt::format("services.{} updates start-first without a health check: the old task ends as soon as "
                              "the new process exists, not when it answers",
                              service.name),
       .where = service.update_order->where,
       .help = "add a healthcheck, unless the image has one"}};
}

}  // namespace

extern const Rule rule{
    .name = "start-first-unchecked",
    .severity = text::Severity::info,
    .summary = "start-first without a health check",
    .why =
        "A task counts as running from the moment its process exists. Only with a health check does Swarm "
        "wait until it answers, and only then does start-first save the seconds that it is for. An image may "
        "have a health check of its own, which the file does not show.\nSource: "
        "https://docs.docker.com/reference/compose-file/deploy/#update_config",
    .fix = "Add a healthcheck that asks what users ask.",
    .automatic = by_hand::kDecision,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::start_first_unchecked
