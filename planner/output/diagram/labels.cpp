// Each label tries the places around its point, ring by ring, and takes the first free one: right, left, above, below,
// the corners, then in between. Greedy, so that earlier labels lie better.
// Cost: labels × places tried × (labels + lines).
#include "planner/output/diagram/labels.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <tuple>

namespace planner::diagram {
namespace {

constexpr double kFirstRing = 12;  // next to the point's own shape
constexpr double kRingStep = 9;
constexpr double kClearance = 2;  // between a label and a line

bool inside(const Box& box, const Box& page) {
  return box.x >= page.x && box.y >= page.y && box.right() <= page.right() && box.bottom() <= page.bottom();
}

/// The label's places at this distance: where its left and upper side go, relative to the point.
std::array<Point, 16> places_at(double distance, const Label& label) {
  const double right = distance, left = -distance - label.width, middle = -label.width / 2;
  const double below = distance, above = -distance - label.height, level = -label.height / 2;
  return {{{right, level},
           {left, level},
           {middle, above},
           {middle, below},
           {right, above},
           {right, below},
           {left, above},
           {left, below},
           {right, -distance / 2 - label.height},
           {right, distance / 2},
           {left, -distance / 2 - label.height},
           {left, distance / 2},
           {distance / 2, above},
           {distance / 2, below},
           {-distance / 2 - label.width, above},
           {-distance / 2 - label.width, below}}};
}

struct Obstacles {
  std::vector<Box> boxes;
  std::vector<Line> lines;

  bool leave_free(const Box& box, const Point& at) const {
    const Box wider{box.x - kClearance, box.y - kClearance, box.width + 2 * kClearance, box.height + 2 * kClearance};
    const std::optional<Line> leader = leader_of(at, box);
    for (const Box& other : boxes)
      if (overlap(box, other) || (leader && !inside({at.x, at.y, 0, 0}, other) && crosses(*leader, other)))
        return false;
    return std::ranges::none_of(lines, [&](const Line& line) { return crosses(line, wider); });
  }
};

double distance_between(const Point& at, const Box& box) {
  return std::hypot(std::clamp(at.x, box.x, box.right()) - at.x, std::clamp(at.y, box.y, box.bottom()) - at.y);
}

/// A reader gives a label to the dot that stands next to it.
bool is_beside_other(const Label& label, const Box& box, std::span<const Label> all) {
  return std::ranges::any_of(all, [&](const Label& other) {
    return &other != &label && other.at.size() == 1 &&
           distance_between(other.at.front(), box) < kFirstRing + kRingStep / 2;
  });
}

/// The label keeps away from the dots of `others`.
std::optional<Box> take_room(const Label& label, std::span<const Label> others, const Box& page, Obstacles& taken) {
  for (double distance = kFirstRing; distance <= std::max(label.reach, kFirstRing); distance += kRingStep)
    for (const Point& at : label.at)
      for (const Point& corner : places_at(distance, label)) {
        const Box box{at.x + corner.x, at.y + corner.y, label.width, label.height};
        if (!inside(box, page) || !taken.leave_free(box, at) || is_beside_other(label, box, others)) continue;
        taken.boxes.push_back(box);
        if (const std::optional<Line> leader = leader_of(at, box)) taken.lines.push_back(*leader);
        return box;
      }
  return std::nullopt;
}

}  // namespace

// Clips the line to the box, one axis after the other (Liang and Barsky, 1984).
bool crosses(const Line& line, const Box& box) {
  double enters = 0, leaves = 1;
  for (const auto& [start, way, low, high] : {std::tuple(line.from.x, line.to.x - line.from.x, box.x, box.right()),
                                              std::tuple(line.from.y, line.to.y - line.from.y, box.y, box.bottom())}) {
    if (way == 0 && (start <= low || start >= high)) return false;
    if (way == 0) continue;
    enters = std::max(enters, std::min((low - start) / way, (high - start) / way));
    leaves = std::min(leaves, std::max((low - start) / way, (high - start) / way));
  }
  return enters < leaves;
}

std::optional<Line> leader_of(const Point& at, const Box& label) {
  const Point near{std::clamp(at.x, label.x, label.right()), std::clamp(at.y, label.y, label.bottom())};
  if (std::hypot(near.x - at.x, near.y - at.y) < kFirstRing + kRingStep - 1) return std::nullopt;
  return Line{at, near};
}

std::vector<std::optional<Box>> place_labels(std::span<const Label> labels, const Box& page, std::vector<Box> taken,
                                             std::vector<Line> lines) {
  Obstacles obstacles{std::move(taken), std::move(lines)};
  std::vector<std::optional<Box>> boxes;
  for (const Label& label : labels) {
    const std::optional<Box> clear = take_room(label, labels, page, obstacles);
    boxes.push_back(clear ? clear : take_room(label, {}, page, obstacles));
  }
  return boxes;
}

}  // namespace planner::diagram
