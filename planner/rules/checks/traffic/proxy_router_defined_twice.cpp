// Reports two services that give their different Traefik routers the same name.
#include <fmt/format.h>

#include <map>

#include "planner/rules/rule.hpp"
#include "planner/rules/services/traefik_routers.hpp"

namespace planner::rules::proxy_router_defined_twice {
namespace {

struct Definition {
  const RoutedService* routed = nullptr;
  const traefik::Object* router = nullptr;
  std::string target;  // `target` names the router's Traefik service, and is empty if that is not known.
};

/// Definitions holds the first definition of a name, and the first definition that differs from it.
struct Definitions {
  Definition first;
  std::optional<Definition> other = {};
};

Definition definition_of(const RoutedService& routed, const traefik::Object& router) {
  const model::Text& named = router.option("service");
  const std::vector<traefik::Object>& own = routed.labels.services;
  return {&routed, &router, named.is_given() || own.size() != 1 ? named.value_or("") : own.front().name};
}

bool differ(const Definition& one, const Definition& other) {
  const model::Text& rule = one.router->option("rule");
  const model::Text& other_rule = other.router->option("rule");
  return (rule && other_rule && *rule != *other_rule) ||
         (!traefik::may_hold_variable(one.target) && !traefik::may_hold_variable(other.target) &&
          one.target != other.target);
}

std::string key_of(const traefik::Object& router) { return router.protocol + " " + router.name; }

std::map<std::string, Definitions> definitions_in(const std::vector<RoutedService>& services) {
  std::map<std::string, Definitions> by_name;
  for (const RoutedService& routed : services)
    for (const traefik::Object& router : routed.labels.routers) {
      const Definition own = definition_of(routed, router);
      Definitions& known = by_name.try_emplace(key_of(router), Definitions{own}).first->second;
      if (!known.other && !traefik::may_hold_variable(router.name) && differ(known.first, own)) known.other = own;
    }
  return by_name;
}

}  // namespace

std::vector<text::Finding> check(const FileAndLayout& in) {
  const traefik::Setup setup = traefik_setup_of(in);
  if (setup.count > 1) return {};  // Each Traefik may read different services.
  const std::vector<RoutedService> services = routed_services(in.stack, setup);
  const std::map<std::string, Definitions> by_name = definitions_in(services);
  std::vector<text::Finding> findings;
  for (const RoutedService& routed : services) {
    std::vector<RouterFault> faults;
    for (const traefik::Object& router : routed.labels.routers) {
      const auto& [first, other] = by_name.at(key_of(router));
      if (!other) continue;
      const RoutedService* rival = first.routed == &routed ? other->routed : first.routed;
      faults.push_back({&router, fmt::format("has the same name as a different router of {}", rival->service->name),
                        "give each router a name that no other service of the Swarm uses", router.where});
    }
    add_router_findings(routed, faults, setup, findings);
  }
  return findings;
}

}  // namespace planner::rules::proxy_router_defined_twice
