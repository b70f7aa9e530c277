#pragma once
// Private routing as in the spec: links between places, and measured round-trip times.
#include <optional>

#include "planner/base/model/topology.hpp"
#include "planner/base/text/source_range.hpp"

namespace planner::model {

/// What a link does to packets, apart from its round trip. Only rehearsals use it.
struct LinkQuality {
  double loss = 0;       // share of the packets in each direction, 0 … 1
  double jitter_ms = 0;  // a round trip takes up to this much longer
  double mbit = 0;       // a second, in each direction; 0: no limit

  bool operator==(const LinkQuality&) const = default;
};

/// Connects two places, neither inside the other, in the order of the spec. A link to a group connects each of its
/// regions with the other end, and fails as a whole.
struct Link {
  PlaceIndex from{};
  PlaceIndex to{};
  std::optional<double> rtt_ms;
  std::optional<int> mtu;   // bytes
  std::optional<double> p;  // unavailability, 0 … 1; nullopt: never fails
  text::SourceRange where;
  LinkQuality quality = {};
};

/// One cell of [latency]. Applies to everything inside the two places that has no more specific cell.
struct MeasuredRtt {
  PlaceIndex from{};
  PlaceIndex to{};
  double ms = 0;
};

}  // namespace planner::model
