// Reports what may be stopped together: the answer, one such set, and an order to reboot all nodes.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "planner/base/text/wording.hpp"
#include "planner/output/report/simulation/simulation_report.hpp"
#include "planner/output/report/story/input_words.hpp"
#include "planner/output/report/verdict/verdict_sections.hpp"

namespace planner::report {
namespace {

constexpr std::size_t kStopNamesAtOnce = 3;
constexpr std::size_t kStoppableNamed = 24;

bool has_goals(const model::Goals& goals) {
  return !goals.survive.empty() || !goals.capacity.empty() || !goals.application.empty();
}

const stops::LargestStop& best_of(const Simulated& simulated) {
  const stops::Maintenance& most = *simulated.maintenance;
  return has_goals(simulated.cluster.goals) || !most.with_services ? most.with_goals : *most.with_services;
}

const stops::LargestStop& without_goals(const stops::Maintenance& most) {
  return most.with_services ? *most.with_services : most.quorum_only;
}

std::vector<std::string> asked_of(const failure::FailureQuestion& asked) {
  std::vector<std::string> names = asked.fail;
  names.insert(names.end(), asked.drain.begin(), asked.drain.end());
  return names;
}

/// A drained manager still votes, so the answer for it does not hold if it is stopped.
std::string_view action_of(const failure::FailureQuestion& asked) {
  if (asked.drain.empty()) return "stopped";
  return asked.fail.empty() ? "drained" : "stopped or drained";
}

bool counts_only_managers(const Simulated& simulated) {
  return !simulated.maintenance->with_services && stopped_parts(simulated).empty();
}

/// "at most 15 of 22 nodes may be stopped together"
std::string answer_of(const Simulated& simulated) {
  const stops::Maintenance& most = *simulated.maintenance;
  const std::string judged = most.services                     ? ""
                             : counts_only_managers(simulated) ? ", counting managers only"
                                                               : "; services not checked";

  if (simulated.stop)
    return fmt::format(
        "{} {} be {}{}{}", text::folded(asked_of(simulated.simulation.asked), kStopNamesAtOnce),
        simulated.stop->allowed() ? "may" : "may not", action_of(simulated.simulation.asked),
        asked_of(simulated.simulation.asked).size() > 1 ? " together" : "",
        simulated.stop->allowed() && !stopped_parts(simulated).empty() ? ", if you accept what stops" : judged);
  if (best_of(simulated).at_most == 0)
    return fmt::format("no {} may be stopped{}{}", most.level,
                       without_goals(most).largest > 0 ? " without risking a goal" : "", judged);
  return fmt::format("{}{} of {} may be stopped{}{}",
                     best_of(simulated).largest == best_of(simulated).at_most ? "at most " : "",
                     best_of(simulated).largest, text::counted(most.domains, most.level),
                     best_of(simulated).largest > 1 ? " together" : "", judged);
}

/// "the managers and etcd keep their quorum"
std::string quorums_kept(const Simulated& simulated) {
  std::vector<std::string> names{"the managers"};
  for (const failure::DataQuorumAfter& quorum : simulated.simulation.quorums)
    if (quorum.kept) names.push_back(quorum.id);
  return text::enumerate(names) + " keep their quorum";
}

/// Of a stop that is allowed.
std::string kept_words(const Simulated& simulated) {
  std::vector<std::string> kept{quorums_kept(simulated)};
  if (simulated.maintenance->services)
    kept.insert(kept.end(), {"every task has a node", "every service with several replicas works"});
  if (simulated.stop->uses_up_goals()) return fmt::format("Meanwhile {}.", text::enumerate(kept));
  return fmt::format("Meanwhile {}, and every goal that is met now stays met.", fmt::join(kept, ", "));
}

/// A reason against the stop, unless a goal plans for it.
Paragraph goals_used_up(const stops::StopJudged& stop) {
  const std::vector<std::string>& goals = stop.goals;
  if (!stop.covered_by.empty())
    return {fmt::format("the goal {} covers this loss, but not another one on top of it. One more failure before these "
                        "nodes return may break {}.",
                        stop.covered_by, text::enumerate(goals)),
            "CAREFUL:", "", 0};
  return {fmt::format("{}. One more failure before these nodes return may break {}.", text::enumerate(goals),
                      goals.size() == 1 ? "this goal" : "these goals"),
          "GOAL MISSED MEANWHILE:", "", 0};
}

bool has_stopped(const Simulated& simulated, const std::string& id) {
  for (std::size_t i = 0; i < simulated.simulation.parts.size(); ++i)
    if (simulated.application.parts[i].id == id && simulated.simulation.parts[i].stops()) return true;
  return false;
}

/// Says why not, or what is kept.
Section reasons_section(const Simulated& simulated) {
  const stops::StopJudged& stop = *simulated.stop;
  Section section{"", stopped_parts(simulated), Purpose::verdict};
  const auto add = [&](std::string lead, std::string text) {
    section.blocks.emplace_back(Paragraph{std::move(text), std::move(lead), "", 0});
  };
  const std::optional<failure::QuorumAfter>& quorum = simulated.simulation.quorum;
  if (!stop.quorum && quorum && quorum->kept && !simulated.in_doubt.empty())
    add("THE QUORUM MAY BE LOST:", "it depends on where the managers without a location are.");
  for (const std::string& id : stop.lost_quorums)
    if (!has_stopped(simulated, id)) add(id + " MAY STOP:", "too many of its members may run on these nodes.");
  std::vector<std::string> interrupted;
  for (const PartOutcome& hit : stop.outlook.outages())
    if (hit.outcome.state == State::unknown)
      add(fmt::format("IT IS UNKNOWN WHETHER {} WORKS:", headline_name(*hit.part)), why_it_stops(hit) + ".");
    else if (hit.outcome.promised() && hit.part->kind == application::PartKind::service)
      interrupted.push_back(hit.part->id);
  if (stop.outlook.has(stops::HarmKind::no_room)) add("NO ROOM:", "the remaining nodes cannot run every task.");
  if (!interrupted.empty())
    add(fmt::format("{} {}:", text::enumerate(interrupted),
                    text::upper(application::pauses_and_recovers(interrupted.size()))),
        fmt::format("these nodes may run all {} tasks. Stop fewer nodes at a time.",
                    interrupted.size() == 1 ? "its" : "their"));
  if (!stop.networks.empty())
    add("NO ADDRESSES:",
        fmt::format("new tasks get none on {}. The tasks of a stopped node keep theirs: drain it first.",
                    text::enumerate(stop.networks)));
  for (const std::string& goal : stop.broken) add("GOAL MISSED:", goal + ".");
  if (!stop.edges.empty()) add("EDGES:", text::enumerate(stop.edges) + ".");
  if (stop.allowed()) section.blocks.emplace_back(plain(kept_words(simulated)));
  if (stop.uses_up_goals() && stop.quorum && (stop.allowed() || stop.covered_by.empty()))
    section.blocks.emplace_back(goals_used_up(stop));
  return section;
}

/// The names of what may be stopped. `set` also has domains without a manager that pass traffic between managers.
struct StopNames {
  std::vector<std::string> with, without;
};

StopNames names_of(const model::Topology& topology, const stops::LargestStop& stop) {
  StopNames names{{}, stop.others};
  for (const std::string& id : stop.set) {
    const auto domain = std::ranges::find(topology.domains, id, &model::FailureDomain::id);
    const bool manager = domain == topology.domains.end() ||
                         std::ranges::any_of(model::nodes_of(topology, *domain), [&](model::NodeIndex node) {
                           return model::role_of(topology, node) == model::Role::manager;
                         });
    (manager ? names.with : names.without).push_back(id);
  }
  return names;
}

/// "1 manager and 6 other nodes", "4 nodes, but no manager"
std::string parts_of(const model::Topology& topology, const stops::LargestStop& stop, const std::string& level) {
  const auto with = static_cast<int>(names_of(topology, stop).with.size()), without = stop.largest - with;
  const bool nodes = level == "node";
  if (with == 0) return text::counted(without, level) + (nodes ? ", but no manager" : ", but none that has a manager");
  const std::string managers = nodes ? text::counted(with, "manager") : text::counted(with, level) + " with managers";
  return without == 0 ? managers
                      : fmt::format("{} and {} together", managers, text::counted(without, "other " + level));
}

void add_unknown(const Simulated& simulated, Section& section) {
  const stops::Maintenance& most = *simulated.maintenance;
  if (!most.services) {
    section.blocks.emplace_back(plain(counts_only_managers(simulated)
                                          ? "This answer counts only managers, because the input has no services."
                                          : "This answer does not protect services, because the input has none."));
    return;
  }
  if (!most.reserves)
    section.blocks.emplace_back(
        plain("No service reserves CPUs or memory, so one node counts as enough for all tasks. To count the load, add "
              "`deploy.resources.reservations` to the services."));
  else if (!most.unsized.empty())
    section.blocks.emplace_back(plain(fmt::format(
        "The spec does not give the {} of some nodes: they count as unlimited.", text::enumerate(most.unsized))));
}

/// What the stop of any one domain or node would break.
std::string why_none(const Simulated& simulated) {
  const stops::Maintenance& most = *simulated.maintenance;
  if (without_goals(most).largest > 0) return "leave no reserve for a failure that your goals cover";
  if (most.quorum_only.largest > 0)
    return "put a component of the application at risk, leave tasks without a node or interrupt a service with several "
           "replicas";
  return "leave the managers without a quorum";
}

/// "fra.a (1 zone with managers)". The names come first, because another choice of that size may not be safe.
std::string choice_of(const Simulated& simulated, const stops::LargestStop& stop) {
  const model::Topology& topology = simulated.cluster.topology;
  const StopNames names = names_of(topology, stop);
  std::vector<std::string> all = names.with;
  all.insert(all.end(), names.without.begin(), names.without.end());
  const std::string size = parts_of(topology, stop, simulated.maintenance->level);
  if (all.empty()) return size;
  const std::string named = text::folded(text::domain_names(all), kStoppableNamed);
  if (std::ssize(all) < stop.largest) return fmt::format("{}, such as {}", size, named);
  return fmt::format("{} ({})", named, size);
}

/// "You may stop fra.a (1 zone with managers). Meanwhile the quorum is kept."
std::string allowance_of(const Simulated& simulated, const std::vector<std::string>& kept) {
  const stops::Maintenance& most = *simulated.maintenance;
  const stops::LargestStop& best = best_of(simulated);
  if (best.at_most == 0 && simulated.simulation.quorum && !simulated.simulation.quorum->kept)
    return simulated.stop ? "That leaves the managers without a quorum, so nothing more may be stopped."
                          : "The quorum is lost already: first start managers.";
  if (best.at_most == 0)
    return fmt::format("Stopping {} {} would {}.", simulated.stop ? "one more" : "any", most.level,
                       why_none(simulated));
  if (best.largest == 0)
    return fmt::format("swarmplan found no {} that you may stop{}, but cannot rule out that there is one.", most.level,
                       simulated.stop ? " in addition" : "");
  return fmt::format(
      "{} {}. Meanwhile {}.{}",
      !simulated.stop             ? "You may stop"
      : simulated.stop->allowed() ? "In addition you may stop"
                                  : "If you do it anyway, you may also stop",
      choice_of(simulated, best), text::enumerate(kept),
      best.largest < best.at_most
          ? fmt::format(" swarmplan found no larger set, but cannot rule out one of up to {}.", best.at_most)
          : "");
}

Section largest_section(const Simulated& simulated) {
  const stops::Maintenance& most = *simulated.maintenance;
  const stops::LargestStop& best = best_of(simulated);
  const bool goals = has_goals(simulated.cluster.goals);
  Section section;
  std::vector<std::string> missed = most.missed;
  if (simulated.stop && simulated.stop->allowed())  // those that the stop uses up are named above
    for (const std::string& goal : simulated.stop->goals)
      std::erase_if(missed, [&](const std::string& each) { return each == goal || each.starts_with(goal + " for "); });
  if (!missed.empty())
    section.blocks.emplace_back(Paragraph{
        fmt::format("{}. What follows ignores {}.", text::enumerate(missed), missed.size() == 1 ? "it" : "them"),
        simulated.stop && !simulated.stop->allowed() ? "NOT MET AFTERWARDS:" : "NOT MET EVEN NOW:", "", 0});
  std::vector<std::string> kept{quorums_kept(simulated)};
  if (most.with_services &&
      application::find_part(simulated.application, application::PartKind::entry)->members.total > 0 &&
      !has_stopped(simulated, "entry"))
    kept.emplace_back("a load balancer is left");
  if (most.services && most.room) kept.emplace_back("every task has a node");
  if (most.services) kept.emplace_back("services with several replicas work");
  if (goals)
    kept.emplace_back(fmt::format("every {}goal{} stays met", most.missed.empty() ? "" : "other ",
                                  simulated.edges.empty() ? "" : " except those on edges"));
  section.blocks.emplace_back(plain(allowance_of(simulated, kept)));
  if (!simulated.edges.empty() && best.largest > 0)
    section.blocks.emplace_back(
        Paragraph{"how far the edges then are from a home. Ask for the locations that you want to stop: --fail.",
                  "Not checked:", "", 0});
  const stops::LargestStop& aside = without_goals(most);
  if (goals && aside.largest > best.largest)
    section.blocks.emplace_back(plain(fmt::format(
        "If you accept that one more failure may then break a goal, you may stop {}.", choice_of(simulated, aside))));
  if (best.largest > 0 || (goals && aside.largest > 0))
    section.blocks.emplace_back(plain("Another choice may not be safe. To test one, name it with --fail."));
  add_unknown(simulated, section);
  return section;
}

Section careful_section(const Simulated& simulated) {
  const stops::StopRisks& risks = simulated.maintenance->risks;
  Section section;
  const auto add = [&](std::string text) {
    section.blocks.emplace_back(Paragraph{std::move(text), "CAREFUL:", "", 0});
  };
  if (!simulated.in_doubt.empty())
    add(fmt::format("{}. The answer counts {} as stopped with any location. Label all managers.",
                    unplaced_words(simulated.cluster.topology, simulated.in_doubt, "location"),
                    simulated.in_doubt.size() == 1 ? "it" : "them"));
  if (!risks.not_replaced.empty())
    add(
        fmt::format("Swarm replaces no task of {}: the restart condition is none. Run `docker service update --force` "
                    "after each stop.",
                    text::enumerate(risks.not_replaced)));
  if (!risks.data_left.empty())
    add(fmt::format(
        "tasks of {} start on another node without their data. First constrain them to the nodes that have it.",
        text::enumerate(risks.data_left)));
  return section;
}

}  // namespace

Story maintenance_story(const Simulated& simulated) {
  Story story{simulated.cluster.name, answer_of(simulated), files_words(simulated.cluster, simulated.file), {}};
  if (simulated.stop) story.name = simulated.stop->allowed() ? "YES" : "NO";
  if (simulated.stop) story.sections.push_back(reasons_section(simulated));
  story.sections.push_back(largest_section(simulated));
  story.sections.push_back(careful_section(simulated));
  if (!simulated.order) return story;
  story.sections.push_back(reboot_section(simulated.cluster, simulated.application, *simulated.order));
  story.sections.push_back(
      {"", {plain("`swarmplan maintain` carries out this order with --apply, and plans upgrades of Docker Engine.")}});
  return story;
}

}  // namespace planner::report
