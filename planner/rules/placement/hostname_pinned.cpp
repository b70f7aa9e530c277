// A service that may run only on one named machine.
#include <fmt/format.h>

#include "planner/base/docker/constraint.hpp"
#include "planner/rules/quorum_members.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/service_constraints.hpp"

namespace planner::rules::hostname_pinned {
namespace {

text::Finding finding_of(const model::Service& service, const model::Text& entry) {
  const std::optional<docker::Constraint> constraint = docker::parse_constraint(*entry);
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
  // With a list of nodes, which shows no labels, a report advises host names.
  if (in.layout.topology.labels_unknown && may_be_member(in.service, in.layout)) return {};
  std::vector<text::Finding> findings;
  for (const model::Text& entry : in.service.constraints)
    if (names_one_node(entry)) findings.push_back(finding_of(in.service, entry));
  if (!findings.empty() && may_be_member(in.service, in.layout))
    for (text::Finding& finding : findings) finding.help += ", with a different value for each member of its cluster";
  return findings;
}

}  // namespace

extern const RulePage page;  // hostname_pinned.md

extern const Rule rule{
    .name = "hostname-pinned",
    .severity = text::Severity::warning,
    .harm = model::Harm::comeback,
    .judged = true,
    .wider = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::hostname_pinned
