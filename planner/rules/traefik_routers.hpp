#pragma once
// The routers that Traefik reads, and what it means for a service if Traefik drops one of them.
#include <string>
#include <vector>

#include "planner/rules/traefik_labels.hpp"
#include "planner/rules/traefik_setup.hpp"

namespace planner::rules {

struct RoutedService {
  const model::Service* service = nullptr;
  TraefikLabels labels;
};

/// Those of the service, or those of its containers if Traefik reads only these.
TraefikLabels labels_for_traefik(const stackfile::StackFile& file, std::size_t service, const TraefikSetup& setup);

/// The services of the file that have routers, without those that have no task or whose labels Traefik ignores.
std::vector<RoutedService> routed_services(const stackfile::StackFile& file, const TraefikSetup& setup);

struct RouterFault {
  const TraefikObject* router = nullptr;
  std::string why;  // it follows "the router web": "has the middleware zip, which no label defines"
  std::string help;
  text::SourceRange where = {};
  std::string unless = {};  // a condition outside the input under which the router works; {} stands for the service
  bool partial = false;     // some of its requests may still arrive
  bool assumed = false;     // it follows from the default of a variable
};

/// Adds a finding for each fault, which all belong to `routed`. One that has `unless` is only a hint.
void add_router_findings(const RoutedService& routed, const std::vector<RouterFault>& faults, const TraefikSetup& setup,
                         std::vector<text::Finding>& findings);

}  // namespace planner::rules
