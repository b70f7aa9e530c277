// Words the notes below the table of losses: how to read it, how many managers are spare, and what recovers by itself.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <set>

#include "planner/analysis/application/member_hosts.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/output/report/verdict/verdict_sections.hpp"
#include "planner/output/report/verdict/workers_column.hpp"

namespace planner::report {
namespace {

constexpr std::size_t kServicesNamed = 4;

/// Returns a sentence such as "After the loss of one zone, the quorum is lost if one more manager fails."
std::string spare_note(const Outlook& outlook) {
  const quorum::Quorum& quorum = outlook.quorum;
  const auto is_manager = [&](model::NodeIndex node) {
    return model::role_of(outlook.cluster.topology, node) == model::Role::manager;
  };
  if (outlook.cluster.live && std::ranges::any_of(outlook.cluster.live->unplaced, is_manager)) return "";
  for (const std::string_view name : {"group", "region", "zone", "rack"}) {
    const quorum::LevelQuorum* level = quorum::find_level(quorum, name);
    if (level == nullptr || level->domains < 2 || level->survives == 0 || !level->spare) continue;
    std::vector<std::string> heaviest;
    for (const quorum::DomainQuorum& entry : quorum.domains)
      if (domain_of(outlook, entry).level == name && entry.left == quorum.majority + *level->spare)
        heaviest.push_back(domain_of(outlook, entry).id);
    const bool any = heaviest.size() > 2 || (std::ssize(heaviest) == level->domains && name != "group");
    return fmt::format("After the loss of {}, the quorum {}.",
                       any ? fmt::format("one {}", name) : text::join(text::domain_names(heaviest), " or "),
                       *level->spare == 0 ? "is lost if one more manager fails"
                                          : "survives the failure of " + text::counted(*level->spare, "more manager"));
  }
  return "";
}

/// Computes the longest time that the settings of a part add to its restart after any single loss.
class LongestWait {
 public:
  explicit LongestWait(const ReportContext& context) : survey_(context) {}

  double of(const application::Part& part) {
    double longest = 0;
    for (const application::Group& group : part.members.groups)
      if (group.restarts_on) longest = std::max(longest, group.waits.after(most_lost(*group.restarts_on), false));
    return longest;
  }

 private:
  int most_lost(application::SetIndex nodes) {
    const application::Application& all = survey_.facts.application;
    const auto [known, fresh] = most_lost_.try_emplace(nodes, 1);
    if (!fresh) return known->second;
    for (const application::LevelLosses& level : survey_.verdict.levels)
      for (const auto& [domain, hits] : level.domains)
        known->second = std::max(known->second, application::count_in(all.sets[nodes], all.in_domain[domain]));
    return known->second;
  }

  const ReportContext& survey_;
  std::map<application::SetIndex, int> most_lost_;
};

std::string restart_note(const ReportContext& context) {
  if (context.facts.cluster.control == model::Control::decentralized)
    return "Nothing is restarted elsewhere: the remaining hosts carry the load.";
  std::vector<std::string> restarted, interrupted;
  const std::map<const application::Part*, double> recover = interrupted_parts(context.verdict);
  std::set<const application::Part*> uncertain;  // These parts are not guaranteed to survive even the loss of a node.
  LongestWait waits(context);
  double wait_s = 0;
  for (const PartOutcome& hit : context.verdict.any_node)
    if (!hit.outcome.promised()) uncertain.insert(hit.part);
  std::set<std::string> crowded;  // Some tasks of these services may stay pending.
  if (context.facts.capacity)
    for (const capacity::LevelCapacity& level : context.facts.capacity->levels)
      if (level.most_crowded)
        for (const capacity::Bottleneck& each : level.most_crowded->bottlenecks)
          crowded.insert(each.services.begin(), each.services.end());
  for (const application::Part* part : context.verdict.parts) {
    if (crowded.contains(part->id)) uncertain.insert(part);
    const auto restarts = [&](const application::Group& group) {
      return group.restarts_on && context.facts.application.sets[*group.restarts_on].size() > 1;
    };
    if (recover.contains(part)) interrupted.push_back(part->id);
    if (!recover.contains(part) &&
        (uncertain.contains(part) || part->uncertainties.if_restarted || part->uncertainties.if_lost ||
         std::ranges::none_of(part->members.groups, restarts)))
      continue;
    restarted.push_back(part->id);
    wait_s = std::max(wait_s, waits.of(*part));
  }
  if (restarted.empty()) return "";
  const application::Application& app = context.facts.application;
  std::string note = fmt::format(
      "Swarm restarts the lost tasks of {} on other nodes within {:.0f} s, or {:.0f} s if the leader is lost too.",
      restarted.size() > kServicesNamed ? fmt::format("{} services", restarted.size()) : text::join(restarted, " and "),
      std::ceil(app.restart_s + wait_s), std::ceil(app.restart_new_leader_s + wait_s));
  if (!interrupted.empty()) note += fmt::format(" Until then, {} may be down.", any_of_names(interrupted, " and "));
  return note;
}

/// Returns a note on partitions if a loss cuts nodes off, or if a service is pinned to a region, whose link may fail
/// while the region is up.
std::string cut_off_note(const ReportContext& context) {
  const auto is_parted = [](const PartOutcome& hit) { return hit.outcome.cause == application::Cause::partition; };
  bool applies = std::ranges::any_of(context.verdict.any_node, is_parted);
  for (const LevelLosses& level : context.verdict.levels)
    for (const auto& [domain, hits] : level.domains)
      for (const PartOutcome& hit : hits)
        applies =
            applies || is_parted(hit) || (level.level == "region" && hit.outcome.cause == application::Cause::pinned);
  if (!applies) return "";
  return "A location that is only cut off from the managers is not dead: its tasks keep serving those who reach them, "
         "and Swarm replaces them when the link returns. `swarmplan simulate --cut` shows that.";
}

}  // namespace

std::vector<std::string> loss_notes(const ReportContext& context, const Table& table) {
  const rules::Facts& facts = context.facts;
  std::vector<std::string> notes;
  std::vector<std::string_view> legend;
  const auto has_numbers = [](const application::Part* part) {
    return part->kind < application::PartKind::service || part->is_hosts();
  };
  // The cell of the managers is skipped, because it counts the cases.
  const auto may_stop = [&](const std::vector<State>& row) {
    return std::count(row.begin() + (context.managers && !row.empty() ? 1 : 0), row.end(), State::may_stop) > 0;
  };
  const bool by_node = has_application(facts.cluster) && context.verdict.levels.empty();
  const application::Part* entry = application::find_part(facts.application, application::PartKind::entry);
  if (!by_node && table.rows.size() > 1 && std::ranges::any_of(context.verdict.parts, has_numbers))
    legend.emplace_back("The numbers say how many managers, members or load balancers are still up.");
  const auto is_working_manager = [&](const model::Pool& pool) {
    return pool.role == model::Role::manager && application::runs_tasks(facts.cluster.topology, pool);
  };
  if (!by_node && has_workers_column(facts) && std::ranges::any_of(facts.cluster.topology.pools, is_working_manager))
    legend.emplace_back("Active managers run tasks, so they count as workers too.");
  if (!by_node && std::ranges::count(context.verdict.parts, entry) > 0 && entry->members.total > 0)
    legend.emplace_back(entry->dependencies.includes.empty()
                            ? "The column \"ingress\" is for the load balancers."
                            : "The column \"ingress\" is for the load balancers and the services behind them.");
  if (!by_node && std::ranges::any_of(table.fates, may_stop))
    legend.emplace_back("\"May stop\" depends on which ones you lose, or on where Swarm has put the tasks.");
  notes.push_back(fmt::to_string(fmt::join(legend, " ")));
  notes.push_back(flow_words(facts.application));
  notes.push_back(unneeded_words(facts.cluster, facts.application));
  std::vector<std::string> whole;
  for (const model::DomainIndex index : context.verdict.whole)
    if (const model::FailureDomain& domain = facts.cluster.topology.domains[index]; domain.level == "region")
      whole.push_back("the region " + domain.id);
    else if (is_declared(domain))
      whole.push_back(domain.id);
  if (!whole.empty())
    notes.push_back(fmt::format("All nodes are in {}: losing {} stops everything.", text::join(whole, " and in "),
                                whole.size() == 1 ? "it" : "one of them"));
  if (context.managers) notes.push_back(spare_note(*context.managers));
  if (context.managers && (!context.managers->cases.empty() || !context.managers->parting.empty()))
    notes.emplace_back("Without a quorum, the containers keep serving, but Swarm restarts, moves and deploys nothing.");
  notes.push_back(cut_off_note(context));
  const std::string restarts = by_node ? "" : restart_note(context);
  const bool interrupts = !interrupted_parts(context.verdict).empty();
  notes.push_back(restarts);
  if (interrupts) notes.emplace_back(kTimeOnTop);
  if (interrupts || !restarts.empty()) notes.push_back(heartbeat_note(facts.cluster));
  if (application::database_fails_over(context.verdict))
    notes.emplace_back(
        "The time of a failover of the database depends on who runs it, and no figure here includes it. With "
        "asynchronous replication, the last writes may be lost.");
  if (entry != nullptr && entry->members.total > 1 && facts.application.failover_s)
    notes.push_back(
        fmt::format("DNS stops sending clients to a lost load balancer within {:g} s.", *facts.application.failover_s));
  std::erase(notes, "");
  return notes;
}

}  // namespace planner::report
