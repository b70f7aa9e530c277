#pragma once
// Prints the shapes and texts of a drawing as SVG elements. All lengths are in pixels.
#include <string>
#include <string_view>

#include "planner/diagram/arrange.hpp"
#include "planner/emit/svg_text.hpp"
#include "planner/emit/xml_text.hpp"
#include "planner/model/topology.hpp"

namespace planner::emit {

inline constexpr Look kTitleLook{"t", 20, true};
inline constexpr Look kHeadLook{"h", 13, true};
inline constexpr Look kPlainLook{"p", 12, false};
inline constexpr Look kSmallLook{"s", 11, false};
inline constexpr Look kAlarmLook{"a", 12, true};

inline constexpr double kIconSize = 10;  // width and height of a role's shape

struct Sheet {
  Xml text;

  void box(const diagram::Box& box, std::string_view look);
  /// `y` is the text's middle.
  void words(double x, double y, std::string_view words, const Look& look);
  void words_ending_at(double x, double y, std::string_view words, const Look& look);
  /// The shape of a role, with its centre at `y`.
  void icon(double x, double y, model::Role role);
  void path(std::string_view data, std::string_view look);
  /// Marks what is down.
  void cross(double x, double y);
  /// What follows is drawn in the units of `shown`, which fills `on_page`; the rest is cut off.
  void open_window(const diagram::Box& on_page, const diagram::Box& shown);
  void close_window();
  void open_group(std::string_view look);
  void close_group();
  void arrow_down(double x, double from, double to);
  void arrow_right(double from, double to, double y);
};

/// The whole file, in light or dark colours as the reader prefers.
Xml svg_file(const Sheet& sheet, double width, double height, std::string_view title);

}  // namespace planner::emit
