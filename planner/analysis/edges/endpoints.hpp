#pragma once
// The names that users call, and where their requests run, also after the routing mesh has passed them on.
#include <string>
#include <vector>

#include "planner/base/model/cluster.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::edges {

struct MeshTraffic {
  std::string service;
  std::vector<model::PlaceIndex> regions;  // where its tasks may run; sorted
  double leaves_zone = 0;  // 0 … 1 of its requests: they run in another zone than their load balancer's
  double leaves_region = 0;
};

/// An estimate for each of the spec's services that publishes a port through the mesh and has a node.
std::vector<MeshTraffic> mesh_traffic(const model::Cluster& cluster, const stackfile::Stack& stack);

/// `region`: ID.REGION.ZONE, always enters at that region. `nearest`: ID.ZONE, executed at the nearest edge or region.
/// `record`: a name of [dns].records, which leads there too. `domain`: one of [dns].domains, which leads to either.
enum class EndpointKind { region, nearest, record, domain };

std::string_view name_of(EndpointKind kind);

struct Endpoint {
  EndpointKind kind = EndpointKind::region;
  std::string name;                        // "ID.fra.cdn.example"; ID stands for any one label
  std::vector<model::PlaceIndex> answers;  // regions or edges whose load balancers the name leads to
  std::vector<model::PlaceIndex> runs_in;  // where requests are executed: the same, or the homes of the edges
  std::string certificate;                 // the narrowest that covers it: "*.fra.cdn.example"
  bool fails_over = false;                 // another place answers when one is lost
  std::string points_to = {};              // of a domain: the name that its record leads to
};

/// Returns nothing if the spec has no edge or no [dns].zone.
std::vector<Endpoint> endpoints_of(const model::Cluster& cluster);

/// Adds to `runs_in` the regions to which the routing mesh takes requests, wherever they entered.
void follow_mesh(std::vector<Endpoint>& endpoints, const std::vector<MeshTraffic>& mesh);

/// The certificate that covers a name. A wildcard stands for exactly one label, the first.
/// Source: https://www.rfc-editor.org/rfc/rfc6125#section-6.4.3
std::string certificate_for(std::string_view name, std::string_view zone);

}  // namespace planner::edges
