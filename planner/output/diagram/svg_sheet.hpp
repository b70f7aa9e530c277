#pragma once
// Measures text, and prints the shapes and texts of a drawing as SVG elements. All lengths are in pixels.
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/model/topology.hpp"
#include "planner/output/diagram/arrange.hpp"
#include "planner/output/languages/languages.hpp"

namespace planner::diagram {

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

inline constexpr Look kTitleLook{"t", 20, true};
inline constexpr Look kHeadLook{"h", 13, true};
inline constexpr Look kPlainLook{"p", 12, false};
inline constexpr Look kSmallLook{"s", 11, false};
inline constexpr Look kAlarmLook{"a", 12, true};
inline constexpr Look kResidentLook{"s r", 11, false};

inline constexpr double kIconSize = 10;  // width and height of a role's shape

struct Sheet {
  Xml text;

  void box(const Box& box, std::string_view look);
  /// `y` is the text's middle.
  void words(double x, double y, std::string_view words, const Look& look);
  void words_ending_at(double x, double y, std::string_view words, const Look& look);
  /// The shape of a role, with its centre at `y`.
  void icon(double x, double y, model::Role role);
  void path(std::string_view data, std::string_view look);
  /// Marks what is down.
  void cross(double x, double y);
  /// What follows is drawn in the units of `shown`, which fills `on_page`; the rest is cut off.
  void open_window(const Box& on_page, const Box& shown);
  void close_window();
  void close_group();
  void arrow_down(double x, double from, double to);
  void arrow_right(double from, double to, double y);
};

/// The style sheet of all drawings.
Xml drawing_style();

/// The whole file, in light or dark colours as the reader prefers.
Xml svg_file(const Sheet& sheet, double width, double height, std::string_view title, const Xml& more_style = {});

}  // namespace planner::diagram
