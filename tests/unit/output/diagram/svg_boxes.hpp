#pragma once
// Reads the boxes and texts of an SVG diagram back, and finds those that overlap.
#include <string>
#include <vector>

#include "planner/output/diagram/arrange.hpp"

namespace planner::test {

struct DrawnBox {
  std::string look;  // its class
  std::string text;  // empty for a shape
  diagram::Box box;
};

/// All <rect> and <text> elements in order.
std::vector<DrawnBox> boxes_in(const std::string& svg);

/// What is wrong, in words: boxes of one kind that overlap, texts that overlap or leave their card or the page,
/// lines that cross a text or leave the map.
std::vector<std::string> overlaps_in(const std::string& svg);

}  // namespace planner::test
