// Placement constraints that cannot do what they seem to.
#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "planner/base/docker/constraint.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/live/places.hpp"
#include "planner/input/stackfile/key_shapes.hpp"
#include "planner/rules/assumed.hpp"
#include "planner/rules/file_on_layout.hpp"
#include "planner/rules/quorum_members.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/service_constraints.hpp"
#include "planner/rules/services/swarm_labels.hpp"

namespace planner::rules::constraint_excludes_nothing {
namespace {

bool names_places(std::string_view key) {
  return std::ranges::any_of(live::kPlaceLevels, [&](model::Level level) {
    return std::ranges::count(live::common_place_labels(level), key) > 0;
  });
}

/// Maps each label that names places to its values. Constraints ignore the case of a value, so the keys of the inner
/// map are in lower case.
using PlaceValues = std::map<std::string, std::map<std::string, std::string>, std::less<>>;

PlaceValues place_values(const model::Topology& topology) {
  PlaceValues values;
  for (const LabelledPool& pool : labelled_pools(topology))
    for (const auto& [key, value] : pool.labels)
      if (!value.empty() && names_places(key)) values[key].emplace(text::lower_case(value), value);
  return values;
}

/// The labels of a plan have the full name of a place: fra.a, not a.
std::string fix_words(const docker::Constraint& constraint, const std::map<std::string, std::string>& values) {
  std::vector<std::string> all, meant;
  for (const auto& [lower, value] : values) {
    all.push_back(value);
    if (lower.ends_with("." + text::lower_case(constraint.value))) meant.push_back(constraint.key + " != " + value);
  }
  return meant.empty()       ? "write one of the values that the nodes have: " + text::enumerate(all)
         : meant.size() == 1 ? "write the full name: " + meant.front()
                             : "write the full name, in one constraint for each: " + text::enumerate(meant);
}

/// `at_entries` puts each finding on the constraint, and not on its service.
std::vector<text::Finding> findings_of(const std::vector<model::Service>& services, const model::Topology& topology,
                                       bool at_entries) {
  std::vector<text::Finding> findings;
  std::optional<PlaceValues> places;
  for (const model::Service& service : services)
    for (const model::Text& entry : service.constraints) {
      if (!entry || entry->find("!=") == std::string::npos) continue;
      const std::optional<docker::Constraint> constraint = docker::parse_constraint(*entry);
      if (!constraint || constraint->equal) continue;
      if (!places) places = place_values(topology);
      const auto label = places->find(node_label_key(constraint->key));
      if (label == places->end() || label->second.contains(text::lower_case(constraint->value))) continue;
      findings.push_back({.severity = text::Severity::info,
                          .message = fmt::format("services.{} asks for {} != {}, but no node has that value, so the "
                                                 "constraint excludes no node",
                                                 service.name, constraint->key, constraint->value),
                          .where = at_entries ? entry.where : service.where,
                          .place = service.name,
                          .help = fix_words(*constraint, label->second)});
    }
  return findings;
}

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  if (facts.cluster.control != model::Control::centralized) return {};
  return findings_of(facts.cluster.services, facts.cluster.topology, false);
}

std::vector<text::Finding> check(const FileAndLayout& in) {
  if (in.judged == nullptr) return {};
  return findings_of(in.stack.services, in.layout.topology, true);
}

}  // namespace planner::rules::constraint_excludes_nothing

namespace planner::rules::constraint_never_met {

std::vector<text::Finding> check(const ServiceInFile& in) {
  std::vector<text::Finding> findings;
  const model::Service& service = in.service;
  for (UnsatisfiableConstraint& never : unsatisfiable_constraints(service))
    findings.push_back(unless_set(
        never.assumed, {.message = text::in_service(
                            service.name, {fmt::format("no node meets {}", **never.entry),
                                           never.why + (service.is_global() ? ". It has no task"
                                                                            : ". Its tasks stay pending forever")}),
                        .where = never.entry->where,
                        .help = std::move(never.help)}));
  return findings;
}

}  // namespace planner::rules::constraint_never_met

namespace planner::rules::credential_spec_on_linux {
namespace {

/// Constraints to specific nodes may mean Windows nodes.
bool may_stay_off_linux(const model::Text& entry) {
  const std::optional<docker::Constraint> asked = docker::parse_constraint(*entry);
  return !entry || (asked && asked->equal && !asked->key.ends_with("role"));
}

}  // namespace

std::vector<text::Finding> check(const ServiceInFile& in) {
  const yaml::YamlField* spec = in.written.value.find("credential_spec");
  if (spec == nullptr || spec->value.entries.size() != 1) return {};
  if (std::ranges::any_of(in.service.constraints, may_stay_off_linux)) return {};
  return {{.severity = text::Severity::info,
           .message = {fmt::format("services.{} has a credential_spec", in.service.name),
                       "a Linux node rejects every one of its tasks"},
           .where = spec->where,
           .help = "constraints: [node.platform.os == windows]; without Windows nodes remove credential_spec"}};
}

}  // namespace planner::rules::credential_spec_on_linux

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

}  // namespace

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

}  // namespace planner::rules::hostname_pinned
