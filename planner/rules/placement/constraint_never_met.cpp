// Constraints that no node of any Swarm can satisfy.
#include <fmt/format.h>

#include "planner/rules/rule.hpp"
#include "planner/rules/unsatisfiable_constraints.hpp"

namespace planner::rules::constraint_never_met {
namespace {

constexpr text::SourceFile bad[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    deploy:
      placement:
        constraints: [node.region == eu]
)"}};

constexpr text::SourceFile good[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    deploy:
      placement:
        constraints: [node.labels.region == eu]
)"}};

std::vector<text::Finding> check(const ServiceInFile& in) {
  std::vector<text::Finding> findings;
  const stackfile::StackFileService& service = in.service;
  for (UnsatisfiableConstraint& never : unsatisfiable_constraints(service))
    findings.push_back({.message = fmt::format("services.{}: no node meets {}: {}. Its tasks stay pending forever",
                                               service.name, never.entry->text, never.why),
                        .where = never.entry->where,
                        .help = std::move(never.help)});
  return findings;
}

}  // namespace

extern const Rule rule{
    .name = "constraint-never-met",
    .severity = text::Severity::error,
    .summary = "a constraint that no node of any Swarm can meet",
    .why =
        "Swarm accepts any well-formed key, but no node meets a constraint on a key that Swarm does not know, even "
        "with !=: Swarm creates the service, and its tasks stay pending forever (no suitable node, scheduling "
        "constraints not satisfied on N nodes). The same happens with two constraints that exclude each other, since "
        "all must hold; with node.platform.arch == amd64, since Swarm compares the value with what the engine reports, "
        "x86_64; and with node.ip and a value that is neither an address nor a subnet, even with !=. `docker stack "
        "deploy` reports none of this. Seen on engines 20.10, 26.1 and 28.\n"
        "Source: https://github.com/moby/swarmkit/blob/master/manager/constraint/constraint.go",
    .fix =
        "Correct the key or the value. To allow several values, give those nodes a label of their own, or exclude the "
        "other values with !=.",
    .automatic = by_hand::kMeaning,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::constraint_never_met
