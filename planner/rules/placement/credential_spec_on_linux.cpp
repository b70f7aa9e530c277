// Credential specs of services that may run on Linux.
#include <fmt/format.h>

#include <algorithm>

#include "planner/docker/constraint.hpp"
#include "planner/docker/variables.hpp"
#include "planner/rules/rule.hpp"
#include "planner/stackfile/key_shapes.hpp"

namespace planner::rules::credential_spec_on_linux {
namespace {

constexpr text::SourceFile bad[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    credential_spec:
      file: api.json
)"}};

constexpr text::SourceFile good[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    credential_spec:
      file: api.json
    deploy:
      placement:
        constraints: [node.platform.os == windows]
)"}};

/// Constraints to specific nodes may mean Windows nodes.
bool may_stay_off_linux(const stackfile::WrittenText& entry) {
  const std::optional<docker::Constraint> asked = docker::parse_constraint(entry.text);
  return docker::holds_variable(entry.text) || (asked && asked->equal && !asked->key.ends_with("role"));
}

std::vector<text::Finding> check(const ServiceInFile& in) {
  const yaml::YamlField* spec = in.written.value.find("credential_spec");
  if (spec == nullptr || spec->value.entries.size() != 1) return {};
  if (std::ranges::any_of(in.service.constraints, may_stay_off_linux)) return {};
  return {{.severity = text::Severity::info,
           .message = fmt::format("services.{} has a credential_spec: a Linux node rejects every one of its tasks",
                                  in.service.name),
           .where = spec->where,
           .help = "constraints: [node.platform.os == windows]; without Windows nodes remove credential_spec"}};
}

}  // namespace

extern const Rule rule{
    .name = "credential-spec-on-linux",
    .severity = text::Severity::info,
    .summary = "a credential spec without a constraint on Windows",
    .why =
        "A credential spec is the account that a Windows container works under. An engine on Linux reads it as a "
        "security option that it does not have (invalid --security-opt 2: credentialspec=file://...) and rejects each "
        "task; Swarm creates the service without a warning. An image that is built only for Windows keeps its tasks "
        "off Linux by itself, but a stack file does not show that.\n"
        "Source: https://github.com/moby/moby/blob/master/daemon/cluster/executor/container/container.go; seen on "
        "engines 20.10 and 28",
    .fix = "Constrain the service to `node.platform.os == windows`.",
    .automatic = by_hand::kDecision,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::credential_spec_on_linux
