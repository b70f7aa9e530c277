// Health checks that the engine cannot run.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "planner/docker/variables.hpp"
#include "planner/rules/rule.hpp"
#include "planner/stackfile/key_shapes.hpp"

namespace planner::rules::healthcheck_not_run {
namespace {

constexpr std::array<std::string_view, 3> kKnown{"CMD", "CMD-SHELL", "NONE"};

const yaml::YamlField* test_of(const yaml::YamlField& service) {
  const yaml::YamlField* health = service.value.find("healthcheck");
  return health == nullptr ? nullptr : health->value.find("test");
}

void check_service(const yaml::YamlField& service, std::vector<text::Finding>& findings) {
  const yaml::YamlField* test = test_of(service);
  if (test == nullptr || test->value.items.empty()) return;
  const yaml::YamlValue& first = test->value.items.front();
  if (!first.is_scalar() || docker::holds_variable(first.text)) return;
  const auto add_finding = [&](std::string message, std::string help) {
    findings.push_back({.message = std::move(message),
                        .where = first.where,
                        .place = text::shortened(service.key),
                        .help = std::move(help)});
  };
  if (std::ranges::find(kKnown, first.text) == kKnown.end())
    return add_finding(
        fmt::format("services.{}: a health check that is a list must begin with CMD, CMD-SHELL or NONE, not with {}: "
                    "the engine runs no check, Swarm waits for its result, and no task gets beyond starting",
                    text::shortened(service.key), text::shortened(first.text)),
        "put CMD first; or write the command as one text, which a shell runs");
  if (first.text == "CMD" && test->value.items.size() == 1)
    add_finding(
        fmt::format("services.{}: the health check is CMD without a command: it crashes the engine of each node that "
                    "runs a task, and ends all containers there",
                    text::shortened(service.key)),
        "add the command and its arguments as further items");
}

std::vector<text::Finding> check(const ServiceInFile& in) {
  std::vector<text::Finding> findings;
  const yaml::YamlField& service = in.written;
  check_service(service, findings);
  return findings;
}

}  // namespace

extern const RulePage page;  // healthcheck_not_run.md

extern const Rule rule{
    .name = "healthcheck-not-run",
    .severity = text::Severity::error,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::healthcheck_not_run
