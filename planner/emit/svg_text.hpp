#pragma once
// Measures text for SVG, which does not wrap it. Uses the widths of DejaVu Sans, the widest common font, so that text
// in other fonts fits too.
#include <string>
#include <string_view>
#include <vector>

namespace planner::emit {

/// How a text looks: its class in the drawing's style sheet, and what that class sets.
struct Look {
  std::string_view name;
  double size = 12;  // pixels
  bool bold = false;

  double line() const { return size * 1.4; }
};

/// Width in pixels of the text as Xml shows it.
double text_width(std::string_view text, const Look& look);

/// The text as it is shown, or as much of it as fits, with "…" at the end.
std::string fitted(std::string_view text, double width, const Look& look);

/// Lines that fit, broken at spaces; a longer word is cut. Never returns an empty list.
std::vector<std::string> wrapped(std::string_view text, double width, const Look& look);

}  // namespace planner::emit
