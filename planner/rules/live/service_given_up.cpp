// Services of a running Swarm whose restart policy has left slots empty.
#include <fmt/format.h>

#include "planner/base/text/wording.hpp"
#include "planner/rules/given_up.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::service_given_up {
namespace {

std::string what_is_missing(const GivenUp& given_up) {
  const std::string& name = given_up.service->name;
  if (given_up.filled == 0) return fmt::format("{} does not run, and nothing is starting", name);
  return fmt::format("{}: {} of {} run, and nothing is starting in place of the {}", name, given_up.filled,
                     text::counted(given_up.filled + given_up.empty, "replica"),
                     given_up.empty == 1 ? "other" : "others");
}

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  for (const GivenUp& given_up : given_up_services(facts)) {
    const WayBack way = way_back(facts, given_up);
    findings.push_back({.severity = text::Severity::warning,
                        .message = fmt::format("{}: {}", what_is_missing(given_up), why_given_up(given_up)),
                        .where = given_up.service->where,
                        .place = given_up.service->name,
                        .help = fmt::format("`{}` starts it again. {}", way.command, way.advice)});
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // service_given_up.md

extern const Rule rule{
    .name = "service-given-up",
    .severity = text::Severity::warning,
    .harm = model::Harm::start,
    .only_if = "the application can do without the tasks of {} that do not run",
    .in_story = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::service_given_up
