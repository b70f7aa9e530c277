// Releases of Docker Engine in which a part of Swarm does not work.
#include <fmt/format.h>

#include "planner/docker/engine_facts.hpp"
#include "planner/rules/rule.hpp"
#include "planner/text/wording.hpp"

namespace planner::rules::engine_release_faulty {
namespace {

constexpr text::SourceFile bad[] = {{"cluster.toml", R"([cluster]
engine = "28.2.2"

[fra]
a = { managers = 1, workers = 1 }
b = { managers = 1, workers = 1 }
c = { managers = 1, workers = 1 }
)"}};

constexpr text::SourceFile good[] = {{"cluster.toml", R"([cluster]
engine = "28.5.2"

[fra]
a = { managers = 1, workers = 1 }
b = { managers = 1, workers = 1 }
c = { managers = 1, workers = 1 }
)"}};

constexpr const docker::EngineFact& kApart = docker::engine_fact("encryption-not-understood");

/// A fault that no release fixes is a hint: what to do when it happens.
text::Finding finding_of(const docker::EngineFact& fact, const model::EngineGroup& group) {
  const std::optional<docker::Release> mended = docker::mended_in(fact, group.version);
  const std::string upgrade = mended ? fmt::format("upgrade to {} or later", docker::write_release(*mended)) : "";
  return {.severity = mended ? text::Severity::warning : text::Severity::info,
          .message = fmt::format("engine {} on {}: {}", group.version, text::counted(group.nodes, "node"), fact.what),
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
      if (fact.fault && !group.version.empty() && docker::holds(fact, group.version) == docker::Holds::yes)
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

extern const Rule rule{
    .name = "engine-release-faulty",
    .severity = text::Severity::warning,
    .summary = "a release of Docker Engine in which a part of Swarm does not work",
    .why =
        "Some releases broke the networks of a Swarm, and a later one fixed them: on 28.2 services lose their names, "
        "on 29.0 to 29.1.4 each update cuts open connections, and 29.0 to 29.2.0 exchange no encrypted packet with any "
        "other release, so an upgrade node by node parts the Swarm. Of a fault that no release fixes yet, the finding "
        "is a hint that says what to do. Versions are those of the spec or of a node dump; where a fault depends on "
        "a number that is not stated, nothing is said.\n"
        "Source: docs/engines.md lists the faults, each with its own",
    .fix = "Upgrade to the release that the finding names.",
    .automatic = by_hand::kElsewhere,
    .bad = bad,
    .good = good,
    .check = check_spec,
};

}  // namespace planner::rules::engine_release_faulty
