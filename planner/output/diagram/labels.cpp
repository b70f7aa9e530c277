// Each label tries the places around its point, ring by ring, and takes the first free one: right, left, above, below,
// then the corners. Greedy, so that earlier labels lie better. Cost: labels × places tried × labels.
#include "planner/output/diagram/labels.hpp"

#include <algorithm>
#include <array>

namespace planner::diagram {
namespace {

constexpr double kFirstRing = 8;  // next to the point's own shape
constexpr double kRingStep = 9;

bool inside(const Box& box, const Box& page) {
  return box.x >= page.x && box.y >= page.y && box.right() <= page.right() && box.bottom() <= page.bottom();
}

/// The label's places at this distance: where its left and upper side go, relative to the point.
std::array<Point, 8> places_at(double distance, const Label& label) {
  const double right = distance, left = -distance - label.width, middle = -label.width / 2;
  const double below = distance, above = -distance - label.height, level = -label.height / 2;
  return {{{right, level},
           {left, level},
           {middle, above},
           {middle, below},
           {right, above},
           {right, below},
           {left, above},
           {left, below}}};
}

std::optional<Box> find_room(const Label& label, const Box& page, const std::vector<Box>& taken) {
  for (double distance = kFirstRing; distance <= std::max(label.reach, kFirstRing); distance += kRingStep)
    for (const Point& at : label.at)
      for (const Point& corner : places_at(distance, label)) {
        const Box box{at.x + corner.x, at.y + corner.y, label.width, label.height};
        if (inside(box, page) && std::ranges::none_of(taken, [&](const Box& other) { return overlap(box, other); }))
          return box;
      }
  return std::nullopt;
}

}  // namespace

std::vector<std::optional<Box>> place_labels(std::span<const Label> labels, const Box& page, std::vector<Box> taken) {
  std::vector<std::optional<Box>> boxes;
  for (const Label& label : labels) {
    boxes.push_back(find_room(label, page, taken));
    if (boxes.back()) taken.push_back(*boxes.back());
  }
  return boxes;
}

}  // namespace planner::diagram
