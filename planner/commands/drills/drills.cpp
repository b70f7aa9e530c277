#include "planner/commands/drills/drills.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

#include "planner/analysis/failure/simulation.hpp"
#include "planner/base/docker/heartbeat.hpp"
#include "planner/base/text/index.hpp"
#include "planner/commands/drills/application_verdict.hpp"

namespace planner::drills {
namespace {

constexpr std::size_t kNamedInTitle = 3;

struct Step {
  DrillKind kind;
  std::vector<std::string> names;
};

bool is_poor_link(DrillKind kind) {
  return kind == DrillKind::slow || kind == DrillKind::lossy || kind == DrillKind::flap;
}

bool is_between_places(DrillKind kind) {
  return kind == DrillKind::cut || kind == DrillKind::one_way || is_poor_link(kind);
}

const std::vector<std::string>& names_of(DrillKind kind, const failure::FailureQuestion& asked) {
  return kind == DrillKind::drain ? asked.drain : is_between_places(kind) ? asked.cut : asked.fail;
}

std::string title_of(DrillKind kind, const std::vector<std::string>& names_asked) {
  const std::vector<std::string> shown(
      names_asked.begin(),
      names_asked.begin() + static_cast<std::ptrdiff_t>(std::min(names_asked.size(), kNamedInTitle)));
  std::string names = fmt::format("{}", fmt::join(shown, " + "));
  if (names_asked.size() > kNamedInTitle) names += fmt::format(" + {} more", names_asked.size() - kNamedInTitle);
  if (kind == DrillKind::update) return "update of " + names;
  const char* singular[] = {"fails", "stops", "cut apart", "drained", "cut one way", "takes", "loses", "flaps every"};
  const char* plural[] = {"fail", "stop", "cut apart", "drained", "cut one way", "take", "lose", "flap every"};
  const auto which = static_cast<std::size_t>(kind);
  return names + " " + (names_asked.size() == 1 ? singular[which] : plural[which]);
}

/// The engine of each node; none for nodes outside the Swarm.
using EngineOfNode = IndexedVector<model::NodeIndex, std::optional<EngineIndex>>;

EngineOfNode engine_of_node(const model::Topology& topology) {
  EngineOfNode engine(topology.nodes.size());
  EngineIndex next;
  for (const model::NodeIndex node : topology.nodes.indices()) {
    if (!topology.pools[topology.nodes[node].pool].in_swarm) continue;
    engine[node] = next;
    ++next;
  }
  return engine;
}

/// Whether packets between two places that are cut apart have the direction of a cut. One of them may be behind its
/// end.
bool leads_along(const model::Topology& topology, const std::vector<failure::Cut>& cuts, model::PlaceIndex from,
                 model::PlaceIndex to) {
  const auto ends_met = [&](model::PlaceIndex a, model::PlaceIndex b) {
    int most = 0;
    for (const failure::Cut& cut : cuts)
      most = std::max(most, failure::place_inside(topology, a, cut.from) + failure::place_inside(topology, b, cut.to));
    return most;
  };
  return ends_met(from, to) >= ends_met(to, from);
}

struct Planner {
  const model::Cluster& cluster;
  const stackfile::Stack* stack;                // of placeholders, whose tasks are predicted
  const application::Application* application;  // the user's own; one of the two is null
  const links::SiteMap map = links::map_sites(cluster, model::managers_of(cluster.topology));
  const EngineOfNode engine = engine_of_node(cluster.topology);

  Drill plan(DrillKind kind, const failure::FailureQuestion& asked, const failure::Failure& failure) const;
  void add(const Step& step, DrillsChosen& chosen) const;
  void add_poor_link(const Step& step, DrillsChosen& chosen) const;
  void add_update(const Step& step, DrillsChosen& chosen) const;
  void add_all(const std::vector<Step>& steps, DrillsChosen& chosen) const;
  void part(Drill& drill, const failure::Failure& failure) const;
  void tell_sides(Drill& drill, const failure::Simulation& simulation) const;
};

void Planner::part(Drill& drill, const failure::Failure& failure) const {
  const model::Topology& topology = cluster.topology;
  const links::Reachability reached = failure::reachability(cluster, map, failure);
  for (const model::NodeIndex a : topology.nodes.indices())
    for (model::NodeIndex b = a + 1; topology.nodes.has(b); ++b) {
      if (!engine[a] || !engine[b] || failure.down[a] || failure.down[b]) continue;
      const model::PlaceIndex here = topology.pools[topology.nodes[a].pool].place,
                              there = topology.pools[topology.nodes[b].pool].place;
      if (reached.connects(here, there)) continue;
      const bool back = drill.kind == DrillKind::one_way && leads_along(topology, failure.cuts, there, here);
      if (back) drill.parted.emplace_back(*engine[b], *engine[a]);
      if (!back || leads_along(topology, failure.cuts, here, there)) drill.parted.emplace_back(*engine[a], *engine[b]);
    }
}

void Planner::tell_sides(Drill& drill, const failure::Simulation& simulation) const {
  const model::Topology& topology = cluster.topology;
  for (const failure::Side& side : simulation.sides) {
    DrillSide& own = drill.sides.emplace_back();
    for (const model::NodeIndex node : topology.nodes.indices()) {
      const model::Pool& pool = topology.pools[topology.nodes[node].pool];
      if (!engine[node] || std::ranges::binary_search(drill.down, *engine[node])) continue;
      if (!std::ranges::binary_search(side.places, pool.place)) continue;
      own.engines.push_back(*engine[node]);
      if (pool.role == model::Role::manager) own.managers.push_back(*engine[node]);
    }
    own.meshed = std::ranges::none_of(drill.parted, [&](const auto& pair) {
      return std::ranges::binary_search(own.engines, pair.first) &&
             std::ranges::binary_search(own.engines, pair.second);
    });
    own.kept = std::ranges::any_of(simulation.quorum->leaders, [&](model::NodeIndex leader) {
      return std::ranges::binary_search(own.engines, *engine[leader]);
    });
  }
}

Drill Planner::plan(DrillKind kind, const failure::FailureQuestion& asked, const failure::Failure& failure) const {
  Drill drill;
  drill.names = names_of(kind, asked);
  drill.title = title_of(kind, drill.names);
  drill.kind = kind;
  for (const model::NodeIndex node : engine.indices()) {
    if (engine[node] && failure.down[node]) drill.down.push_back(*engine[node]);
    if (engine[node] && failure.drained[node]) drill.drained.push_back(*engine[node]);
  }
  const failure::Simulation simulation = failure::simulate_failure(cluster, asked, failure);
  drill.managers = simulation.quorum->managers;
  drill.majority = simulation.quorum->majority;
  drill.left = simulation.quorum->left;
  drill.kept = simulation.quorum->kept;
  if (const int lost = drill.managers - drill.left;
      drill.kept && docker::is_too_short(docker::heartbeat_of(cluster), lost))
    drill.heartbeat_needed = docker::heartbeat_for(lost);
  part(drill, failure);
  tell_sides(drill, simulation);
  for (const failure::UnderLeaders& each : simulation.quorum->by_leader) {
    DownUnder& own = drill.by_leader.emplace_back();
    for (const model::NodeIndex node : each.leaders) own.leaders.push_back(*engine[node]);
    for (const model::NodeIndex node : each.down) own.down.push_back(*engine[node]);
  }
  const bool is_judged = !is_poor_link(kind) && kind != DrillKind::update;
  if (stack != nullptr && is_judged) predict_services(cluster, *stack, failure, simulation, drill);
  if (application != nullptr)
    drill.application =
        is_judged ? predict_application(cluster, *application, failure, simulation) : ApplicationPrediction();
  return drill;
}

model::Asking asking_of(DrillKind kind) {
  switch (kind) {
    case DrillKind::fail: return model::Asking::fail;
    case DrillKind::stop: return model::Asking::stop;
    case DrillKind::cut: return model::Asking::cut;
    case DrillKind::drain: return model::Asking::drain;
    case DrillKind::one_way: return model::Asking::one_way;
    case DrillKind::slow: return model::Asking::slow;
    case DrillKind::lossy: return model::Asking::lossy;
    case DrillKind::flap: return model::Asking::flap;
    case DrillKind::update: return model::Asking::update;
  }
  return model::Asking::fail;
}

/// Treats stopped engines as failed, because the simulation does not distinguish them.
failure::FailureQuestion question_of(const Step& step) {
  failure::FailureQuestion question;
  auto& list = step.kind == DrillKind::drain  ? question.drain
               : is_between_places(step.kind) ? question.cut
                                              : question.fail;
  list = step.names;
  return question;
}

/// Returns nullopt after it has added errors.
std::optional<failure::FailureReading> read_step(const model::Topology& topology, const Step& step,
                                                 DrillsChosen& chosen) {
  failure::FailureReading reading = failure::read_failure(topology, question_of(step));
  if (reading.errors.empty()) return reading;
  for (model::QuestionError& error : reading.errors) {
    error.asked = asking_of(step.kind);
    chosen.errors.push_back(std::move(error));
  }
  return std::nullopt;
}

void Planner::add(const Step& step, DrillsChosen& chosen) const {
  if (const auto reading = read_step(cluster.topology, step, chosen))
    chosen.drills.push_back(plan(step.kind, reading->asked, reading->failure));
}

void Planner::add_poor_link(const Step& step, DrillsChosen& chosen) const {
  const std::string& written = step.names.front();
  const auto refuse = [&](const char* why) { chosen.errors.push_back({asking_of(step.kind), written, why}); };
  const std::size_t equals = written.find('=');
  const std::string value = equals == std::string::npos ? "" : written.substr(equals + 1);
  const std::optional<PoorLink> link = read_poor_link(step.kind, value);
  if (!link) return refuse(poor_link_form(step.kind));
  auto reading = read_step(cluster.topology, {step.kind, {written.substr(0, equals)}}, chosen);
  if (!reading) return;
  const bool spared = failure::simulate_failure(cluster, reading->asked, reading->failure).quorum->kept;
  const std::vector<failure::Cut> between = std::exchange(reading->failure.cuts, {});
  Drill drill = plan(step.kind, reading->asked, reading->failure);
  drill.title += " " + value;
  drill.link = place_poor_link(*link, cluster, between, spared);
  if (drill.link->zones.empty()) return refuse("both locations must be or contain zones with nodes of the Swarm");
  chosen.drills.push_back(std::move(drill));
}

void Planner::add_update(const Step& step, DrillsChosen& chosen) const {
  Drill drill = plan(step.kind, {}, failure::read_failure(cluster.topology, {}).failure);
  drill.names = step.names;
  drill.title = title_of(step.kind, step.names);
  chosen.drills.push_back(std::move(drill));
}

void Planner::add_all(const std::vector<Step>& steps, DrillsChosen& chosen) const {
  for (const Step& step : steps) {
    if (is_poor_link(step.kind))
      add_poor_link(step, chosen);
    else if (step.kind == DrillKind::update)
      add_update(step, chosen);
    else
      add(step, chosen);
  }
}

bool is_outside(const std::vector<model::NodeIndex>& inside, const model::Topology& topology) {
  for (const model::NodeIndex node : topology.nodes.indices())
    if (topology.pools[topology.nodes[node].pool].in_swarm && !std::ranges::binary_search(inside, node)) return true;
  return false;
}

bool is_inside(const std::vector<model::NodeIndex>& inside, const model::Topology& topology) {
  return std::ranges::any_of(inside,
                             [&](model::NodeIndex node) { return topology.pools[topology.nodes[node].pool].in_swarm; });
}

/// Adds a step for each domain of a level that contains a part of the Swarm, but not all of it.
void add_level(const model::Topology& topology, const std::string& level, std::vector<Step>& steps) {
  if (level == "node") {
    for (const model::Node& node : topology.nodes)
      if (topology.pools[node.pool].in_swarm) steps.push_back({DrillKind::fail, {node.id}});
    return;
  }
  for (const model::FailureDomain& domain : topology.domains) {
    const std::vector<model::NodeIndex> inside = model::nodes_of(topology, domain);
    if (domain.level == level && is_inside(inside, topology) && is_outside(inside, topology))
      steps.push_back({DrillKind::fail, {domain.id}});
  }
}

/// Returns the domains with most managers, as many as the quorum always survives.
std::vector<std::string> heaviest(const model::Topology& topology, const quorum::LevelQuorum& level) {
  std::vector<std::pair<int, std::string>> weights;
  if (level.level == "node") {
    for (const model::NodeIndex manager : model::managers_of(topology))
      weights.emplace_back(-1, topology.nodes[manager].id);
  } else {
    for (const model::FailureDomain& domain : topology.domains)
      if (domain.level == level.level) weights.emplace_back(-model::count_roles(topology, domain).manager, domain.id);
  }
  std::ranges::stable_sort(weights, std::less<>(), &std::pair<int, std::string>::first);
  std::vector<std::string> names;
  for (const auto& [weight, name] : weights)
    if (weight < 0 && static_cast<int>(names.size()) < level.survives) names.push_back(name);
  return names;
}

std::vector<Step> default_steps(const model::Topology& topology, const quorum::Quorum& quorum) {
  std::vector<Step> steps;
  for (const char* level : {"group", "region"}) add_level(topology, level, steps);
  const quorum::LevelQuorum* worst =
      quorum::find_level(quorum, model::count_places(topology, model::Level::zone) > 1 ? "zone" : "node");
  std::vector<std::string> survived = heaviest(topology, *worst);
  if (!survived.empty() && static_cast<int>(survived.size()) < worst->domains)
    steps.push_back({DrillKind::fail, std::move(survived)});
  if (!worst->cut_sets.sets.empty() && static_cast<int>(worst->cut_sets.sets.front().size()) < worst->domains)
    steps.push_back({DrillKind::fail, worst->cut_sets.sets.front()});
  return steps;
}

std::vector<Step> steps_of(const model::Cluster& cluster, const DrillsAsked& asked,
                           std::vector<model::QuestionError>& errors) {
  std::vector<Step> steps;
  for (const std::string& list : asked.fail) steps.push_back({DrillKind::fail, {list}});
  for (const std::string& list : asked.stop) steps.push_back({DrillKind::stop, {list}});
  for (const std::string& list : asked.cut) steps.push_back({DrillKind::cut, {list}});
  for (const std::string& list : asked.one_way) steps.push_back({DrillKind::one_way, {list}});
  for (const std::string& list : asked.slow) steps.push_back({DrillKind::slow, {list}});
  for (const std::string& list : asked.lossy) steps.push_back({DrillKind::lossy, {list}});
  for (const std::string& list : asked.flap) steps.push_back({DrillKind::flap, {list}});
  for (const std::string& list : asked.drain) steps.push_back({DrillKind::drain, {list}});
  for (const std::string& service : asked.update) steps.push_back({DrillKind::update, {service}});
  const std::vector<std::string>& levels = cluster.topology.levels;
  for (const std::string& level : asked.all) {
    if (std::ranges::find(levels, level) == levels.end())
      errors.push_back({model::Asking::all, level,
                        fmt::format("this layout has no such kind of failure domain; it has {}",
                                    fmt::join(levels, ", "))});
    add_level(cluster.topology, level, steps);
  }
  return steps;
}

}  // namespace

DrillsChosen choose_drills(const model::Cluster& cluster, const quorum::Quorum& quorum, const stackfile::Stack& stack,
                           const DrillsAsked& asked) {
  DrillsChosen chosen;
  const Planner planner{cluster, &stack, nullptr};
  planner.add_all(asked.empty() ? default_steps(cluster.topology, quorum) : steps_of(cluster, asked, chosen.errors),
                  chosen);
  return chosen;
}

DrillsChosen choose_drills(const model::Cluster& cluster, const application::Application& application,
                           const DrillsAsked& asked) {
  DrillsChosen chosen;
  const Planner planner{cluster, nullptr, &application};
  if (!asked.empty()) {
    planner.add_all(steps_of(cluster, asked, chosen.errors), chosen);
    return chosen;
  }
  std::vector<Step> zones;
  add_level(cluster.topology, "zone", zones);
  planner.add_all(zones, chosen);
  std::erase_if(chosen.drills, [](const Drill& drill) { return !drill.kept; });
  std::set<EngineIndex> covered;
  for (const Drill& drill : chosen.drills) covered.insert(drill.down.begin(), drill.down.end());
  for (const model::NodeIndex node : planner.engine.indices())
    if (planner.engine[node] && !covered.contains(*planner.engine[node]))
      planner.add({DrillKind::fail, {cluster.topology.nodes[node].id}}, chosen);
  return chosen;
}

}  // namespace planner::drills
