// Releases of Docker Engine in which a part of Swarm does not work.
#include <fmt/format.h>

#include "planner/base/docker/engine_facts.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::engine_release_faulty {
namespace {

constexpr const docker::EngineFact& kApart = docker::engine_fact("encryption-not-understood");

/// A fault that no release fixes is a hint: what to do when it happens.
text::Finding finding_of(const docker::EngineFact& fact, const model::EngineGroup& group) {
  const std::optional<docker::Release> mended = docker::mended_in(fact, group.version);
  const std::string upgrade = mended ? fmt::format("upgrade to {} or later", docker::write_release(*mended)) : "";
  return {.severity = mended ? text::Severity::warning : text::Severity::info,
          .message = {fmt::format("engine {} on {}", group.version, text::counted(group.nodes, "node")), fact.what},
          .where = group.where,
          .place = group.first,
          .help = fmt::format("{}{}{}", upgrade, mended && !fact.cure.empty() ? "; until then " : "", fact.cure)};
}

std::vector<text::Finding> check_engines(const std::vector<model::EngineGroup>& engines) {
  std::vector<text::Finding> findings;
  int nodes = 0;
  const model::EngineGroup *odd = nullptr, *other = nullptr;
  for (const model::EngineGroup& group : engines) {
    nodes += group.nodes;
    const docker::Holds holds = docker::holds(kApart, group.version);
    if (holds == docker::Holds::yes) odd = &group;
    if (holds == docker::Holds::no && !group.version.empty()) other = &group;
  }
  if (nodes < 2) return findings;
  for (const model::EngineGroup& group : engines)
    for (const docker::EngineFact& fact : docker::kEngineFactRows)
      if (fact.fault != docker::Fault::no && !group.version.empty() &&
          docker::holds(fact, group.version) == docker::Holds::yes)
        findings.push_back(finding_of(fact, group));
  if (odd != nullptr && other != nullptr) {
    findings.push_back(finding_of(kApart, *odd));
    findings.back().message += fmt::format(", such as {} on {}", other->version, text::counted(other->nodes, "node"));
  }
  return findings;
}

std::vector<text::Finding> check_spec(const Facts& facts) {
  if (facts.cluster.control != model::Control::centralized) return {};
  return check_engines(facts.cluster.engines);
}

}  // namespace

extern const RulePage page;  // engine_release_faulty.md

extern const Rule rule{
    .name = "engine-release-faulty",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .page = page,
    .check = check_spec,
};

}  // namespace planner::rules::engine_release_faulty
