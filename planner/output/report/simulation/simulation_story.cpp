// The report of a what-if: the verdict, the remaining nodes of each place, what to do, what was not checked.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <set>

#include "planner/base/text/wording.hpp"
#include "planner/output/report/simulation/simulation_report.hpp"
#include "planner/output/report/story/input_words.hpp"
#include "planner/output/report/story/lost_data_words.hpp"
#include "planner/output/report/verdict/live_state.hpp"
#include "planner/output/report/verdict/verdict_limits.hpp"
#include "planner/output/report/verdict/verdict_sections.hpp"

namespace planner::report {
namespace {

constexpr std::size_t kNamesAtOnce = 6;
constexpr std::size_t kRowsAtMost = 16;

/// "us.west fails; us:eu is cut"
std::string what_happens(const failure::FailureQuestion& asked) {
  std::vector<std::string> parts;
  if (!asked.fail.empty())
    parts.push_back(fmt::format("{} {}", text::folded(text::domain_names(asked.fail), kNamesAtOnce),
                                asked.fail.size() == 1 ? "fails" : "fail"));
  if (!asked.drain.empty())
    parts.push_back(fmt::format("{} {} drained", text::folded(text::domain_names(asked.drain), kNamesAtOnce),
                                asked.drain.size() == 1 ? "is" : "are"));
  if (!asked.cut.empty())
    parts.push_back(
        fmt::format("{} {} cut", text::folded(asked.cut, kNamesAtOnce), asked.cut.size() == 1 ? "is" : "are"));
  return parts.empty() ? "nothing fails" : fmt::format("{}", fmt::join(parts, "; "));
}

std::string of(int left, int before) { return before == 0 ? "-" : fmt::format("{} of {}", left, before); }

bool hit(const failure::PlaceAfter& after) { return after.left.total() != after.before.total(); }

/// Lists the places that lost nodes. Leaves out places inside a place that lost all its nodes.
Section remaining_nodes_section(const Simulated& simulated) {
  const model::Topology& topology = simulated.cluster.topology;
  if (!simulated.cluster.has_layout()) return {};
  Table table{{"left in", "managers", "load balancers", "workers", "service hosts"}, {}, {}};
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
    table.rows.back().push_back(of(after.left.service, after.before.service));
  }
  Section section;
  const model::RoleCounts all = model::count_roles(topology), left = simulated.simulation.nodes;
  table.rows.push_back({"total", of(left.manager, all.manager), of(left.loadbalancer, all.loadbalancer),
                        of(left.worker, all.worker)});
  table.rows.back().push_back(of(left.service, all.service));
  for (std::size_t column = table.head.size() - 1; column > 0; --column) {
    if (table.rows.back()[column] != "-") continue;
    table.head.erase(table.head.begin() + static_cast<std::ptrdiff_t>(column));
    for (std::vector<std::string>& row : table.rows) row.erase(row.begin() + static_cast<std::ptrdiff_t>(column));
  }
  section.blocks.emplace_back(std::move(table));
  if (more > 0)
    section.blocks.emplace_back(plain(fmt::format("{} lost nodes too; --format json lists them.",
                                                  text::counted(static_cast<int>(more), "more location"))));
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
  Section section{"Sides of the partition", {}};
  if (simulation.sides.size() < 2 || !simulation.quorum) return {};
  Table table{{"managers", "load balancers", "workers", "locations"}, {}, {}};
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

/// Next to a part that stops, the goals that hold would read as reassurance.
Section goals_kept_section(const Simulated& simulated) {
  std::vector<std::string> kept;
  for (const failure::GoalAfter& goal : simulated.simulation.goals)
    if (goal.met) kept.push_back(goal.goal);
  if (kept.empty() || !stopped_parts(simulated).empty()) return {};
  return {"", {plain(fmt::format("This failure breaks none of these goals of the spec: {}.", text::enumerate(kept)))}};
}

/// Says how to shorten the pause of the services that wait for a restart. It is empty if none does.
std::string shorter_pause_words(const Simulated& simulated) {
  bool pauses = false;
  double delay = 0;
  for (std::size_t i = 0; i < simulated.simulation.parts.size(); ++i) {
    const application::Part& part = simulated.application.parts[i];
    if (part.kind != application::PartKind::service || simulated.simulation.parts[i].through != nullptr ||
        simulated.simulation.parts[i].state != application::State::recovers)
      continue;
    pauses = true;
    for (const application::Group& group : part.members.groups) delay = std::max(delay, group.waits.delay_s);
  }
  if (!pauses) return "";
  const std::string heartbeat =
      "A node counts as down after three missed heartbeats, so `docker swarm update --dispatcher-heartbeat` can "
      "shorten the pause, but healthy nodes are then marked down more easily.";
  if (delay == 0) return heartbeat;
  return fmt::format("To shorten the pause, lower restart_policy.delay, which is up to {:g} s here. {}", delay,
                     heartbeat);
}

/// How soon Swarm replaces the lost tasks. It does not replace those of a global service.
Section replacement_section(const Simulated& simulated) {
  const failure::Simulation& simulation = simulated.simulation;
  if (!simulation.quorum || !simulation.quorum->kept || (simulation.asked.fail.empty() && simulation.sides.size() < 2))
    return {};
  std::vector<std::string> names, without_data, without_volume;
  double seconds = 0;
  std::set<std::string_view> replaced;
  if (simulated.forecast)
    for (const failure::ServiceForecast& service : simulated.forecast->services)
      if (service.lost.max > 0 && service.after.running.mean > service.before.running.mean - service.lost.mean + 1e-6)
        replaced.insert(service.name);
  for (std::size_t i = 0; i < simulation.parts.size(); ++i) {
    const application::Part& part = simulated.application.parts[i];
    if (part.kind != application::PartKind::service || part.optional == model::Optional::job) continue;
    if (const std::optional<double> own = simulation.parts[i].seconds; own && replaced.contains(part.id)) {
      names.push_back(part.id);
      seconds = std::max(seconds, *own);
    }
    if (simulation.parts[i].cause == application::Cause::volume && replaced.contains(part.id))
      without_volume.push_back(part.id);
    if (part.service.leaves_data && part.service.restart_blocker == application::RestartBlocker::data &&
        replaced.contains(part.id))
      without_data.push_back(part.id);
  }
  Section section;
  if (!names.empty() || !simulated.forecast) {
    section.blocks.emplace_back(plain(fmt::format(
        "Swarm restarts lost tasks of {} on other nodes {}. Nothing moves back by itself.",
        names.empty() ? "replicated services" : any_of_names(names, " and "),
        names.empty() ? replaced_after(simulated.cluster) : fmt::format("within {:.0f} s", std::ceil(seconds)))));
    section.blocks.emplace_back(plain(kTimeOnTop));
    if (const std::string note = heartbeat_note(simulated.cluster); !note.empty())
      section.blocks.emplace_back(plain(note));
    if (const std::string words = shorter_pause_words(simulated); !words.empty())
      section.blocks.emplace_back(plain(words));
  }
  if (!without_data.empty())
    section.blocks.emplace_back(
        Paragraph{fmt::format("Swarm may start lost tasks of {} on other nodes, without their data. The table below "
                              "counts these as running.",
                              any_of_names(without_data, " and ")),
                  "CAREFUL:", "", 0});
  if (!without_volume.empty())
    section.blocks.emplace_back(Paragraph{
        fmt::format("The table below counts lost tasks of {} as running, but they wait for their cluster volume.",
                    any_of_names(without_volume, " and ")),
        "CAREFUL:", "", 0});
  return section;
}

/// A drain or a cut destroys nothing.
Section lost_data_section(const Simulated& simulated) {
  const std::vector<std::string>& failed = simulated.simulation.asked.fail;
  PartsLosing parts;
  for (std::size_t i = 0; i < simulated.simulation.data_lost.size(); ++i)
    if (const auto lost = simulated.simulation.data_lost[i]) parts.emplace_back(&simulated.application.parts[i], *lost);
  if (failed.empty() || parts.empty()) return {};
  const std::string lost =
      failed.size() == 1 ? text::domain_name(failed.front()) + " never returns" : "they never return";
  return {"", {Paragraph{lost_data_sentence(lost, parts) + backups_words(simulated.cluster), "Data:", "", 0}}};
}

Section limits_section(const Simulated& simulated) {
  std::vector<std::string> topics;
  if (simulated.cluster.goals.commit_latency && simulated.simulation.quorum &&
      std::ranges::count(simulated.simulation.goals, "commit_latency", &failure::GoalAfter::goal) == 0)
    topics.emplace_back("the goal commit_latency");
  if (std::ranges::all_of(simulated.cluster.services, &model::Service::placeholder))
    topics.emplace_back("services");
  else if (!simulated.forecast && simulated.simulation.quorum)
    topics.emplace_back("where services run");
  for (const application::Part& part : simulated.application.parts)
    if (!part.checked() && part.basis.coverage != application::Coverage::idle)
      topics.push_back(part.basis.coverage == application::Coverage::absent ? outside_name(simulated.cluster, part)
                                                                            : part_name(part));
  if (simulated.forecast) topics.emplace_back("the time to pull images");
  if (simulated.order && !simulated.edges.empty()) topics.emplace_back("what the order of reboots does to edges");
  Section section;
  for (const application::Part& part : simulated.application.parts)
    if (const std::string words = assumed_words(simulated.cluster, part); !words.empty())
      section.blocks.emplace_back(Paragraph{words, "Assumed:", "", 0});
  for (const std::string& words : assumed_storage(simulated.application))
    section.blocks.emplace_back(Paragraph{words, "Assumed:", "", 0});
  for (const std::string& words : simulated.cluster.assumed)
    section.blocks.emplace_back(Paragraph{words, "Assumed:", "", 0});
  if (!simulated.cluster.has_layout()) topics.insert(topics.begin(), "the managers");
  if (!topics.empty()) section.blocks.emplace_back(Paragraph{text::enumerate(topics) + ".", "Not checked:", "", 0});
  return section;
}

}  // namespace

bool Simulated::holds() const {
  if (stop) return stop->allowed();
  return simulation.holds() && simulation.application.state != application::State::unknown;
}

Story simulation_story(const Simulated& simulated) {
  const failure::Simulation& simulation = simulated.simulation;
  Story story{
      simulated.cluster.name, what_happens(simulation.asked), files_words(simulated.cluster, simulated.file), {}};
  if (simulated.maintenance) {
    story = maintenance_story(simulated);
  } else {
    story.sections = {simulation_verdict(simulated),      lost_data_section(simulated),
                      remaining_nodes_section(simulated), drained_section(simulation.drained),
                      sides_section(simulated),           edges_after_section(simulated),
                      dns_after_section(simulated),       load_after_section(simulated),
                      goals_kept_section(simulated),      replacement_section(simulated)};
    story.sections.push_back(move_first_section(simulated));
    for (Section& section : service_sections(simulated)) story.sections.push_back(std::move(section));
  }
  story.sections.push_back(limits_section(simulated));
  story.capital_titles = false;
  std::erase_if(story.sections, [](const Section& section) { return section.blocks.empty(); });
  return story;
}

}  // namespace planner::report
