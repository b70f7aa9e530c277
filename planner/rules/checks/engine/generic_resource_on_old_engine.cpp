// Reservations of generic resources on managers that reject their tasks.
#include <fmt/format.h>

#include "planner/base/docker/engine_facts.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::generic_resource_on_old_engine {
namespace {

std::vector<text::Finding> check(const ServiceInFile& in) {
  constexpr const docker::EngineFact& named = docker::engine_fact("generic-resources-rejected");
  constexpr const docker::EngineFact& fact = docker::engine_fact("discrete-resources-rejected");
  const model::Service& service = in.service;
  const auto generic = service.reserved().generic_amounts();
  if (generic.empty() || docker::holds_on_manager(fact, in.layout.engines) != docker::Holds::yes) return {};
  const bool any = docker::holds_on_manager(named, in.layout.engines) == docker::Holds::yes;
  return {
      {.message = text::service_that(
           service.name,
           {fmt::format("reserves {}", text::shortened(generic.front().first)),
            fmt::format("a manager with engine {} rejects its tasks as soon as anything changes on their node, such as "
                        "a label or a network{}",
                        docker::worst_manager(any ? named : fact, in.layout.engines)->version,
                        any ? "" : ", if the node has the resource as a number and a task takes less than all")}),
       .where = service.where,
       .help = fmt::format("upgrade the managers to {} or later; or pin the service to these nodes by a label, with "
                           "max_replicas_per_node",
                           docker::over_since(fact))}};
}

}  // namespace

extern const RulePage page;  // generic_resource_on_old_engine.md

extern const Rule rule{
    .name = "generic-resource-on-old-engine",
    .severity = text::Severity::error,
    .harm = model::Harm::start,
    .wider = true,
    .running = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::generic_resource_on_old_engine
