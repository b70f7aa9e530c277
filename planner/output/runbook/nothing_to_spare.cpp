// The runbook for a loss that keeps the quorum and leaves no manager to spare.
// Tried on real engines: docs/rehearsal.md. Docker: https://docs.docker.com/engine/swarm/admin_guide/
#include <fmt/format.h>

#include <utility>
#include <vector>

#include "planner/base/docker/membership.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/output/languages/markdown_text.hpp"
#include "planner/output/runbook/quorum_lost.hpp"
#include "planner/output/runbook/runbook_headings.hpp"
#include "planner/output/runbook/runbook_steps.hpp"

namespace planner::runbook {
namespace {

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
    if (level == "node" && quorum.tolerated == 1) names.emplace_back("any manager");
    if (!names.empty()) losses.emplace_back(level, std::move(names));
  }
  return losses;
}

void add_replacement(RunbookSteps& steps, const model::Cluster& cluster) {
  const Host host{"HOST", ""};
  const bool autolock = cluster.autolock;
  add_promotion(steps, cluster);
  steps.add("Wait until it works", Markdown(", two minutes at most. It must print `{}`:", docker::kWorkingManager),
            membership_check(host), {.expected = std::string(docker::kWorkingManager), .waits = true});
  steps.add(Markdown("If it prints `{}`", docker::kCountedManager),
            autolock ? ", restart docker there, and unlock it:" : Markdown(", restart docker there:"),
            on(host, "sudo systemctl restart docker") + (autolock ? Shell(kUnlockHost) : ""),
            {.only_if = std::string(docker::kCountedManager)});
}

}  // namespace

Runbook nothing_to_spare(const model::Cluster& cluster, const quorum::Quorum& quorum) {
  const auto losses = tight_losses(cluster.topology, quorum);
  if (losses.empty()) return {};
  std::vector<std::string> levels;
  Markdown list;
  for (const auto& [level, names] : losses) {
    levels.push_back("one " + level);
    list += Markdown("- {}: {}\n", level, markdown_sentence(text::folded(names, kNamedAtMost)));
  }
  const Host leader{"LEADER", ""};
  RunbookSteps steps;
  steps.add("Stop nothing else.", " Do not restart, drain or upgrade a manager until all are back.");
  steps.add("Find the missing managers.", " LEADER is any manager that is up. Missing ones show as Unreachable:",
            on(leader, "docker node ls"));
  steps.add("Start them, or repair the link.",
            cluster.autolock ? " Each manager that starts asks for the unlock key, and counts only when it has it: "
                               "`docker swarm unlock`. Nothing is lost."
                             : Markdown(" They return by themselves, with nothing lost."));
  steps.add("Only if a manager never comes back", ", demote it. DEAD is its host name. Do this for one manager at a time:",
            on(leader, "docker node demote DEAD"));
  steps.add("Remove it", ", and each other NODE that never comes back:", on(leader, "docker node rm --force NODE"));
  add_replacement(steps, cluster);
  steps.add("When you have replaced the hosts", " with new ones of the same names, continue:");
  add_way_back(steps, cluster);
  return steps.section(
      kNothingToSpare,
      Markdown("## {}\n\nAfter the loss of {}, the Swarm still has a leader, with {} of {} managers. If one more "
               "manager fails, see \"{}\". This applies to the loss of:\n\n{}\n",
               kNothingToSpare, text::join(levels, " or "), quorum.majority, quorum.managers, kNoLeader, list));
}

}  // namespace planner::runbook
