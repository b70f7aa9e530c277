#pragma once
// The ways from an edge to its homes: the one that serves it, by failover order, then by round-trip time, and how many
// there are that no single loss breaks together.
#include <cstdint>
#include <optional>
#include <vector>

#include "planner/analysis/edges/outage.hpp"
#include "planner/base/graph/way_search.hpp"

namespace planner::edges {

struct Hop {
  int from = 0;  // region
  const Arc* arc = nullptr;
};

struct Way {
  std::vector<Hop> hops;  // from the edge to the home; at least one
  double ms = 0;          // round trip; infinity: unknown
  bool estimated = false;

  int edge() const { return hops.front().from; }
  int home() const { return hops.back().arc->to; }
};

/// A way from an edge to one of its homes.
struct WayHome {
  model::PlaceIndex home{};
  std::vector<model::PlaceIndex> through;  // regions between the two, from the edge to the home
  std::optional<double> rtt_ms;            // nullopt: the spec does not tell
  bool estimated = false;                  // from coordinates
};

/// The way in terms of places.
std::optional<WayHome> way_home(const Network& network, const std::optional<Way>& way);

/// Reuses its memory: one for many searches.
class Wayfinder {
 public:
  /// Keeps a reference.
  explicit Wayfinder(const Network& network);

  /// The way to the first home, in failover order, that serves the edge and can be reached. nullopt: the edge is dark.
  std::optional<Way> to_serving_home(const Outage& outage, const Edge& edge);

  /// The way to this home; nullopt if it does not serve the edge or cannot be reached.
  std::optional<Way> to_home(const Outage& outage, const Edge& edge, int home);

 private:
  const Network& network_;
  std::vector<Hop> hops_;  // by arc of the search
  graph::WaySearch search_;
};

/// The losses that may break the way, sorted: of its links, and of anything in its regions.
std::vector<int> losses_near(const Network& network, const Way& way);

/// True if every link, region and load balancer that the way needs is up.
bool holds(const Outage& outage, const Way& way);

/// One step follows one link.
constexpr std::int64_t kSeparateWaysSteps = 20'000;

struct SeparateWays {
  int count = 0;
  int at_most = 0;          // equal to `count` unless the steps ran out
  std::vector<int> shared;  // losses that break every way; only where `count` is 1. Without places inside another one
};

class WayCounter {
 public:
  /// Keeps references.
  WayCounter(const Network& network, const model::Topology& topology);

  SeparateWays count(const Edge& edge, std::int64_t steps = kSeparateWaysSteps);

 private:
  struct Search;

  template <class Spared>
  std::vector<int> losses_of(std::vector<int> near, const Edge& edge, Spared spared);
  std::vector<int> losses_breaking(const Edge& edge, const Way& way);
  int most_by_ends(const Edge& edge);
  std::vector<Way> one_after_another(const Edge& edge);
  std::vector<int> shared_by_all(const Edge& edge, const Way& way);

  const Network& network_;
  const model::Topology& topology_;
  Outage outage_;
  Wayfinder finder_;
};

}  // namespace planner::edges
