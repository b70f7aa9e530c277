// Compares what holds on the present engines with what holds on the target release.
#include "planner/operations/ordering/upgrade.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace planner::migration {
namespace {

using docker::Holds;

/// Engines to which this fact applies do not work with those to which it does not.
constexpr const docker::EngineFact& kMixedOnly = docker::engine_fact("encryption-not-understood");

std::optional<EngineRisk> risk_when_mixed(std::span<const model::EngineGroup> engines, const std::string& target) {
  std::optional<EngineRisk> risk;
  const Holds then = docker::holds(kMixedOnly, target);
  for (const model::EngineGroup& group : engines) {
    const Holds now = docker::holds(kMixedOnly, group.version);
    if (runs_release(group.version, target) || (now == then && now != Holds::perhaps)) continue;
    risk = {&kMixedOnly, (risk && risk->certain) || (now != Holds::perhaps && then != Holds::perhaps)};
  }
  return risk;
}

/// Returns whether the fact holds from the oldest release that `version` may mean up to the target, so that the upgrade
/// does not introduce it.
bool holds_up_to_target(const docker::EngineFact& fact, std::string_view version, std::string_view target) {
  const docker::Release oldest = docker::parse_releases(version).value_or(docker::kUnstated).from;
  const docker::Release wanted = docker::parse_releases(target)->from;
  return std::ranges::any_of(fact.in, [&](const docker::Releases& range) {
    return range.from <= oldest && oldest <= wanted && wanted < range.until;
  });
}

std::optional<docker::Release> better_release(const std::string& target, bool mixing_fails) {
  std::optional<docker::Release> better;
  for (std::string version = target, tried; version != tried;) {
    tried = version;
    for (const docker::EngineFact& fact : docker::kEngineFactRows)
      if (fact.fault == docker::Fault::warning || (mixing_fails && &fact == &kMixedOnly))
        better = std::max(better, docker::mended_in(fact, tried));
    if (better) version = fmt::format("{}.{}.{}", better->major, better->minor, better->patch);
  }
  return better;
}

std::vector<std::string> upgrade_notes(std::span<const model::EngineGroup> engines, const std::string& target) {
  const docker::Releases wanted = *docker::parse_releases(target);
  std::vector<std::string> notes;
  for (const model::EngineGroup& group : engines) {
    const std::optional<docker::Releases> now = docker::parse_releases(group.version);
    if (!now)
      notes.emplace_back(
          "The layout does not say which release some nodes run now. For a precise answer set `engine` under "
          "[cluster], or use a snapshot.");
    else if (now->from >= wanted.until)
      notes.push_back(fmt::format("Some nodes run {}, so for them this is a downgrade.", group.version));
  }
  if (docker::holds(docker::engine_fact("few-open-files"), target) == Holds::no)
    notes.emplace_back(
        "If the upgrade also installs containerd.io 2, a container may open only 1024 files unless its service sets "
        "`ulimits`.");
  if (wanted.from > docker::kNewestRead)
    notes.push_back(fmt::format("swarmplan knows the releases up to {}. Read Docker's release notes for later ones.",
                                docker::write_release(docker::kNewestRead)));
  return notes;
}

}  // namespace

bool runs_release(std::string_view version, std::string_view target) {
  const std::optional<docker::Releases> now = docker::parse_releases(version), wanted = docker::parse_releases(target);
  return now && wanted && wanted->from <= now->from && now->until <= wanted->until;
}

Upgrade evaluate_upgrade(std::span<const model::EngineGroup> engines, const std::string& target) {
  Upgrade upgrade{target};
  int nodes = 0;
  for (const model::EngineGroup& group : engines) nodes += group.nodes;
  if (const std::optional<EngineRisk> risk = risk_when_mixed(engines, target); risk && nodes > 1)
    upgrade.mixed.push_back(*risk);
  for (const docker::EngineFact& fact : docker::kEngineFactRows) {
    const Holds then = docker::holds(fact, target);
    const auto is_new = [&](const model::EngineGroup& group) {
      return !runs_release(group.version, target) && docker::holds(fact, group.version) != Holds::yes &&
             !holds_up_to_target(fact, group.version, target);
    };
    if (&fact != &kMixedOnly && then != Holds::no && std::ranges::any_of(engines, is_new))
      upgrade.after.push_back({&fact, then == Holds::yes});
  }
  upgrade.better = better_release(target, !upgrade.mixed.empty());
  upgrade.notes = upgrade_notes(engines, target);
  return upgrade;
}

}  // namespace planner::migration
