#pragma once
// The way from an edge to the home that serves it, by failover order, then by round-trip time.
#include <optional>
#include <vector>

#include "planner/analysis/edges/outage.hpp"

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
  struct Length {
    int unknown = 0;  // links without a round-trip time; the fewest first
    double ms = 0;
    int hops = 0;

    friend auto operator<=>(const Length&, const Length&) = default;
  };

  void search(const Outage& outage, const Edge& edge, int until);
  Way way_to(int home) const;

  const Network& network_;
  std::vector<std::optional<Length>> length_;  // by region; nullopt: not reached
  std::vector<Hop> last_;                      // by region
};

/// The losses that may break the way, sorted: of its links, and of anything in its regions.
std::vector<int> losses_near(const Network& network, const Way& way);

/// True if every link, region and load balancer that the way needs is up.
bool holds(const Outage& outage, const Way& way);

}  // namespace planner::edges
