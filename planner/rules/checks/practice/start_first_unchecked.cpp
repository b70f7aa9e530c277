// Updates that replace a task before anybody knows whether the new one works.
#include <fmt/format.h>

#include "planner/rules/rule.hpp"

namespace planner::rules::start_first_unchecked {
namespace {

std::vector<text::Finding> check(const ServiceInFile& in) {
  const model::Service& service = in.service;
  if (service.update_order() != "start-first") return {};
  if (service.healthcheck) return {};
  return {{.severity = text::Severity::info,
           .message = {fmt::format("services.{} updates start-first without a health check", service.name),
                       "the old task ends as soon as the new process exists, not when it answers"},
           .where = service.update_order().where,
           .help = "add a healthcheck, unless the image has one"}};
}

}  // namespace

extern const RulePage page;  // start_first_unchecked.md

extern const Rule rule{
    .name = "start-first-unchecked",
    .severity = text::Severity::info,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::start_first_unchecked
