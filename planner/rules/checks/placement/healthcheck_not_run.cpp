// Health checks that the engine cannot run.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "planner/input/stackfile/key_shapes.hpp"
#include "planner/rules/assumed.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::healthcheck_not_run {
namespace {

constexpr std::array<std::string_view, 3> kKnown{"CMD", "CMD-SHELL", "NONE"};

void check_service(const model::Service& service, std::vector<text::Finding>& findings) {
  if (!service.healthcheck || service.healthcheck->test.empty()) return;
  const model::Text& first = service.healthcheck->test.front();
  if (!first) return;
  const auto add_finding = [&](text::Statement message, std::string help) {
    findings.push_back(unless_set(
        first.is_assumed(),
        {.message = std::move(message), .where = first.where, .place = service.name, .help = std::move(help)}));
  };
  if (std::ranges::find(kKnown, *first) == kKnown.end())
    return add_finding(
        text::in_service(
            service.name,
            {fmt::format("a health check that is a list must begin with CMD, CMD-SHELL or NONE, not with {}",
                         text::shortened(*first)),
             "the engine runs no check, Swarm waits for its result, and no task gets beyond starting"}),
        "put CMD first; or write the command as one text, which a shell runs");
  if (first == "CMD" && service.healthcheck->test.size() == 1)
    add_finding(
        text::in_service(service.name,
                         {"the health check is CMD without a command",
                          "it crashes the engine of each node that runs a task, and ends all containers there"}),
        "add the command and its arguments as further items");
}

}  // namespace

std::vector<text::Finding> check(const ServiceInFile& in) {
  std::vector<text::Finding> findings;
  check_service(in.service, findings);
  return findings;
}

}  // namespace planner::rules::healthcheck_not_run
