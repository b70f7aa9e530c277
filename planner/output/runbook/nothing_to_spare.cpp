// The runbook for a loss that keeps the quorum and leaves no manager to spare.
// Tried on real engines: docs/rehearsal.md. Docker: https://docs.docker.com/engine/swarm/admin_guide/
#include <utility>
#include <vector>

#include "embedded/outages.md.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/output/runbook/runbook_headings.hpp"
#include "planner/output/runbook/runbook_steps.hpp"

namespace planner::runbook {
namespace {

namespace outages_md = embedded::outages_md;

constexpr std::size_t kNamedAtMost = 200;

/// By level: what may be lost, if exactly a majority is left then.
std::vector<std::pair<std::string, std::vector<std::string>>> tight_losses(const model::Topology& topology,
                                                                           const quorum::Quorum& quorum) {
  std::vector<std::pair<std::string, std::vector<std::string>>> losses;
  for (const std::string& level : topology.levels) {
    std::vector<std::string> names;
    for (const quorum::DomainQuorum& each : quorum.domains) {
      const model::FailureDomain& domain = topology.domains[each.domain];
      if (domain.level == level && each.managers > 0 && each.side == quorum.majority)
        names.push_back("`" + domain.id + "`");
    }
    if (level == "node" && quorum.tolerated == 1) names.push_back(plain_text(outages_md::any_manager));
    if (!names.empty()) losses.emplace_back(level, std::move(names));
  }
  return losses;
}

RunbookSteps steps_to_regain_managers(const model::Cluster& cluster) {
  RunbookSteps steps;
  steps.add(outages_md::stop_nothing);
  steps.add(outages_md::find_managers);
  steps.add(cluster.autolock ? outages_md::start_locked_managers : outages_md::start_managers);
  steps.add(outages_md::demote_dead);
  steps.add(outages_md::remove_dead);
  add_promotion(steps, cluster);
  steps.add(outages_md::wait_for_promoted, wait_for(docker::kWorkingManager));
  steps.add(cluster.autolock ? outages_md::restart_and_unlock_promoted : outages_md::restart_promoted,
            only_after(docker::kCountedManager));
  steps.add(outages_md::hosts_replaced);
  add_way_back(steps, cluster);
  return steps;
}

}  // namespace

Runbook nothing_to_spare(const model::Cluster& cluster, const quorum::Quorum& quorum) {
  const auto losses = tight_losses(cluster.topology, quorum);
  if (losses.empty()) return {};
  std::vector<std::string> levels;
  Markdown list;
  for (const auto& [level, names] : losses) {
    levels.push_back("one " + level);
    list += fill_in(outages_md::losses_of_level, "level"_is(level),
                    "domains"_is(markdown_sentence(text::folded(names, kNamedAtMost))));
  }
  const Markdown lead =
      fill_in(outages_md::nothing_to_spare, "levels"_is(text::join(levels, " or ")), "majority"_is(quorum.majority),
              "managers"_is(quorum.managers), "no_leader"_is(kNoLeader), "losses"_is(list));
  return steps_to_regain_managers(cluster).section(kNothingToSpare, lead);
}

}  // namespace planner::runbook
