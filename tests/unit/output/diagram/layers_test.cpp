// In random graphs with cycles, no box covers another, and each arrow joins its boxes without crossing one.
#include "planner/output/diagram/layers.hpp"

#include <doctest/doctest.h>

#include <random>

#include "tests/support/random_cases.hpp"

namespace planner::test::layers_test {
namespace {

using diagram::Box;

diagram::PartGraph random_graph(std::mt19937& chance) {
  diagram::PartGraph graph;
  graph.boxes.resize(1 + chance() % 32);
  for (diagram::PartBox& box : graph.boxes) box.apart = chance() % 5 == 0;
  for (auto arrows = chance() % 80; arrows > 0; --arrows)
    if (const std::size_t from = chance() % graph.boxes.size(), to = chance() % graph.boxes.size(); from != to)
      graph.arrows.push_back({from, to, static_cast<diagram::Dependency>(chance() % 3)});
  return graph;
}

bool is_on_edge(const Box& box, double x, double y) {
  return x > box.x && x < box.right() && (y == box.y || y == box.bottom());
}

bool is_clear(const std::vector<diagram::RowCrossing>& route, const Box& box) {
  for (std::size_t step = 1; step + 1 < route.size(); ++step)
    if (diagram::overlap(box, {route[step].x - 1, std::min(route[step].in, route[step].out), 2, box.height}))
      return false;
  return true;
}

}  // namespace

TEST_CASE("layers keep boxes and arrows apart") {
  std::mt19937 chance(1);
  for (int round = 0; round < cases(60); ++round) {
    const diagram::PartGraph graph = random_graph(chance);
    std::vector<double> widths(graph.boxes.size());
    for (double& width : widths) width = 160 + static_cast<double>(chance() % 90);
    const diagram::Layers layers = diagram::arrange_layers(graph, widths, 58, 840);
    for (std::size_t i = 0; i < layers.boxes.size(); ++i) {
      const Box& box = layers.boxes[i];
      CHECK((box.x > -0.01 && box.right() < layers.width + 0.01 && box.bottom() <= layers.height));
      for (std::size_t k = 0; k < layers.boxes.size(); ++k) {
        CHECK((k == i || !diagram::overlap(box, layers.boxes[k])));
        CHECK((graph.boxes[i].apart || !graph.boxes[k].apart || box.bottom() < layers.boxes[k].y));
      }
      for (const std::vector<diagram::RowCrossing>& route : layers.arrows) CHECK(is_clear(route, box));
    }
    for (std::size_t i = 0; i < graph.arrows.size(); ++i) {
      CHECK(is_on_edge(layers.boxes[graph.arrows[i].from], layers.arrows[i].front().x, layers.arrows[i].front().out));
      CHECK(is_on_edge(layers.boxes[graph.arrows[i].to], layers.arrows[i].back().x, layers.arrows[i].back().in));
    }
  }
}

}  // namespace planner::test::layers_test
