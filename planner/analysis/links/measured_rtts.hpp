#pragma once
// Round-trip times that the spec measures between two places, and estimates from their coordinates.
#include <map>
#include <optional>
#include <utility>

#include "planner/base/model/cluster.hpp"

namespace planner::links {

/// Light in fibre, 200 km in a millisecond (refractive index 1.47), on a route 1.5 times the great circle: a common
/// rule of thumb, only used without measurements.
constexpr double kFibreKmPerMs = 200;
constexpr double kRouteFactor = 1.5;

/// Round-trip times in milliseconds.
double estimated_rtt_ms(const model::Coordinates& a, const model::Coordinates& b);

/// The same between two places, which inherit the coordinates of the places around them. Infinity if one has none.
double estimated_rtt_ms(const model::Topology& topology, model::PlaceIndex a, model::PlaceIndex b);

/// The coordinates of a place, else of the nearest place around it that has some.
std::optional<model::Coordinates> location_of(const model::Topology& topology, model::PlaceIndex place);

/// The cells of [latency], for both directions.
class MeasuredRtts {
 public:
  /// Keeps a reference to the cluster.
  explicit MeasuredRtts(const model::Cluster& cluster);

  /// The closest cell: of both places, then of one place and the place around the other, and so on outwards.
  std::optional<double> between(model::PlaceIndex one, model::PlaceIndex other) const;

 private:
  const model::Topology& topology_;
  std::map<std::pair<model::PlaceIndex, model::PlaceIndex>, double> cells_;
};

/// Of a link between two places, in milliseconds; infinity: unknown.
struct LinkRtt {
  double ms = 0;
  bool estimated = false;
};

/// `own`: the rtt_ms of the link. Without it the closest cell of [latency], else an estimate from coordinates.
LinkRtt link_rtt(const model::Topology& topology, const MeasuredRtts& measured, std::optional<double> own,
                 model::PlaceIndex from, model::PlaceIndex to);

}  // namespace planner::links
