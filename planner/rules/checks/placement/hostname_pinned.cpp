// A service that may run only on one named machine, although it has nothing there.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/docker/constraint.hpp"
#include "planner/rules/file_on_layout.hpp"
#include "planner/rules/quorum_members.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/service_constraints.hpp"

namespace planner::rules::hostname_pinned {
namespace {

text::Finding finding_of(const model::Service& service, const model::Text& entry) {
  const std::optional<docker::Constraint> constraint = docker::parse_constraint(*entry);
  return {
      .severity = text::Severity::warning,
      .message = {fmt::format("services.{} runs only on {}", service.name, constraint->value),
                  fmt::format("the service is lost with that node, and a machine that replaces it needs the same {}",
                              constraint->key == "node.id" ? "id, which no node gets twice" : "name")},
      .where = entry.where,
      .place = service.name,
      .help =
          "label the nodes that may run it (docker node update --label-add KEY=VALUE NODE), and constrain it to "
          "node.labels.KEY == VALUE"};
}

/// It has data there, also data that it only reads, or it is a store that must not run twice on shared storage.
bool belongs_on_one_node(const FileAndLayout& in, const stackfile::DataPlaces& places, const model::Service& service) {
  if (may_be_member(service, in.layout)) return true;
  const stackfile::KeptData data = places.of(service);
  if (data.may_stay_behind() || (data.reach == stackfile::DataReach::all && systems::must_write_alone(service)))
    return true;
  return !states_no_data_stays(in, service) && std::ranges::any_of(service.volumes, [&](model::Mount mount) {
    mount.read_only = {};
    return places.of(service, mount).reach > stackfile::DataReach::all;
  });
}

/// An id is reported in any case, because the same machine gets a new one when it joins again.
std::vector<text::Finding> check(const FileAndLayout& in) {
  std::vector<text::Finding> findings;
  const stackfile::DataPlaces places = data_places(in);
  for (std::size_t i = 0; i < in.stack.services.size(); ++i) {
    const model::Service& service = in.stack.services[i];
    const capacity::StackRoom* room = in.judged == nullptr ? nullptr : &in.judged->rooms[i];
    if (room != nullptr && room->known && room->nodes == 0) continue;  // stack-unplaceable reports it
    for (const model::Text& entry : service.constraints) {
      if (!names_one_node(entry)) continue;
      if (docker::parse_constraint(*entry)->key == "node.hostname" && belongs_on_one_node(in, places, service))
        continue;
      findings.push_back(finding_of(service, entry));
      if (may_be_member(service, in.layout))
        findings.back().help += ", with a different value for each member of its cluster";
    }
  }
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
