// Builds the first lines of a simulation, which name the parts that stop, and then those that work.
#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <set>

#include "planner/analysis/advice/resolve_uncertainty.hpp"
#include "planner/analysis/application/conditions.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/systems/known_systems.hpp"
#include "planner/output/report/simulation/simulation_cut_off.hpp"
#include "planner/output/report/simulation/simulation_report.hpp"
#include "planner/output/report/verdict/verdict_sections.hpp"

namespace planner::report {
namespace {

constexpr std::size_t kOwnSentencesAtMost = 3;  // If more services stop, they share a sentence.

void tell(std::vector<Block>& blocks, std::string lead, const std::string& clause) {
  blocks.emplace_back(Paragraph{clause + ".", std::move(lead), "", 0});
}

std::string who_may_lead(const failure::QuorumAfter& after) {
  const auto leaders = static_cast<int>(after.leaders.size());
  return fmt::format("Only {} of the {} that are up may lead: the others do not reach a majority.", leaders, after.up);
}

std::string who_is_marked_down(const model::Topology& topology, const failure::QuorumAfter& after) {
  constexpr std::size_t named = 3;
  const auto hosts = [&](const std::vector<model::NodeIndex>& nodes) {
    std::vector<std::string> names;
    for (const model::NodeIndex node : nodes) names.push_back(topology.nodes[node].id);
    return names.empty() ? "none" : text::folded(names, named);
  };
  std::string said = "Some locations reach each other only through a third.";
  if (after.by_leader.size() == 1) {
    said +=
        fmt::format(" With any leader, these nodes run but are marked Down: {}.", hosts(after.by_leader.front().down));
  } else {
    said += " Which of their nodes are marked Down depends on the leader.";
    for (const failure::UnderLeaders& each : after.by_leader)
      said +=
          fmt::format(" If {} leads: {}.", any_of_names(hosts_of(topology, each.leaders), " or "), hosts(each.down));
  }
  return said +
         " Workers may be Down until they find another manager. Swarm replaces the tasks of all these nodes; that is "
         "not counted below. Repairing a cut at the leader causes an election, and the Swarm may take minutes to "
         "recover.";
}

std::string managers_left(const failure::QuorumAfter& after) {
  if (!after.kept && after.left >= after.majority)
    return fmt::format("{} of {} managers are up, but none of them reaches a majority of {}", after.up, after.managers,
                       after.majority);
  if (after.left == after.up) return left_and_needed(after.left, after.managers, after.majority, "managers");
  return fmt::format("the largest side has {} of {} managers, and {} {} needed", after.left, after.managers,
                     after.majority, after.majority == 1 ? "is" : "are");
}

void add_quorum_lost(const failure::QuorumAfter& after, bool runs, bool autolock, std::vector<Block>& blocks) {
  tell(blocks, "",
       fmt::format("{} containers keep serving, but Swarm restarts, moves and deploys nothing",
                   runs ? fmt::format("The application {}: its", state_words("runs-without-quorum").verb)
                        : "Without a quorum the"));
  const int need = after.majority - after.left;
  if (need <= 0) return;
  if (after.up >= after.majority)
    blocks.emplace_back(plain(
        "Enough managers are up: repair the connection between the sides. Do not force a new cluster, or there will "
        "be two."));
  else
    blocks.emplace_back(plain(fmt::format("To get the quorum back, start any {} of the managers that are down{}.",
                                          text::number_word(need),
                                          autolock ? ", and unlock what you start: `docker swarm unlock`" : "")));
}

void add_quorum_kept(const Simulated& simulated, std::vector<Block>& blocks) {
  const failure::QuorumAfter& after = *simulated.simulation.quorum;
  const int spare = after.spare.value_or(0);
  const auto is_manager = [&](model::NodeIndex node) {
    return model::role_of(simulated.cluster.topology, node) == model::Role::manager;
  };
  const bool apart = std::ssize(after.leaders) < after.left ||
                     std::ranges::any_of(after.by_leader, [&](const failure::UnderLeaders& each) {
                       return std::ranges::any_of(each.down, is_manager);
                     });
  const std::string further =
      spare == 0 ? "No further manager may fail"
      : apart    ? "Not all of them reach each other, so it depends on which one fails next: try each with --fail"
                 : text::counted(spare, "more manager") + " may fail";
  const std::string state = fmt::format("{}. {}", managers_left(after), further);
  if (blocks.empty())
    tell(blocks, "THE QUORUM IS KEPT:", state);
  else
    tell(blocks, "", "The managers keep their quorum: " + state);
  if (std::ssize(after.leaders) != after.up) blocks.emplace_back(plain(who_may_lead(after)));
  if (!after.by_leader.empty()) blocks.emplace_back(plain(who_is_marked_down(simulated.cluster.topology, after)));
}

/// In a decentralized plan, the service hosts are a part with a sentence of its own.
bool counts_workers(const Simulated& simulated) {
  return simulated.simulation.quorum && simulated.cluster.has_layout() && simulated.simulation.workers > 0;
}

void add_workers_left(const Simulated& simulated, std::vector<Block>& blocks) {
  const failure::Simulation& simulation = simulated.simulation;
  const application::WorkersLeft& left = simulation.workers_left;
  if (!counts_workers(simulated) || left.most == 0 || left.least == simulation.workers) return;
  const model::Topology& topology = simulated.cluster.topology;
  const bool has_managers = std::ranges::any_of(topology.pools, [&](const model::Pool& pool) {
    return pool.role == model::Role::manager && application::runs_tasks(topology, pool);
  });
  tell(blocks, "",
       fmt::format("{} of {} {} {} left to run tasks{}", text::range(left.least, left.most), simulation.workers,
                   has_managers ? "nodes" : "workers", left.most == 1 ? "is" : "are",
                   has_managers ? ", counting the active managers" : ""));
}

/// Returns the outcomes of the required parts, except the managers and parts whose outcome comes from another part.
PartOutcomes hits_after(const Simulated& simulated) {
  PartOutcomes hits;
  for (std::size_t i = 0; i < simulated.simulation.parts.size(); ++i) {
    const application::Part& part = simulated.application.parts[i];
    if (part.required && part.kind != application::PartKind::swarm && simulated.simulation.parts[i].through == nullptr)
      hits.push_back({&part, simulated.simulation.parts[i]});
  }
  return hits;
}

std::string stop_lead(const std::vector<std::string>& names, bool certain) {
  return fmt::format("{} {}:", text::enumerate(names),
                     loud_word(certain ? State::stops : State::may_stop, names.size()));
}

void add_stopped_services(const PartOutcomes& hits, std::vector<Block>& blocks) {
  std::map<std::pair<bool, application::Cause>, PartOutcomes> groups;
  for (const PartOutcome& hit : hits)
    if (hit.part->kind == application::PartKind::service && hit.outcome.stops() && !is_cut_off(hit))
      groups[{hit.outcome.by_choice(), hit.outcome.cause}].push_back(hit);
  for (const auto& [key, group] : groups) {
    std::vector<std::string> names;
    for (const PartOutcome& hit : group) names.push_back(hit.part->id);
    if (group.front().part->is_hosts())
      tell(blocks, stop_lead({"THE APPLICATION"}, true), why_it_stops(group.front()));
    else if (group.size() > kOwnSentencesAtMost || (group.size() > 1 && key.second == application::Cause::no_managers))
      tell(blocks, stop_lead(names, !key.first), why_services_stop(key.second));
    else
      for (const PartOutcome& hit : group) tell(blocks, stop_lead({hit.part->id}, !key.first), why_it_stops(hit));
  }
}

std::string why_unknown(const PartOutcome& hit) {
  if (hit.outcome.cause != application::Cause::settings || !advice::has_uncertain_quorum_size(*hit.part))
    return why_it_stops(hit);
  return why_it_stops(hit) +
         ". Declare how many members must stay up with these settings; `swarmplan report --details` prints the lines";
}

void add_unknown(const PartOutcomes& hits, std::vector<Block>& blocks) {
  std::map<std::string, std::vector<std::string>> by_reason;
  for (const PartOutcome& hit : hits)
    if (hit.outcome.state == State::unknown) by_reason[why_unknown(hit)].push_back(headline_name(*hit.part));
  for (const auto& [why, names] : by_reason)
    tell(blocks,
         fmt::format("IT IS {} WHETHER {} {}:", loud_word(State::unknown), any_of_names(names, " and "),
                     loud_word(State::works, names.size())),
         why);
}

void add_interrupted(const Simulated& simulated, const PartOutcomes& hits, std::vector<Block>& blocks) {
  std::vector<std::string> names;
  std::string matters;
  double seconds = 0;
  bool certain = true;
  for (const PartOutcome& hit : hits) {
    if (hit.outcome.state != State::recovers || hit.part->fails_over() || hit.outcome.edges > 0) continue;
    matters = names.empty() ? why_it_matters(simulated.application, *hit.part) : "";
    names.push_back(hit.part->id);
    seconds = std::max(seconds, hit.outcome.seconds.value_or(0));
    certain = certain && hit.outcome.left_at_best < hit.part->members.needs;
  }
  if (!names.empty())
    tell(blocks,
         fmt::format("{} {} WITHIN {:.0f} s:", text::enumerate(names),
                     text::upper(application::pauses_and_recovers(names.size())), std::ceil(seconds)),
         fmt::format("Swarm restarts {} on other nodes{}", certain ? "the tasks" : "any lost tasks",
                     matters.empty() ? "" : "; " + matters));
}

void add_failover(const PartOutcomes& hits, std::vector<Block>& blocks) {
  for (const PartOutcome& hit : hits)
    if (hit.part->fails_over() && hit.outcome.state == State::recovers)
      tell(blocks, fmt::format("{} {}:", headline_name(*hit.part), text::upper(application::pauses_and_recovers())),
           "if its primary is lost, a standby takes over by itself. It is unknown how long that takes");
}

void add_dropped_edges(const PartOutcomes& hits, std::vector<Block>& blocks) {
  for (const PartOutcome& hit : hits)
    if (hit.outcome.state == State::recovers && hit.outcome.edges > 0)
      tell(blocks,
           fmt::format("{} {} WITHIN {:.0f} s:", headline_name(*hit.part),
                       text::upper(application::pauses_and_recovers()), std::ceil(hit.outcome.seconds.value_or(0))),
           "DNS drops " + application::edges_without_home(hit.outcome));
}

/// Adds the conditions of the verdict. If the application is not guaranteed to survive, it adds only those of the parts
/// that recover by a restart.
void add_conditions(const Simulated& simulated, const PartOutcomes& hits, std::vector<Block>& blocks) {
  std::vector<application::OnlyIf> conditions =
      conditions_of(simulated.cluster, simulated.application,
                    one_loss(simulated.application, simulated.simulation.parts, simulated.simulation.heartbeat_risk));
  const bool promised = simulated.simulation.application.state <= State::recovers;
  std::set<std::string_view> restarted;
  for (const PartOutcome& hit : hits)
    if (hit.outcome.state == State::recovers && !hit.part->fails_over()) restarted.insert(hit.part->id);
  std::erase_if(conditions,
                [&](const application::OnlyIf& each) { return !promised && !restarted.contains(each.part); });
  std::ranges::move(
      condition_blocks(promised ? "This holds only if" : "The restart works only if", clauses_of(conditions)),
      std::back_inserter(blocks));
}

/// Inserts the headline, which names the stopped part that matters most.
void add_application_stops(const Simulated& simulated, const PartOutcomes& hits, std::vector<Block>& blocks) {
  const std::vector<int> users = application::count_users(simulated.application);
  const auto weight = [&](const PartOutcome& hit) {
    return std::tuple(hit.outcome.stops() && !is_cut_off(hit), hit.outcome.state,
                      -static_cast<int>(hit.part->importance),
                      users[static_cast<std::size_t>(hit.part - simulated.application.parts.data())]);
  };
  if (hits.empty() || !has_application(simulated.cluster)) return;
  const PartOutcome& worst = *std::ranges::max_element(hits, {}, weight);
  if (!worst.outcome.stops()) return;
  const std::string matters = why_it_matters(simulated.application, *worst.part);
  if (is_cut_off(worst)) {
    blocks.insert(blocks.begin(), split_headline(worst));
    return;
  }
  const bool lost = simulated.simulation.quorum && !simulated.simulation.quorum->kept;
  blocks.insert(blocks.begin() + (lost ? 1 : 0),
                Paragraph{matters.empty() ? fmt::format("it needs {}.", part_name(*worst.part))
                                          : fmt::format("{} {}, and {}.", part_name(*worst.part),
                                                        word_for(worst.outcome.state), matters),
                          stop_lead({"THE APPLICATION"}, !worst.outcome.by_choice()), "", 0});
}

/// Adds the parts that still run, but use a part that stops.
void add_blocked(const Simulated& simulated, std::vector<Block>& blocks) {
  const failure::Simulation& simulation = simulated.simulation;
  const std::vector<application::Part>& parts = simulated.application.parts;
  std::map<std::vector<const application::Part*>, std::vector<std::string>> groups;
  for (std::size_t i = 0; i < parts.size(); ++i)
    if (!simulation.blocked_by[i].empty() && !simulation.parts[i].stops() && !parts[i].is_member() &&
        parts[i].kind != application::PartKind::entry && parts[i].optional != model::Optional::job)
      groups[simulation.blocked_by[i]].push_back(parts[i].id);
  std::vector<std::string> others;
  std::size_t told = 0;
  for (const auto& [stopped, names] : groups) {
    const bool certain = std::ranges::any_of(stopped, [&](const application::Part* part) {
      return simulation.parts[static_cast<std::size_t>(part - parts.data())].state == State::stops;
    });
    const bool cut_off = std::ranges::all_of(stopped, [&](const application::Part* part) {
      return application::is_cut_off({part, simulation.parts[static_cast<std::size_t>(part - parts.data())]});
    });
    if (++told > kOwnSentencesAtMost)
      others.insert(others.end(), names.begin(), names.end());
    else if (cut_off)
      tell(blocks, "",
           fmt::format("{} {} only on the side of {}", any_of_names(names, " and "),
                       word_for(State::works, names.size()), any_of_names(part_names(stopped), " and ")));
    else
      tell(
          blocks, "",
          fmt::format("{} {}, but {} work without {}", any_of_names(names, " and "), names.size() == 1 ? "runs" : "run",
                      certain ? "cannot" : "may not", any_of_names(part_names(stopped), " and ")));
  }
  if (!others.empty()) tell(blocks, "", "What stops also affects " + any_of_names(others, " and "));
}

void add_unneeded(const Simulated& simulated, std::vector<Block>& blocks) {
  std::vector<std::string> certain, possible;
  for (std::size_t i = 0; i < simulated.simulation.parts.size(); ++i) {
    const application::Part& part = simulated.application.parts[i];
    const application::Outcome& outcome = simulated.simulation.parts[i];
    if (part.optional != model::Optional::no && part.optional != model::Optional::job && !part.is_member() &&
        outcome.stops() && !application::is_cut_off({&part, outcome}))
      (outcome.by_choice() ? possible : certain).push_back(part.id);
  }
  for (const std::vector<std::string>* names : {&certain, &possible})
    if (const bool one = names->size() == 1; !names->empty())
      tell(blocks, "",
           fmt::format("{} {}, but the application does not need {}", text::enumerate(*names),
                       word_for(names == &possible ? State::may_stop : State::stops, names->size()),
                       one ? "it" : "them"));
  if (const application::ApplicationAfter& all = simulated.simulation.application;
      all.tool_stops && all.state < State::may_stop)
    tell(blocks, "", "The exit code is 1 unless a service that stops is declared optional");
}

/// Swarm cannot stop a task on a node that it does not reach.
void add_running_twice(const Simulated& simulated, std::vector<Block>& blocks) {
  std::vector<std::string> names;
  for (std::size_t i = 0; i < simulated.simulation.parts.size() && !simulated.simulation.asked.cut.empty(); ++i)
    if (const application::Part& part = simulated.application.parts[i];
        part.kind == application::PartKind::service && part.members.total == 1 &&
        part.service.data.reach == stackfile::DataReach::all && simulated.simulation.parts[i].state == State::recovers)
      names.push_back(part.id);
  if (!names.empty())
    tell(blocks, text::enumerate(names) + " MAY RUN TWICE:",
         "the old task goes on behind the cut. If it still reaches the shared storage, two tasks write the same files");
}

void add_working(const model::Cluster& cluster, const PartOutcomes& hits, std::vector<Block>& blocks) {
  for (const PartOutcome& hit : hits) {
    if (hit.part->votes() && hit.outcome.state == State::works)
      tell(blocks, "",
           fmt::format("{} keeps its quorum: {}{}", hit.part->id,
                       hit.outcome.left < hit.outcome.left_at_best ? "at least " : "",
                       left_and_needed(hit.outcome.left, hit.part->members.total, hit.part->members.needs, "members")));
    const bool loses_member = hit.outcome.state == State::works && hit.outcome.left < hit.part->members.up;
    if (hit.part->kind != application::PartKind::quorum || !loses_member) continue;
    const model::DataQuorum& quorum = cluster.quorums[*hit.part->quorum];
    if (quorum.has_primary) tell(blocks, "", fmt::format("Writes pause if {} has to fail over", hit.part->id));
    if (systems::waits_for_all_members(quorum))
      tell(blocks, "", fmt::format("Writes pause until {} has noticed the loss", hit.part->id));
  }
}

}  // namespace

std::vector<Block> stopped_parts(const Simulated& simulated) {
  const std::optional<failure::QuorumAfter>& managers = simulated.simulation.quorum;
  std::vector<Block> blocks;
  if (managers && !managers->kept) tell(blocks, "THE QUORUM IS LOST:", managers_left(*managers));
  const PartOutcomes hits = hits_after(simulated);
  for (const PartOutcome& hit : hits)
    if (hit.part->kind != application::PartKind::service && hit.outcome.stops() && !is_cut_off(hit))
      tell(blocks, stop_lead({headline_name(*hit.part)}, !hit.outcome.by_choice()), why_it_stops(hit));
  add_stopped_services(hits, blocks);
  add_cut_off_parts(hits, blocks);
  if (counts_workers(simulated) && simulated.simulation.workers_left.most == 0)
    tell(blocks, "NO WORKER IS LEFT:", "Swarm has no active worker or manager on which to run tasks");
  return blocks;
}

Section simulation_verdict(const Simulated& simulated) {
  const std::optional<failure::QuorumAfter>& managers = simulated.simulation.quorum;
  std::vector<Block> blocks = stopped_parts(simulated);
  const int unplaced = static_cast<int>(simulated.in_doubt.size());
  const bool quorum_uncertain = managers && managers->kept && unplaced > managers->spare.value_or(0);
  if (quorum_uncertain)
    tell(blocks, "THE QUORUM MAY BE LOST:",
         fmt::format("{} and may fail too. {} of {} managers are left, and {} are needed",
                     unplaced_words(simulated.cluster.topology, simulated.in_doubt, "location"),
                     text::range(std::max(0, managers->left - unplaced), managers->left), managers->managers,
                     managers->majority));
  for (const failure::GoalAfter& goal : simulated.simulation.goals)
    if (!goal.met) tell(blocks, "GOAL MISSED:", fmt::format("{}: {}", goal.goal, goal.why));
  const PartOutcomes hits = hits_after(simulated);
  add_application_stops(simulated, hits, blocks);
  if (simulated.simulation.application.state >= State::may_stop) add_blocked(simulated, blocks);
  add_unknown(hits, blocks);
  add_failover(hits, blocks);
  add_dropped_edges(hits, blocks);
  add_interrupted(simulated, hits, blocks);
  add_running_twice(simulated, blocks);
  if (!managers && simulated.cluster.control == model::Control::centralized && blocks.empty())
    tell(blocks, stop_lead({"THE APPLICATION"}, true), "it has no manager");
  if (blocks.empty() && (!hits.empty() || !managers)) {
    std::vector<const application::Part*> parts;
    if (managers && simulated.cluster.has_layout()) parts.push_back(&simulated.application.parts.front());
    for (const PartOutcome& hit : hits) parts.push_back(hit.part);
    tell(blocks,
         fmt::format("{} {}:", has_application(simulated.cluster) ? "THE APPLICATION" : "EVERY CHECKED COMPONENT",
                     loud_word(State::works)),
         managers ? "the simulation checked " + parts_in_short(parts) : "the remaining hosts carry the load");
  }
  add_conditions(simulated, hits, blocks);
  add_cut_off_tasks(simulated, blocks);
  add_unneeded(simulated, blocks);
  if (simulated.simulation.application.state < State::may_stop) add_blocked(simulated, blocks);
  const bool runs = has_application(simulated.cluster) &&
                    std::ranges::all_of(hits, [](const PartOutcome& hit) { return hit.outcome.state == State::works; });
  if (managers && !managers->kept) add_quorum_lost(*managers, runs, simulated.cluster.autolock, blocks);
  if (managers && managers->kept && !quorum_uncertain && simulated.cluster.has_layout())
    add_quorum_kept(simulated, blocks);
  add_workers_left(simulated, blocks);
  add_working(simulated.cluster, hits, blocks);
  const std::vector<Block> converted = conversion_section(simulated.cluster).blocks;
  blocks.insert(blocks.begin(), converted.begin(), converted.end());
  return {"", std::move(blocks), Purpose::verdict};
}

}  // namespace planner::report
