// Keys of deploy that contradict its mode.
#include <fmt/format.h>

#include "planner/rules/rule.hpp"

namespace planner::rules::mode_contradicted {
namespace {

constexpr text::SourceFile bad[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    deploy:
      mode: global
      replicas: 3
)"}};

constexpr text::SourceFile good[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    deploy:
      mode: global
)"}};

std::vector<text::Finding> check(const ServiceInFile& in) {
  std::vector<text::Finding> findings;
  const stackfile::StackFileService& service = in.service;
  const auto add_finding = [&](text::SourceRange where, std::string message, std::string help) {
    findings.push_back({.message = std::move(message), .where = where, .help = std::move(help)});
  };
  const bool job = service.mode.ends_with("-job");
  if (service.mode.starts_with("global") && service.replicas.value_or(0) > 0)
    add_finding(*service.replicas_where,
                fmt::format("services.{} is {} and asks for {} replicas: docker stack deploy refuses it", service.name,
                            service.mode, *service.replicas),
                "remove replicas: a global service has one task on each node that meets its constraints");
  if (job && service.update_config)
    add_finding(
        *service.update_config,
        fmt::format("services.{} is a {} and has an update_config: the engine refuses it", service.name, service.mode),
        "remove update_config: Swarm runs a job again, it does not update it");
  return findings;
}

}  // namespace

extern const Rule rule{
    .name = "mode-contradicted",
    .severity = text::Severity::error,
    .refused = true,
    .summary = "replicas with a global mode, or update_config with a job",
    .why =
        "A global service has as many tasks as there are nodes, so the client refuses `replicas` with it. A job ends "
        "and is never updated, so the engine refuses `update_config` with it (`Jobs may not have an update config`). "
        "`docker stack config` accepts both. Client 20.10 does not know jobs and calls their mode unknown.\n"
        "Source: https://github.com/docker/cli/blob/master/cli/compose/convert/service.go; seen on engines 20.10, 26.1 "
        "and 28",
    .fix = "Remove the key that the message names, or change `mode`.",
    .automatic = by_hand::kMeaning,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::mode_contradicted
