// Two levels of spread on an engine whose scheduler can hang on them.
#include <fmt/format.h>

#include <algorithm>
#include <string_view>

#include "planner/base/docker/engine_facts.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::spread_nested_on_old_engine {
namespace {

constexpr const docker::EngineFact& kHang = docker::engine_fact("nested-spread-hangs");

bool is_label(std::string_view descriptor) {
  return descriptor.starts_with("node.labels.") || descriptor.starts_with("engine.labels.");
}

text::Severity severity_of(docker::Holds holds) {
  return holds == docker::Holds::yes ? text::Severity::error : text::Severity::warning;
}

/// In stack files; the engines are those of the spec given with them, if any.
std::vector<text::Finding> check_service(const ServiceInFile& in) {
  const docker::Holds hangs = docker::holds_on_manager(kHang, in.layout.engines);
  const model::Service& service = in.service;
  const auto levels = std::ranges::count_if(service.preferences, [](const auto& p) { return is_label(*p); });
  if (levels < 2 || service.is_global() || hangs == docker::Holds::no) return {};
  return {{.severity = severity_of(hangs),
           .message = text::service_that(service.name,
                                         {fmt::format("spreads over {} levels", levels),
                                          fmt::format("on an engine before {} the loss and return of nodes can hang "
                                                      "the scheduler, and then Swarm schedules no task of any service",
                                                      docker::over_since(kHang))}),
           .where = service.preferences[1].where,
           .help = fmt::format("use one level, over a label whose values are unique across regions; or run {} or later "
                               "everywhere",
                               docker::over_since(kHang)),
           .bearing = {text::Bearing::Kind::condition}}};
}

std::vector<text::Finding> check_cluster(const Facts& facts) {
  std::vector<text::Finding> findings;
  const model::EngineGroup* engine = docker::worst_manager(kHang, facts.cluster.engines);
  const docker::Holds hangs = docker::holds_on_manager(kHang, facts.cluster.engines);
  if (facts.cluster.control != model::Control::centralized || hangs == docker::Holds::no) return findings;
  const std::string since = docker::over_since(kHang);
  const std::string version = engine != nullptr && !engine->version.empty()
                                  ? fmt::format("engine {}", engine->version)
                                  : fmt::format("an engine before {} (cluster.engine is not set)", since);
  for (const model::Service& service : facts.cluster.services) {
    // Swarm ignores the preferences of a global service.
    if (service.placeholder || service.preferences.size() < 2 || service.is_global()) continue;
    findings.push_back(
        {.severity = severity_of(hangs),
         .message = text::service_that(
             service.name,
             {fmt::format("spreads over {} levels, {}", service.preferences.size(), text::enumerate(service.spread())),
              fmt::format("on {} the loss and return of nodes can hang the scheduler, and then Swarm schedules no task "
                          "of any service",
                          version)}),
         .where = service.where,
         .place = service.name,
         .help =
             facts.cluster.live
                 ? fmt::format("upgrade the managers to {} or later, or keep one level: docker service "
                               "update --placement-pref-rm {} {}",
                               since, text::shell_word("spread=" + *service.preferences.front()),
                               text::shell_word(service.name))
                 : fmt::format("use spread = [\"zone\"] alone: zone labels are unique across regions; or run {0} and "
                               "set engine = \"{0}\" in [cluster]",
                               since),
         .bearing = {text::Bearing::Kind::condition}});
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // spread_nested_on_old_engine.md

extern const Rule rule{
    .name = "spread-nested-on-old-engine",
    .severity = text::Severity::error,
    .harm = model::Harm::start,
    .only_if = "the managers run Docker 28.3 or later",
    .wider = true,
    .page = page,
    .check = check_cluster,
    .also = check_service,
};

}  // namespace planner::rules::spread_nested_on_old_engine
