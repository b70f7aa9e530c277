#include "planner/output/diagram/diagram.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <set>
#include <utility>

#include "planner/analysis/application/part_words.hpp"
#include "planner/analysis/edges/network.hpp"
#include "planner/analysis/failure/application_after.hpp"
#include "planner/base/text/wording.hpp"

namespace planner::diagram {
namespace {

using Pair = std::pair<model::PlaceIndex, model::PlaceIndex>;

constexpr std::size_t kFailedNames = 4;

void add_places(const failure::Simulation& simulation, const failure::Failure& failure, Diagram& diagram) {
  const model::Topology& topology = diagram.cluster.topology;
  diagram.places.resize(topology.places.size());
  for (const failure::PlaceAfter& after : simulation.places) {
    Shown& shown = diagram.places[after.place];
    shown.nodes = after.before;
    shown.up = after.left;
    shown.down = shown.nodes.total() > 0 ? shown.up.total() == 0 : failure::is_lost(topology, failure, after.place);
  }
  for (const model::PlaceIndex i : topology.places.indices()) {
    if (topology.places[i].level != model::Level::node) continue;  // else it is in `simulation`
    Shown& shown = diagram.places[i];
    for (const model::NodeIndex node : model::nodes_of(topology.places[i])) {
      model::add(shown.nodes, model::role_of(topology, node), 1);
      model::add(shown.up, model::role_of(topology, node), failure.down[node] ? 0 : 1);
    }
    shown.down = shown.up.total() == 0;
  }
}

void add_declared(const failure::Failure& failure, Diagram& diagram) {
  const model::Topology& topology = diagram.cluster.topology;
  for (const model::DomainIndex i : topology.domains.indices()) {
    const model::FailureDomain& domain = topology.domains[i];
    if (domain.place) continue;
    Shown shown{model::count_roles(topology, domain), {}, false, false};
    for (const model::NodeIndex node : domain.nodes)
      model::add(shown.up, model::role_of(topology, node), failure.down[node] ? 0 : 1);
    for (const model::PoolIndex pool : domain.pools)
      model::add(shown.up, topology.pools[pool].role, failure.down_pools[pool] ? 0 : topology.pools[pool].count);
    shown.down = shown.nodes.total() > 0 && shown.up.total() == 0;
    diagram.declared.push_back({i, shown});
  }
}

/// Marks what stops the Swarm alone. What a further loss does after a failure is not known here.
void mark_fatal(const quorum::Quorum& quorum, Diagram& diagram) {
  const model::Topology& topology = diagram.cluster.topology;
  const int all_nodes = model::count_roles(topology).total();
  for (const quorum::DomainQuorum& entry : quorum.domains)
    if (const std::optional<model::PlaceIndex> place = topology.domains[entry.domain].place) {
      // The report does not count a region that has all nodes, but it names the only zone.
      const bool has_all = diagram.places[*place].nodes.total() == all_nodes;
      diagram.places[*place].fatal = !entry.kept && (!has_all || topology.places[*place].level >= model::Level::zone);
    }
  for (Declared& declared : diagram.declared) declared.shown.fatal = !quorum.domains[declared.domain].kept;
}

/// Of several links between two regions, the fastest that is up.
void add_connections(Diagram& diagram) {
  if (diagram.cluster.links.empty()) return;
  const edges::Network network = edges::map_network(diagram.cluster);
  const auto zone_up = [&](int zone) { return zone < 0 || !diagram.places[network.zones[at(zone)]].down; };
  std::map<Pair, Connection> found;
  for (std::size_t region = 0; region < network.regions.size(); ++region)
    for (const edges::Arc& arc : network.arcs[region]) {
      const auto [from, to] = std::minmax(network.regions[region], network.regions[at(arc.to)]);
      const bool up =
          zone_up(arc.from_zone) && zone_up(arc.to_zone) && !diagram.places[from].down && !diagram.places[to].down;
      const Connection one{from, to, std::isfinite(arc.ms) ? std::optional(arc.ms) : std::nullopt, arc.estimated, up};
      const auto rank = [](const Connection& c) { return std::pair(!c.up, c.rtt_ms.value_or(INFINITY)); };
      const auto [known, added] = found.emplace(Pair{from, to}, one);
      if (!added && rank(one) < rank(known->second)) known->second = one;
    }
  for (auto& [pair, connection] : found) diagram.connections.push_back(connection);
}

/// The parts other than the managers. A service that votes in a quorum is judged with it.
std::string stopped_words(const application::Application& application, std::span<const application::Outcome> outcomes) {
  std::vector<std::string> stop, may_stop, unknown;
  for (std::size_t i = 0; i < outcomes.size(); ++i) {
    const application::Part& part = application.parts[i];
    const application::Outcome& outcome = outcomes[i];
    if (part.kind == application::PartKind::swarm || !part.required) continue;
    if (!outcome.promised() && (part.checked() || outcome.stops()))
      (outcome.by_choice() ? may_stop : outcome.stops() ? stop : unknown).push_back(application::part_name(part));
  }
  std::vector<std::string> sentences;
  if (!stop.empty()) sentences.push_back(fmt::format("This stops {}.", text::folded(stop, kFailedNames)));
  if (!may_stop.empty()) sentences.push_back(fmt::format("This may stop {}.", text::folded(may_stop, kFailedNames)));
  if (!unknown.empty())
    sentences.push_back(fmt::format("The result is unknown for {}.", text::folded(unknown, kFailedNames)));
  return fmt::to_string(fmt::join(sentences, " "));
}

/// Marks the nodes and domains that the report names, because their loss certainly stops a part.
void mark_weaknesses(const application::Verdict& verdict, Diagram& diagram) {
  constexpr std::size_t kMostMarks = 20;
  const model::Topology& topology = diagram.cluster.topology;
  std::map<std::pair<bool, std::string>, std::vector<std::string>> stopped;  // The flag is set for a node.
  for (const application::Weakness& weak : verdict.weaknesses)
    if (weak.hit.outcome.state == application::State::stops && weak.lost.size() <= kFailedNames &&
        weak.hit.part->kind != application::PartKind::swarm && stopped.size() < kMostMarks)
      for (const std::string& lost : weak.lost)
        stopped[{weak.level == "node", lost}].push_back(application::part_name(*weak.hit.part));

  for (const auto& [lost, parts] : stopped) {
    const auto& [is_node, id] = lost;
    const std::string words = fmt::format("losing {} stops {}", text::domain_name(id), text::folded(parts, 2));
    for (const model::Node& node : topology.nodes)
      if (is_node && node.id == id) diagram.weak_places.emplace_back(topology.pools[node.pool].place, words);
    for (const model::FailureDomain& domain : topology.domains)
      if (!is_node && domain.id == id && domain.place) diagram.weak_places.emplace_back(*domain.place, words);
    for (Declared& declared : diagram.declared)
      if (!is_node && topology.domains[declared.domain].id == id) declared.stops = words;
  }
}

void add_parts(const application::Application& application, const failure::Failure& failure, Diagram& diagram) {
  if (application.parts.empty()) return;
  const application::HostLoss loss = failure::loss_of(diagram.cluster, application, failure);
  std::vector<application::Outcome> outcomes;
  for (const application::Part& part : application.parts)
    outcomes.push_back(application::outcome_of(application, part, loss));
  if (!diagram.failed.empty()) diagram.stopped = stopped_words(application, outcomes);
  diagram.graph = part_graph(application, outcomes);
}

std::string failure_words(const std::vector<std::string>& failed) {
  return fmt::format("{} {}", text::folded(failed, kFailedNames), failed.size() == 1 ? "is down" : "are down");
}

std::string headline_of(const failure::Simulation& simulation, const std::vector<std::string>& failed) {
  const std::optional<failure::QuorumAfter>& quorum = simulation.quorum;
  if (failed.empty() && quorum && quorum->up < quorum->managers)  // a running Swarm
    return fmt::format("{} of {} up, {} needed, {} more may fail. {} up.", quorum->up,
                       text::counted(quorum->managers, "manager"), quorum->majority,
                       quorum->spare.value_or(0) == 0 ? "none" : std::to_string(*quorum->spare),
                       text::counted(simulation.nodes.total(), "node"));
  if (failed.empty()) {
    if (!quorum) return text::counted(simulation.nodes.total(), "node") + ".";
    const int spare = quorum->managers - quorum->majority;
    return fmt::format("{}: {} needed, {} may be down. {}.", text::counted(quorum->managers, "manager"),
                       quorum->majority, spare == 0 ? "none" : std::to_string(spare),
                       text::counted(simulation.nodes.total(), "node"));
  }
  if (!quorum)
    return fmt::format("{}: {} left.", failure_words(failed), text::counted(simulation.nodes.total(), "node"));
  return fmt::format("{}. THE QUORUM IS {}: {} of {} managers left, {} needed.", failure_words(failed),
                     quorum->kept ? "KEPT" : "LOST", quorum->left, quorum->managers, quorum->majority);
}

}  // namespace

Diagram make_diagram(const model::Cluster& cluster, const quorum::Quorum* quorum,
                     const application::Application& application, const application::Verdict& verdict,
                     const failure::FailureReading& failure) {
  const failure::Simulation simulation = failure::simulate_failure(cluster, failure.asked, failure.failure);
  Diagram diagram{cluster, headline_of(simulation, failure.asked.fail), failure.asked.fail, false, {}, {}, {}, {}};
  diagram.quorum_lost = cluster.has_layout() && simulation.quorum && !simulation.quorum->kept;
  if (!cluster.has_layout())
    diagram.headline = (diagram.failed.empty() ? "" : failure_words(diagram.failed) + ". ") +
                       "The nodes are made up, and the managers were not checked.";
  if (std::ranges::any_of(cluster.stacks, &model::StackSource::needs_conversion))
    diagram.headline = "As converted by swarmplan init. " + diagram.headline;
  add_places(simulation, failure.failure, diagram);
  add_declared(failure.failure, diagram);
  if (quorum != nullptr && cluster.has_layout() && diagram.failed.empty() && !diagram.quorum_lost)
    mark_fatal(*quorum, diagram);
  add_connections(diagram);
  diagram.edges = edges::edges_after(cluster, failure.failure);
  diagram.residents = residents_of(cluster.topology, application);
  add_parts(application, failure.failure, diagram);
  if (cluster.has_layout() && diagram.failed.empty()) mark_weaknesses(verdict, diagram);
  if (!cluster.dns) return diagram;
  diagram.load = geodns::load_after(cluster, failure.failure, diagram.edges);
  diagram.load_before =
      diagram.failed.empty() ? diagram.load : geodns::load_after(cluster, failure.failure, diagram.edges, true);
  return diagram;
}

Diagram make_diagram(const model::Cluster& cluster, const quorum::Quorum* quorum,
                     const application::Application& application, const application::Verdict& verdict) {
  return make_diagram(cluster, quorum, application, verdict, failure::read_failure(cluster.topology, {}));
}

model::Level readable_depth(const model::Topology& topology, int most) {
  std::array<int, 4> upto{};
  for (const model::Place& place : topology.places)
    for (std::size_t level = static_cast<std::size_t>(place.level); level < upto.size(); ++level) ++upto[level];
  for (std::size_t level = upto.size(); level-- > 1;)
    if (upto[level] <= most) return static_cast<model::Level>(level);
  return upto[0] > 0 ? model::Level::group : model::Level::region;
}

}  // namespace planner::diagram
