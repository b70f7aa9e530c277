// Question: does a survival goal cover this loss?
// Model: the goal states how many domains of each level may be lost. It covers the loss if that many domains contain
// everything lost that affects the quorum: managers, and zones that pass traffic.
// Idea: take the first uncovered item. One of the domains that contain it must be chosen, so try each. At most one
// place per level contains it, so the search branches only where declared domains overlap.
// Example: survive_together is zone 1, node 1, and both managers of a and one of b are lost. Zone a covers two, the
// single node the third: the goal covers the loss. If a manager of c is lost too, it does not.
// Cost: exponential in the number of domains at worst, so the search counts its steps.
// Source: own; exact set cover.
#include "planner/analysis/failure/promise.hpp"

#include <algorithm>
#include <optional>

#include "planner/base/text/index.hpp"

namespace planner::failure {
namespace {

bool lies_in(const model::Topology& topology, const model::FailureDomain& domain, model::PlaceIndex place) {
  for (std::optional<model::PlaceIndex> here = place; here; here = topology.places[*here].parent) {
    if (domain.place ? *domain.place == *here
                     : std::binary_search(domain.whole_places.begin(), domain.whole_places.end(), *here))
      return true;
  }
  return false;
}

bool lies_in(const model::Topology& topology, const model::FailureDomain& domain, model::NodeIndex node) {
  if (!domain.place) return std::binary_search(domain.nodes.begin(), domain.nodes.end(), node);
  const model::Place& place = topology.places[*domain.place];
  return model::nodes_of(place).contains(node);
}

struct Cover {
  const model::Topology& topology;
  std::span<const model::NodeIndex> managers;
  std::span<const model::PlaceIndex> places;
  std::int64_t steps;
  std::vector<std::pair<std::string, int>> left;  // level, domains that may still be chosen
  std::vector<const model::FailureDomain*> chosen = {};

  template <class I>
  bool covered(I lost) const {
    return std::ranges::any_of(chosen, [&](const model::FailureDomain* d) { return lies_in(topology, *d, lost); });
  }
  bool search();
  template <class I>
  bool cover(I lost);
  bool cover_alone(model::NodeIndex node);
};

template <class I>
bool Cover::cover(I lost) {
  for (auto& [level, count] : left) {
    if (count == 0 || level == model::name_of(model::Level::node)) continue;
    for (const model::FailureDomain& domain : topology.domains) {
      if (domain.level != level || !lies_in(topology, domain, lost)) continue;
      if (--steps < 0) return true;
      --count;
      chosen.push_back(&domain);
      const bool found = search();
      chosen.pop_back();
      ++count;
      if (found) return true;
    }
  }
  return false;
}

/// Covers the node as a single node, without a domain.
bool Cover::cover_alone(model::NodeIndex node) {
  for (auto& [level, count] : left) {
    if (count == 0 || level != model::name_of(model::Level::node)) continue;
    const model::FailureDomain alone{topology.nodes[node].id, level, {}, {node}, {}, {}};
    --count;
    chosen.push_back(&alone);
    const bool found = search();
    chosen.pop_back();
    ++count;
    if (found) return true;
  }
  return false;
}

bool Cover::search() {
  for (const model::PlaceIndex place : places)
    if (!covered(place)) return cover(place);
  for (const model::NodeIndex manager : managers)
    if (!covered(manager)) return cover(manager) || cover_alone(manager);
  return true;
}

}  // namespace

std::string name_of(const model::SurvivalGoal& goal) {
  return goal.together ? "survive_together" : "survive." + goal.losses.front().first;
}

std::string application_goal_name(const model::SurvivalGoal& goal) {
  return "application." + goal.losses.front().first;
}

bool promised(const model::Topology& topology, const model::SurvivalGoal& goal,
              std::span<const model::NodeIndex> managers_down, std::span<const model::PlaceIndex> zones_down,
              std::int64_t steps) {
  Cover cover{topology, managers_down, zones_down, steps, goal.losses};
  return cover.search();
}

}  // namespace planner::failure
