// Credential specs of services that may run on Linux.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/docker/constraint.hpp"
#include "planner/input/stackfile/key_shapes.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::credential_spec_on_linux {
namespace {

/// Constraints to specific nodes may mean Windows nodes.
bool may_stay_off_linux(const model::Text& entry) {
  const std::optional<docker::Constraint> asked = docker::parse_constraint(*entry);
  return !entry || (asked && asked->equal && !asked->key.ends_with("role"));
}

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

}  // namespace

extern const RulePage page;  // credential_spec_on_linux.md

extern const Rule rule{
    .name = "credential-spec-on-linux",
    .severity = text::Severity::info,
    .harm = model::Harm::start,
    .only_if = "the Swarm has Windows nodes for {}",
    .page = page,
    .check = check,
};

}  // namespace planner::rules::credential_spec_on_linux
