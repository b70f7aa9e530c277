#include "tests/unit/output/diagram/svg_boxes.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdio>

#include "planner/output/diagram/labels.hpp"
#include "planner/output/diagram/svg_sheet.hpp"

namespace planner::test {
namespace {

using diagram::Box;

std::string attribute(const std::string& tag, const std::string& name) {
  const std::size_t at = tag.find(" " + name + "=\"");
  if (at == std::string::npos) return "";
  const std::size_t from = at + name.size() + 3;
  return tag.substr(from, tag.find('"', from) - from);
}

double number(const std::string& tag, const std::string& name) {
  const std::string value = attribute(tag, name);
  return value.empty() ? 0 : std::stod(value);
}

std::string without_entities(std::string text) {
  constexpr std::array<std::pair<std::string_view, std::string_view>, 5> entities{
      {{"&lt;", "<"}, {"&gt;", ">"}, {"&quot;", "\""}, {"&apos;", "'"}, {"&amp;", "&"}}};
  for (const auto& [entity, character] : entities)
    for (std::size_t at = text.find(entity); at != std::string::npos; at = text.find(entity, at + 1))
      text.replace(at, entity.size(), character);
  return text;
}

Box box_of_text(const std::string& tag, const std::string& look, const std::string& text) {
  for (const diagram::Look& known :
       {diagram::kTitleLook, diagram::kHeadLook, diagram::kPlainLook, diagram::kSmallLook, diagram::kAlarmLook}) {
    if (look.substr(0, look.find(' ')) != known.name) continue;
    const double width = diagram::text_width(text, known), x = number(tag, "x");
    return {look.ends_with(" e") ? x - width : x, number(tag, "y") - 0.8 * known.size, width, known.size};
  }
  FAIL("a text with an unknown look: " << look);
  return {};
}

bool inside(const Box& inner, const Box& outer) {
  constexpr double kRounding = 0.2;
  return inner.x >= outer.x - kRounding && inner.y >= outer.y - kRounding &&
         inner.right() <= outer.right() + kRounding && inner.bottom() <= outer.bottom() + kRounding;
}

bool apart(const DrawnBox& a, const DrawnBox& b) {
  constexpr double kRounding = 0.2;
  const Box smaller{a.box.x + kRounding, a.box.y + kRounding, a.box.width - 2 * kRounding,
                    a.box.height - 2 * kRounding};
  return !diagram::overlap(smaller, b.box);
}

/// The links, the ways of edges and the leaders of labels.
std::vector<diagram::Line> lines_in(const std::string& svg) {
  std::vector<diagram::Line> lines;
  for (const char* start : {"<path class=\"link", "<path class=\"home", "<path class=\"leader"})
    for (std::size_t at = svg.find(start); at != std::string::npos; at = svg.find(start, at + 1)) {
      auto& [from, to] = lines.emplace_back();
      const std::string path = attribute(svg.substr(at, svg.find('>', at) - at), "d");
      REQUIRE(std::sscanf(path.c_str(), "M%lf %lfL%lf %lf", &from.x, &from.y, &to.x, &to.y) == 4);
    }
  return lines;
}

/// Walks along the line in steps of at most a pixel.
bool is_crossed(const Box& box, const diagram::Line& line) {
  const double across = line.to.x - line.from.x, down = line.to.y - line.from.y;
  const int steps = 1 + static_cast<int>(std::abs(across) + std::abs(down));
  if (!diagram::overlap(
          box, {std::min(line.from.x, line.to.x), std::min(line.from.y, line.to.y), std::abs(across), std::abs(down)}))
    return false;
  for (int step = 0; step <= steps; ++step) {
    const double x = line.from.x + across * step / steps, y = line.from.y + down * step / steps;
    if (x > box.x + 1 && x < box.right() - 1 && y > box.y && y < box.bottom()) return true;
  }
  return false;
}

bool frames(const DrawnBox& outer, const DrawnBox& inner) {
  return outer.look.starts_with("frame") && (inner.look.starts_with("card") || inner.look == "part") &&
         inside(inner.box, outer.box);
}

}  // namespace

std::vector<DrawnBox> boxes_in(const std::string& svg) {
  std::vector<DrawnBox> boxes;
  for (std::size_t at = svg.find('<'); at != std::string::npos; at = svg.find('<', at + 1)) {
    const std::string tag = svg.substr(at, svg.find('>', at) - at);
    const std::string look = attribute(tag, "class");
    if (tag.starts_with("<rect "))
      boxes.push_back({look, "", {number(tag, "x"), number(tag, "y"), number(tag, "width"), number(tag, "height")}});
    if (!tag.starts_with("<text ")) continue;
    const std::size_t from = at + tag.size() + 1;
    const std::string text = without_entities(svg.substr(from, svg.find('<', from) - from));
    boxes.push_back({look, text, box_of_text(tag, look, text)});
  }
  return boxes;
}

std::vector<std::string> overlaps_in(const std::string& svg) {
  const std::vector<DrawnBox> boxes = boxes_in(svg);
  std::vector<std::string> found;
  const auto name = [](const DrawnBox& drawn) {
    return fmt::format("{} '{}' at {:.0f},{:.0f}", drawn.look, drawn.text, drawn.box.x, drawn.box.y);
  };
  if (boxes.empty() || boxes.front().look != "page") return {"no page"};
  std::vector<const DrawnBox*> shapes, texts;
  for (const DrawnBox& drawn : boxes) {
    if (!inside(drawn.box, boxes.front().box)) found.push_back(name(drawn) + " leaves the page");
    if (&drawn != &boxes.front()) (drawn.text.empty() ? shapes : texts).push_back(&drawn);
  }
  const auto compare = [&](const std::vector<const DrawnBox*>& all) {
    for (std::size_t i = 0; i < all.size(); ++i)
      for (std::size_t k = 0; k < i; ++k)
        if (!apart(*all[i], *all[k]) && !frames(*all[k], *all[i]))
          found.push_back(name(*all[i]) + " overlaps " + name(*all[k]));
  };
  compare(shapes);
  compare(texts);
  for (const diagram::Line& line : lines_in(svg)) {
    for (const DrawnBox* text : texts)
      if (is_crossed(text->box, line)) found.push_back("a line crosses " + name(*text));
    const auto sea = std::ranges::find(boxes, "sea", &DrawnBox::look);
    for (const diagram::Point& end : {line.from, line.to})
      if (!inside({end.x, end.y, 0, 0}, sea->box)) found.emplace_back("a line leaves the map");
  }
  for (const DrawnBox* text : texts)
    for (const DrawnBox* shape : shapes)
      if (!apart(*text, *shape) && !inside(text->box, shape->box))
        found.push_back(name(*text) + " leaves " + name(*shape));
  return found;
}

}  // namespace planner::test
