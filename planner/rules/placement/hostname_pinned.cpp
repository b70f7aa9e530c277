// A service that may run only on one named machine.
#include <fmt/format.h>

#include "planner/docker/constraint.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/stack_pins.hpp"

namespace planner::rules::hostname_pinned {
namespace {

constexpr text::SourceFile bad[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    deploy:
      placement:
        constraints: [node.hostname == fra-1]
)"}};

constexpr text::SourceFile good[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    deploy:
      placement:
        constraints: [node.labels.disk == ssd]
)"}};

text::Finding finding_of(const stackfile::StackFileService& service, const stackfile::WrittenText& entry) {
  const std::optional<docker::Constraint> constraint = docker::parse_constraint(entry.text);
  return {.severity = text::Severity::warning,
          .message = fmt::format("services.{} runs only on {}: the service is lost with that node, and a machine that "
                                 "replaces it needs the same {}",
                                 service.name, constraint->value,
                                 constraint->key == "node.id" ? "id, which no node gets twice" : "name"),
          .where = entry.where,
          .place = service.name,
          .help =
              "label the nodes that may run it: docker node update --label-add KEY=VALUE NODE, and constrain it to "
              "node.labels.KEY == VALUE"};
}

std::vector<text::Finding> check(const ServiceInFile& in) {
  if (in.room != nullptr && in.room->known && in.room->nodes == 0) return {};  // stack-unplaceable reports it
  std::vector<text::Finding> findings;
  for (const stackfile::WrittenText& entry : in.service.constraints)
    if (names_one_node(entry)) findings.push_back(finding_of(in.service, entry));
  return findings;
}

}  // namespace

extern const Rule rule{
    .name = "hostname-pinned",
    .severity = text::Severity::warning,
    .wider = true,
    .summary = "node.hostname == or node.id ==, which makes one machine a single point of failure",
    .why =
        "Only 1 node meets a constraint on a host name or an id. When that node is lost the tasks stay pending, "
        "however many nodes are left. A label can be moved to another machine in a second, a host name cannot, and a "
        "node that joins again gets a new id.\n"
        "Source: https://docs.docker.com/engine/swarm/services/#placement-constraints",
    .fix = "Constrain to a label, and give it to every node that may run the service, or to the one that has the data.",
    .automatic = by_hand::kDecision,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::hostname_pinned
