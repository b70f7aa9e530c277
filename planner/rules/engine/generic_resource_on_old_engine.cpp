// Reservations of generic resources on managers that reject their tasks.
#include <fmt/format.h>

#include "planner/docker/engine_facts.hpp"
#include "planner/rules/rule.hpp"
#include "planner/text/wording.hpp"

namespace planner::rules::generic_resource_on_old_engine {
namespace {

constexpr text::SourceFile bad[] = {{"cluster.toml", R"([cluster]
engine = "20.10"

[fra]
a = { managers = 1, workers = { count = 1, generic = { gpu = 1 } } }
b = { managers = 1, workers = { count = 1, generic = { gpu = 1 } } }
c = { managers = 1, workers = { count = 1, generic = { gpu = 1 } } }
)"},
                                    {"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    deploy:
      resources:
        reservations:
          generic_resources:
            - discrete_resource_spec: { kind: gpu, value: 1 }
)"}};

constexpr text::SourceFile good[] = {{"cluster.toml", R"([cluster]
engine = "28.5"

[fra]
a = { managers = 1, workers = { count = 1, generic = { gpu = 1 } } }
b = { managers = 1, workers = { count = 1, generic = { gpu = 1 } } }
c = { managers = 1, workers = { count = 1, generic = { gpu = 1 } } }
)"},
                                     {"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    deploy:
      resources:
        reservations:
          generic_resources:
            - discrete_resource_spec: { kind: gpu, value: 1 }
)"}};

std::vector<text::Finding> check(const ServiceInFile& in) {
  constexpr const docker::EngineFact& fact = docker::engine_fact("generic-resources-rejected");
  const stackfile::StackFileService& service = in.service;
  if (service.reserve.generic.empty() || docker::holds_on_manager(fact, in.layout.engines) != docker::Holds::yes)
    return {};
  return {
      {.message = fmt::format("services.{} reserves {}: a manager with engine {} rejects its tasks as soon as "
                              "anything changes on their node, such as a label or a network",
                              service.name, text::shortened(service.reserve.generic.front().first),
                              docker::worst_manager(fact, in.layout.engines)->version),
       .where = service.where,
       .help = fmt::format("upgrade the managers to {} or later; or hold the service to these nodes by a label, with "
                           "max_replicas_per_node",
                           docker::over_since(fact))}};
}

}  // namespace

extern const Rule rule{
    .name = "generic-resource-on-old-engine",
    .severity = text::Severity::error,
    .wider = true,
    .running = true,
    .summary = "a reservation of a generic resource, such as a GPU, on managers before 23.0.2",
    .why =
        "Each time a node changes, the leader looks whether its tasks still fit. Before 23.0.2 it takes a generic "
        "resource that is there for one that is gone, and rejects the task (assigned node no longer meets "
        "constraints). A label, a joined network and a restart are such changes: the service starts anew again and "
        "again. Seen on engine 20.10.24; 26.1.5 and 28.5.2 leave the tasks alone.\n"
        "Source: https://github.com/moby/moby/issues/44378",
    .fix = "Upgrade the managers, or place the service by a label of the nodes that have the resource.",
    .automatic = by_hand::kDecision,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::generic_resource_on_old_engine
