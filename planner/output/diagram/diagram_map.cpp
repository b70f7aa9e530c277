// The world map of an SVG diagram: regions at their locations, links between them, and who serves each edge.
#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "planner/analysis/geodns/entrances.hpp"
#include "planner/base/catalogue/countries.hpp"
#include "planner/output/diagram/diagram_cards.hpp"
#include "planner/output/diagram/diagram_words.hpp"
#include "planner/output/diagram/labels.hpp"
#include "planner/output/diagram/world_map.hpp"

namespace planner::diagram {
namespace {

constexpr std::size_t kMapRegions = 250;  // more dots say nothing
constexpr std::size_t kMapLinks = 80;     // more hide the map; the cards have them
constexpr double kDot = 12;               // room that a region's shape takes
constexpr double kLabelReach = 70;        // of a region's name from its shape

struct Site {
  model::PlaceIndex region{};
  model::Coordinates location;
  Point at;  // on the page
};

struct Map {
  const Diagram& diagram;
  Box page;
  Box window;  // in map units
  std::vector<Site> sites = {};
  std::vector<Box> taken = {};

  Point on_page(const Point& point) const {
    const double scale = page.width / window.width;
    return {page.x + (point.x - window.x) * scale, page.y + (point.y - window.y) * scale};
  }
  const Site& site(model::PlaceIndex region) const {
    return *std::ranges::lower_bound(sites, region, {}, &Site::region);
  }
  const std::string& id(model::PlaceIndex region) const { return diagram.cluster.topology.places[region].id; }
};

/// Empty if a region has no location.
std::vector<Site> sites_of(const model::Topology& topology) {
  std::vector<Site> sites;
  for (const model::PlaceIndex i : topology.places.indices()) {
    if (topology.places[i].level != model::Level::region) continue;
    const std::optional<model::Coordinates> location = geodns::location_of(topology, i);
    if (!location) return {};
    sites.push_back({i, *location, {}});
  }
  return sites.size() > kMapRegions ? std::vector<Site>{} : sites;
}

/// Draws the shortest way over the earth and returns its points on the page.
std::vector<Point> draw_way(Sheet& sheet, const Map& map, const Site& from, const Site& to, std::string_view look) {
  std::string path;
  std::vector<Point> points;
  for (const std::vector<Point>& line : great_circle(from.location, to.location))
    for (std::size_t i = 0; i < line.size(); ++i) {
      points.push_back(map.on_page(line[i]));
      path += fmt::format("{}{:.0f} {:.0f}", i == 0 ? "M" : i == 1 ? "L" : " ", points.back().x, points.back().y);
    }
  sheet.path(path, look);
  return points;
}

struct Way {
  std::vector<Point> points;
  std::string words;
};

/// Thin straight lines from each country to the region to which GeoDNS sends it.
void draw_countries(Sheet& sheet, const Map& map) {
  for (const Site& site : map.sites) {
    if (!map.diagram.served.has(site.region)) continue;
    std::string path;
    for (const std::string_view country : map.diagram.served[site.region].countries) {
      const Point from = map.on_page(on_map(catalogue::points_of(country).front()));
      const double world = whole_world().width * map.page.width / map.window.width;
      double over = site.at.x - from.x;  // the shorter way around the earth
      if (std::abs(over) > world / 2) over -= std::copysign(world, over);
      path += fmt::format("M{:.0f} {:.0f}l{:.0f} {:.0f}", from.x, from.y, over, site.at.y - from.y);
      if (over != site.at.x - from.x)
        path += fmt::format("M{:.0f} {:.0f}l{:.0f} {:.0f}", site.at.x, site.at.y, -over, from.y - site.at.y);
    }
    if (!path.empty()) sheet.path(path, "country");
  }
}

std::vector<Way> draw_links(Sheet& sheet, const Map& map) {
  std::vector<Way> ways;
  const auto draw = [&](model::PlaceIndex from, model::PlaceIndex to, std::string_view look, std::string words) {
    ways.push_back({draw_way(sheet, map, map.site(from), map.site(to), look), std::move(words)});
  };
  const model::Topology& topology = map.diagram.cluster.topology;
  if (map.diagram.connections.size() <= kMapLinks)
    for (const Connection& link : map.diagram.connections)
      if (!topology.places[link.from].edge && !topology.places[link.to].edge)
        draw(link.from, link.to, link.up ? "link" : "link off", link.up ? time_words(link.rtt_ms, link.estimated) : "");
  for (const edges::EdgeAfter& edge : map.diagram.edges)
    if (edge.up && edge.served.way)
      draw(edge.served.edge, edge.served.way->home, "home",
           time_words(edge.served.way->rtt_ms, edge.served.way->estimated));
  return ways;
}

void draw_regions(Sheet& sheet, Map& map) {
  for (const Site& site : map.sites) {
    const Shown& shown = map.diagram.places[site.region];
    const bool edge = map.diagram.cluster.topology.places[site.region].edge;
    const model::Role role = shown.nodes.manager > 0   ? model::Role::manager
                             : edge                    ? model::Role::loadbalancer
                             : shown.nodes.service > 0 ? model::Role::service
                                                       : model::Role::worker;
    sheet.icon(site.at.x - kIconSize / 2, site.at.y, role);
    if (shown.down) sheet.cross(site.at.x, site.at.y);
    map.taken.push_back({site.at.x - kDot / 2, site.at.y - kDot / 2, kDot, kDot});
  }
}

void draw_names(Sheet& sheet, Map& map) {
  std::vector<Label> labels;
  std::vector<std::string> names;
  for (const Site& site : map.sites) {
    const bool down = map.diagram.places[site.region].down;
    names.push_back(fitted(map.id(site.region), 200, kPlainLook) + (down ? " DOWN" : ""));
    labels.push_back({{site.at}, std::ceil(text_width(names.back(), down ? kAlarmLook : kPlainLook)), 15, kLabelReach});
  }
  const std::vector<std::optional<Box>> boxes = place_labels(labels, map.page, map.taken);
  for (std::size_t i = 0; i < boxes.size(); ++i) {
    if (!boxes[i]) continue;
    const Point near{std::clamp(map.sites[i].at.x, boxes[i]->x, boxes[i]->right()),
                     std::clamp(map.sites[i].at.y, boxes[i]->y, boxes[i]->bottom())};
    if (std::hypot(near.x - map.sites[i].at.x, near.y - map.sites[i].at.y) > kDot)
      sheet.path(fmt::format("M{:.0f} {:.0f}L{:.0f} {:.0f}", map.sites[i].at.x, map.sites[i].at.y, near.x, near.y),
                 "leader");
    sheet.words(boxes[i]->x, boxes[i]->y + boxes[i]->height / 2, names[i],
                map.diagram.places[map.sites[i].region].down ? kAlarmLook : kPlainLook);
    map.taken.push_back(*boxes[i]);
  }
}

/// Round-trip times next to the middle of their links, where there is room. The cards have all of them.
void draw_times(Sheet& sheet, const Map& map, const std::vector<Way>& ways) {
  std::vector<Label> labels;
  for (const Way& way : ways) {
    const std::size_t middle = way.points.size() / 2;
    std::vector<Point> tries{way.points[middle]};
    for (std::size_t off = 1; off + 1 < middle; ++off) {
      tries.push_back(way.points[middle - off]);
      tries.push_back(way.points[middle + off]);
    }
    labels.push_back({std::move(tries), text_width(way.words, kSmallLook), 13, 0});
  }
  const std::vector<std::optional<Box>> boxes = place_labels(labels, map.page, map.taken);
  for (std::size_t i = 0; i < boxes.size(); ++i)
    if (boxes[i] && !ways[i].words.empty())
      sheet.words(boxes[i]->x, boxes[i]->y + boxes[i]->height / 2, ways[i].words, kSmallLook);
}

}  // namespace

Box draw_map(Sheet& sheet, const Diagram& diagram, double left, double top, double width) {
  std::vector<Site> sites = sites_of(diagram.cluster.topology);
  if (sites.empty()) return {left, top, 0, 0};
  std::vector<Point> places;
  for (const Site& site : sites) places.push_back(on_map(site.location));
  const Box window = diagram.cluster.dns ? whole_world() : window_around(places);
  Map map{diagram, {left, top, width, std::round(width * window.height / window.width)}, window, std::move(sites)};
  for (std::size_t i = 0; i < places.size(); ++i) map.sites[i].at = map.on_page(places[i]);

  sheet.box(map.page, "sea");
  sheet.open_window(map.page, map.window);
  sheet.path(land_path(), "land");
  sheet.close_window();
  sheet.open_window(map.page, map.page);
  draw_countries(sheet, map);
  const std::vector<Way> ways = draw_links(sheet, map);
  sheet.close_window();
  sheet.open_group("map");
  draw_regions(sheet, map);
  draw_names(sheet, map);
  draw_times(sheet, map, ways);
  sheet.close_group();
  return map.page;
}

}  // namespace planner::diagram
