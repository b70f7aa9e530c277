// Releases of Docker Engine that have faults, or that swarmplan does not know.
#include <fmt/format.h>

#include "planner/base/docker/engine_facts.hpp"
#include "planner/base/docker/release.hpp"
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

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  if (facts.cluster.control != model::Control::centralized) return {};
  return check_engines(facts.cluster.engines);
}

}  // namespace planner::rules::engine_release_faulty

namespace planner::rules::engine_release_unknown {

/// Returns at most one finding, however many such releases the Swarm has.
std::vector<text::Finding> check(const Facts& facts) {
  if (facts.cluster.control != model::Control::centralized) return {};
  for (const model::EngineGroup& group : facts.cluster.engines) {
    const std::optional<docker::Releases> meant = docker::parse_releases(group.version);
    if (!meant || meant->from <= docker::kNewestRead) continue;
    return {{.severity = text::Severity::info,
             .message = fmt::format("Docker Engine {} is newer than {}, the last release that swarmplan knows",
                                    group.version, docker::write_release(docker::kNewestRead)),
             .where = group.where,
             .place = group.first,
             .help = "read Docker's release notes for changes to Swarm, or upgrade swarmplan"}};
  }
  return {};
}

}  // namespace planner::rules::engine_release_unknown

namespace planner::rules::job_may_run_twice {
namespace {

constexpr const docker::EngineFact& kFault = docker::engine_fact("jobs-run-twice");

}  // namespace

std::vector<text::Finding> check(const ServiceInFile& in) {
  if (!in.service.is_job() || !in.layout.has_layout()) return {};
  const std::size_t managers = model::managers_of(in.layout.topology).size();
  if (managers < 2 || docker::holds_on_manager(kFault, in.layout.engines) == docker::Holds::no) return {};
  return {{.severity = text::Severity::warning,
           .message = {fmt::format("services.{} is a {}, and the Swarm has {} managers", in.service.name,
                                   *in.service.mode, managers),
                       kFault.what},
           .where = in.service.mode.where,
           .help = fmt::format("write mode: {}, with the label swarmplan.once=true and the restart condition none",
                               model::mode_of(in.service.is_global(), false))}};
}

}  // namespace planner::rules::job_may_run_twice
