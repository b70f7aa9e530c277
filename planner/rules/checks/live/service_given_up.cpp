// Reports services of a running Swarm whose restart policy has left slots empty.
#include <fmt/format.h>

#include "planner/analysis/outage/given_up.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/wording/start_fix.hpp"

namespace planner::rules::service_given_up {
namespace {

std::string what_is_missing(const outage::GivenUp& given_up) {
  const std::string& name = given_up.service->name;
  if (given_up.filled == 0) return fmt::format("{} does not run, and nothing is starting", name);
  return fmt::format("{}: {} of {} run, and nothing is starting in place of the {}", name, given_up.filled,
                     text::counted(given_up.filled + given_up.empty, "replica"),
                     given_up.empty == 1 ? "other" : "others");
}

std::string help_for(const outage::ServiceNow& service) {
  if (service.is_stranded()) return wait_words(service);
  const std::string again =
      fmt::format("`{}` starts it again. {}", service.given_up->command, service.given_up->advice);
  return cause_of(service) == nullptr ? again : fmt::format("{}. Then {}", start_help(service), again);
}

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  if (!facts.dump) return findings;
  for (const outage::GivenUp& given_up : outage::given_up_in(*facts.dump)) {
    const outage::ServiceNow* service = facts.swarm_now.find(given_up.service->name);
    if (service == nullptr || !service->given_up) continue;  // The service is meant to run once.
    const std::string error = service->error.empty() ? "" : ". Docker says " + error_words(*service);
    findings.push_back({.severity = service->rejected ? text::Severity::error : text::Severity::warning,
                        .message = {what_is_missing(given_up), fmt::format("{}{}", service->given_up->why, error)},
                        .where = given_up.service->where,
                        .place = service->name,
                        .help = help_for(*service),
                        .bearing = {.kind = text::Bearing::Kind::condition}});
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // service_given_up.md

extern const Rule rule{
    .name = "service-given-up",
    .severity = text::Severity::error,
    .harm = model::Harm::start,
    .only_if = "the application can do without the tasks of {} that do not run",
    .in_story = true,
    .fix_has_command = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::service_given_up
