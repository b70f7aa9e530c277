#include "planner/analysis/links/routing.hpp"

#include "planner/base/text/index.hpp"

namespace planner::links {

std::vector<int> managers_by_site(const Routing& routing) {
  std::vector<int> managers(at(routing.sites), 0);
  for (const int part : routing.part_of_manager) ++managers[at(routing.site_of_part[at(part)])];
  return managers;
}

RoutingGraph graph_of(const Routing& routing) {
  RoutingGraph result{{routing.sites, {}}, {}};
  for (std::size_t link = 0; link < routing.links.size(); ++link)
    for (const Join& join : routing.links[link].joins) {
      result.graph.edges.emplace_back(join.from, join.to);
      result.link_of_edge.push_back(static_cast<int>(link));
    }
  return result;
}

}  // namespace planner::links
