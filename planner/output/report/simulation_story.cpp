// The report of a what-if: the verdict, the remaining nodes of each place, what to do, what was not judged.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/text/wording.hpp"
#include "planner/output/report/outlook.hpp"
#include "planner/output/report/simulation_report.hpp"

namespace planner::report {
namespace {

constexpr std::size_t kNamesAtOnce = 6;
constexpr std::size_t kRowsAtMost = 16;

/// "us.west fails; us:eu cut"
std::string what_happens(const failure::FailureQuestion& asked) {
  std::vector<std::string> parts;
  if (!asked.fail.empty())
    parts.push_back(
        fmt::format("{} {}", text::folded(asked.fail, kNamesAtOnce), asked.fail.size() == 1 ? "fails" : "fail"));
  if (!asked.drain.empty()) parts.push_back(fmt::format("{} drained", text::folded(asked.drain, kNamesAtOnce)));
  if (!asked.cut.empty()) parts.push_back(fmt::format("{} cut", text::folded(asked.cut, kNamesAtOnce)));
  return parts.empty() ? "nothing fails" : fmt::format("{}", fmt::join(parts, "; "));
}

std::string who_may_lead(const failure::QuorumAfter& after) {
  const auto leaders = static_cast<int>(after.leaders.size());
  if (leaders == after.up) return leaders == 1 ? "It leads." : fmt::format("Any of the {} may lead.", leaders);
  return fmt::format("Only {} of the {} that are up may lead: the others do not reach a majority.", leaders, after.up);
}

std::string who_is_marked_down(const model::Topology& topology, const failure::QuorumAfter& after) {
  constexpr std::size_t named = 3;
  const auto hosts = [&](const std::vector<model::NodeIndex>& nodes) {
    std::vector<std::string> names;
    for (const model::NodeIndex node : nodes) names.push_back(topology.nodes[node].id);
    return names.empty() ? "none" : text::folded(names, named);
  };
  std::string said = "Some places reach each other only through a third.";
  if (after.by_leader.size() == 1) {
    said += fmt::format(" Live nodes there that stay Down, whoever leads: {}.", hosts(after.by_leader.front().down));
  } else {
    said += " Which live nodes there stay Down depends on the leader.";
    for (const failure::UnderLeaders& each : after.by_leader)
      said += fmt::format(" Under {}: {}.", hosts(each.leaders), hosts(each.down));
  }
  return said +
         " Workers may be Down until they find another manager. Swarm replaces the tasks of all these nodes; that is "
         "not counted below. Repairing a cut at the leader causes an election; on real engines the Swarm was whole "
         "again within about two minutes.";
}

void add_quorum_kept(const model::Topology& topology, const failure::QuorumAfter& after, Section& section) {
  const int spare = after.spare.value_or(0);
  section.blocks.emplace_back(
      Paragraph{fmt::format("{} of {} managers {}, {} {} needed, {}.", after.left, after.managers,
                            after.left == after.up ? "are left" : "are on the largest side", after.majority,
                            after.majority == 1 ? "is" : "are",
                            spare == 0 ? "nothing more may fail" : fmt::format("{} more may fail", spare)),
                "THE QUORUM IS KEPT:", "", 0});
  section.blocks.emplace_back(plain(who_may_lead(after)));
  if (!after.by_leader.empty()) section.blocks.emplace_back(plain(who_is_marked_down(topology, after)));
}

Paragraph quorum_not_known(const Simulated& simulated) {
  const failure::QuorumAfter& after = *simulated.simulation.quorum;
  return {fmt::format("{} and may fail too. {} of {} managers are left, {} are needed.",
                      unplaced_words(simulated.cluster.topology, simulated.in_doubt, "place"),
                      text::range(std::max(0, after.left - static_cast<int>(simulated.in_doubt.size())), after.left),
                      after.managers, after.majority),
          "THE QUORUM MAY BE LOST:", "", 0};
}

void add_quorum_lost(const failure::Simulation& simulation, bool autolock, Section& section) {
  const failure::QuorumAfter& after = *simulation.quorum;
  const bool parted = after.left != after.up;
  section.blocks.emplace_back(Paragraph{
      fmt::format("{} of {} managers {}, {} are needed.", after.left, after.managers,
                  fmt::format("{} {}", after.left == 1 ? "is" : "are", parted ? "on the largest side" : "left"),
                  after.majority),
      "THE QUORUM IS LOST:", "", 0});
  section.blocks.emplace_back(
      plain("Containers go on serving. Nothing is restarted, moved, scaled or deployed until a majority is back."));
  if (after.left < after.majority && after.up >= after.majority)
    section.blocks.emplace_back(plain(
        "Enough managers are up: repair the connection between the sides. Do not force a new cluster, or there will "
        "be two."));
  else if (after.left < after.majority)
    section.blocks.emplace_back(plain(
        fmt::format("{} {} enough: start any {} of those that are down{}.",
                    text::counted(after.majority - after.left, "more manager"),
                    after.majority - after.left == 1 ? "is" : "are", text::number_word(after.majority - after.left),
                    autolock ? ", and unlock what you start: `docker swarm unlock`" : "")));
}

std::string of(int left, int before) { return before == 0 ? "-" : fmt::format("{} of {}", left, before); }

bool hit(const failure::PlaceAfter& after) { return after.left.total() != after.before.total(); }

/// Lists the places that lost nodes. Leaves out places inside a place that lost all its nodes.
Section places_section(const Simulated& simulated) {
  const model::Topology& topology = simulated.cluster.topology;
  const bool services = model::count_roles(topology).service > 0;
  Table table{{"place", "managers left", "load balancers", "workers"}, {}, {}};
  if (services) table.head.emplace_back("service hosts");
  std::size_t more = 0;
  for (const failure::PlaceAfter& after : simulated.simulation.places) {
    if (!hit(after)) continue;
    const model::Place& place = topology.places[after.place];
    const bool inside_dead =
        place.parent && std::ranges::any_of(simulated.simulation.places, [&](const failure::PlaceAfter& a) {
          return a.place == *place.parent && a.left.total() == 0;
        });
    if (inside_dead) continue;
    if (table.rows.size() == kRowsAtMost) {
      ++more;
      continue;
    }
    table.rows.push_back({place.id, of(after.left.manager, after.before.manager),
                          of(after.left.loadbalancer, after.before.loadbalancer),
                          of(after.left.worker, after.before.worker)});
    if (services) table.rows.back().push_back(of(after.left.service, after.before.service));
  }
  Section section;
  const model::RoleCounts all = model::count_roles(topology), left = simulated.simulation.nodes;
  table.rows.push_back(
      {"in all", of(left.manager, all.manager), of(left.loadbalancer, all.loadbalancer), of(left.worker, all.worker)});
  if (services) table.rows.back().push_back(of(left.service, all.service));
  section.blocks.emplace_back(std::move(table));
  if (more > 0)
    section.blocks.emplace_back(
        plain(fmt::format("and {}: --format json", text::counted(static_cast<int>(more), "more place"))));
  return section;
}

/// Adds the outermost places that lie entirely on this side.
void add_outermost(const model::Topology& topology, model::PlaceIndex place,
                   const IndexedVector<model::PlaceIndex, bool>& here,
                   const IndexedVector<model::PlaceIndex, bool>& elsewhere, std::vector<std::string>& ids) {
  model::PlaceIndex last = place + 1;  // the first place after those inside this one
  while (topology.places.has(last) && topology.places[last].parent >= place) ++last;
  const auto any = [&](const IndexedVector<model::PlaceIndex, bool>& flags) {
    return std::ranges::any_of(IndexRange(place, last - place),
                               [&](model::PlaceIndex each) { return bool{flags[each]}; });
  };
  if (!any(here)) return;
  if (!any(elsewhere)) return ids.push_back(topology.places[place].id);
  if (here[place]) ids.push_back(topology.places[place].id);
  for (const model::PlaceIndex child : topology.places[place].children)
    add_outermost(topology, child, here, elsewhere, ids);
}

std::vector<std::string> places_of(const model::Topology& topology, const std::vector<failure::Side>& sides,
                                   const failure::Side& side) {
  IndexedVector<model::PlaceIndex, bool> here(topology.places.size(), false), elsewhere(topology.places.size(), false);
  for (const failure::Side& each : sides)
    for (const model::PlaceIndex place : each.places) (&each == &side ? here : elsewhere)[place] = true;
  std::vector<std::string> ids;
  for (const model::PlaceIndex place : topology.places.indices())
    if (!topology.places[place].parent) add_outermost(topology, place, here, elsewhere, ids);
  return ids;
}

Section sides_section(const Simulated& simulated) {
  const failure::Simulation& simulation = simulated.simulation;
  Section section{"Sides", {}};
  if (simulation.sides.size() < 2 || !simulation.quorum) return {};
  Table table{{"managers", "load balancers", "workers", "places"}, {}, {}};
  for (const failure::Side& side : simulation.sides) {
    if (table.rows.size() == kRowsAtMost) break;
    const std::vector<std::string> ids = places_of(simulated.cluster.topology, simulation.sides, side);
    table.rows.push_back({std::to_string(side.nodes.manager), std::to_string(side.nodes.loadbalancer),
                          std::to_string(side.nodes.worker), text::folded(ids, 3)});
  }
  section.blocks.emplace_back(std::move(table));
  if (simulation.sides.size() > kRowsAtMost)
    section.blocks.emplace_back(plain(
        fmt::format("and {}", text::counted(static_cast<int>(simulation.sides.size() - kRowsAtMost), "more side"))));
  return section;
}

/// The table of places counts drained nodes as up.
Section drained_section(const model::RoleCounts& drained) {
  std::vector<std::string> parts;
  const auto add = [&](int count, std::string_view noun) {
    if (count > 0) parts.push_back(text::counted(count, noun));
  };
  add(drained.manager, "manager");
  add(drained.loadbalancer, "load balancer");
  add(drained.worker, "worker");
  if (parts.empty()) return {};
  return {"",
          {plain(fmt::format("Drained, so up but without tasks: {}.{}", text::join(parts, " and "),
                             drained.manager > 0 ? " Drained managers still vote." : ""))}};
}

/// These services come first in the verdict: clients cannot reach them.
void add_services_gone(const Simulated& simulated, Section& section) {
  if (!simulated.forecast) return;
  std::vector<std::string> words;
  for (const failure::ServiceForecast* service : failure::services_gone(simulated.cluster, *simulated.forecast))
    words.push_back(fmt::format(
        "{}, {} of {}", service->name,
        text::range(0, std::max(service->after.running.max, service->after_staggered.running.max)), service->replicas));
  if (!words.empty())
    section.blocks.emplace_back(Paragraph{text::folded(words, kNamesAtOnce) + ".", "NO REPLICA IS LEFT:", "", 0});
}

Section goals_section(const failure::Simulation& simulation, bool gone) {
  std::vector<std::string> kept;
  Section section;
  for (const failure::GoalAfter& goal : simulation.goals) {
    if (goal.met)
      kept.push_back(goal.goal);
    else
      section.blocks.emplace_back(Paragraph{fmt::format("{}: {}.", goal.goal, goal.why), "GOAL BROKEN:", "", 0});
  }
  if (!kept.empty() && !gone)
    section.blocks.emplace_back(plain(fmt::format("Not broken by this: {}.", text::folded(kept, kNamesAtOnce))));
  return section;
}

/// How soon Swarm replaces the lost tasks.
Section replacement_section(const Simulated& simulated) {
  const failure::Simulation& simulation = simulated.simulation;
  if (!simulation.quorum || !simulation.quorum->kept || simulation.asked.fail.empty()) return {};
  if (simulated.forecast && std::ranges::all_of(simulated.forecast->services,
                                                [](const auto& service) { return service.after.running.max == 0; }))
    return {};
  const bool pending = simulated.forecast && std::ranges::any_of(simulated.forecast->services, [](const auto& service) {
                         return service.pending > 0;
                       });
  return {"",
          {plain(fmt::format("Swarm replaces {} {}. Nothing moves back by itself.",
                             pending ? "the lost tasks that still find a node" : "the lost tasks",
                             replaced_after(simulated.cluster)))}};
}

std::string not_judged(const Simulated& simulated) {
  const bool latency = simulated.cluster.goals.commit_latency && simulated.simulation.quorum &&
                       std::ranges::none_of(simulated.simulation.goals, [](const failure::GoalAfter& goal) {
                         return goal.goal == "commit_latency";
                       });
  return fmt::format(
      "Not judged: {}{}{}. {}", latency ? "the goal commit_latency, " : "",
      simulated.forecast ? "images, volumes, load" : "where services run, capacity",
      simulated.order && !simulated.edges.empty() ? ", what the order of reboots does to edges" : "",
      simulated.cluster.live ? "This is the Swarm at the time of the dump." : "This is the plan, not the live swarm.");
}

}  // namespace

bool Simulated::holds() const {
  if (stop) return stop->allowed();
  return simulation.holds() && (!forecast || failure::services_gone(cluster, *forecast).empty());
}

Story simulation_story(const Simulated& simulated) {
  const failure::Simulation& simulation = simulated.simulation;
  Story story{simulated.cluster.name, what_happens(simulation.asked), simulated.file, {}};
  Section verdict;
  add_services_gone(simulated, verdict);
  if (!simulation.quorum)
    verdict.blocks.emplace_back(plain("There is no quorum to lose: the remaining hosts keep working."));
  else if (simulation.quorum->kept && std::ssize(simulated.in_doubt) > simulation.quorum->spare.value_or(0))
    verdict.blocks.emplace_back(quorum_not_known(simulated));
  else if (simulation.quorum->kept)
    add_quorum_kept(simulated.cluster.topology, *simulation.quorum, verdict);
  else
    add_quorum_lost(simulation, simulated.cluster.autolock, verdict);
  if (simulated.maintenance) {
    story = maintenance_story(simulated);
  } else {
    const bool gone = simulated.forecast && !failure::services_gone(simulated.cluster, *simulated.forecast).empty();
    story.sections = {std::move(verdict),
                      places_section(simulated),
                      drained_section(simulation.drained),
                      sides_section(simulated),
                      edges_after_section(simulated),
                      dns_after_section(simulated),
                      load_after_section(simulated),
                      goals_section(simulation, gone),
                      replacement_section(simulated)};
    for (Section& section : service_sections(simulated)) story.sections.push_back(std::move(section));
  }
  story.sections.push_back({"", {plain(not_judged(simulated))}});
  std::erase_if(story.sections, [](const Section& section) { return section.blocks.empty(); });
  return story;
}

}  // namespace planner::report
