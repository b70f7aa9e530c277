// Keys of deploy that contradict its mode.
#include <fmt/format.h>

#include "planner/rules/assumed.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::mode_contradicted {
namespace {

std::vector<text::Finding> check(const ServiceInFile& in) {
  std::vector<text::Finding> findings;
  const model::Service& service = in.service;
  const auto add_finding = [&](bool assumed, text::SourceRange where, text::Statement message, std::string help) {
    findings.push_back(unless_set(assumed || service.mode.is_assumed(),
                                  {.message = std::move(message), .where = where, .help = std::move(help)}));
  };
  const bool job = service.is_job();
  if (service.is_global() && service.replicas.value_or(0) > 0)
    add_finding(
        service.replicas.is_assumed(), service.replicas.where,
        {fmt::format("services.{} is {} and asks for {} replicas", service.name, *service.mode, *service.replicas),
         "docker stack deploy refuses it"},
        "remove replicas: a global service has one task on each node that meets its constraints");
  if (job && service.update)
    add_finding(false, service.update->where,
                {fmt::format("services.{} is a {} and has an update_config", service.name, *service.mode),
                 "the engine refuses it"},
                "remove update_config: Swarm runs a job again, it does not update it");
  return findings;
}

}  // namespace

extern const RulePage page;  // mode_contradicted.md

extern const Rule rule{
    .name = "mode-contradicted",
    .severity = text::Severity::error,
    .harm = model::Harm::start,
    .refused = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::mode_contradicted
