// Reports a router of Traefik on entry points that no Traefik of the stack has, or whose ports it does not publish.
#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "planner/base/docker/short_syntax.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/systems/program_settings.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/traefik_routers.hpp"

namespace planner::rules::proxy_entry_point_unknown {
namespace {

/// Returns the lower-case entry points of all proxies that read service labels, or none if the flags may not show them
/// all.
std::set<std::string> entry_points_in(const FileAndLayout& in) {
  std::set<std::string> names;
  for (const model::Service* proxy : traefiks_for(in)) {
    if (!traefik::providers_of(*proxy).services) continue;
    std::vector<traefik::Flag> flags = traefik::flags_of(*proxy);
    std::erase_if(flags, [](const traefik::Flag& flag) { return !flag.is_under("entryPoints.*"); });
    if (flags.empty() || traefik::may_have_static_file(*proxy)) return {};
    for (const traefik::Flag& flag : flags) names.insert(text::lower_case(flag.subject()));
  }
  return std::ranges::any_of(names, traefik::may_hold_variable) ? std::set<std::string>() : names;
}

/// Traefik adds the entry point `traefik` by itself for its API.
bool names_no_entry_point(const model::Text& list, const std::set<std::string>& known) {
  const std::vector<std::string> names = systems::split_at(text::lower_case(*list), ", ");
  const auto exists = [&](const std::string& name) { return known.contains(name) || name == "traefik"; };
  return list && !names.empty() && std::ranges::none_of(names, exists);
}

/// A Traefik that publishes no port at all is reached through a tunnel or another proxy.
std::set<std::string> unpublished_entry_points(const model::Service& proxy) {
  std::set<std::string> names;
  if (proxy.ports.empty()) return names;
  for (const traefik::Flag& flag : traefik::flags_of(proxy)) {
    if (!flag.is("entryPoints.*.address")) continue;
    const std::string address = flag.value.substr(0, flag.value.find('/'));
    const std::optional<docker::PortRange> port = docker::parse_port_range(address.substr(address.rfind(':') + 1));
    const auto may_publish = [&](const model::PortMapping& each) {
      return !each.target || (*each.target <= port->first && port->first < *each.target + each.count);
    };
    if (port && port->variable.empty() && std::ranges::none_of(proxy.ports, may_publish))
      names.insert(text::lower_case(flag.subject()));
  }
  return names;
}

/// Reports a service only if no other route leads to it. Its clients may all be inside the Swarm, so the finding is a
/// hint.
std::optional<text::Finding> behind_unpublished(const RoutedService& routed, const std::set<std::string>& unpublished) {
  const model::Service& service = *routed.service;
  if (!service.ports.empty()) return std::nullopt;
  std::string entry_point;
  for (const traefik::Object& router : routed.labels.routers) {
    const std::vector<std::string> names = systems::split_at(text::lower_case(*router.option("entrypoints")), ", ");
    if (names.empty() || !std::ranges::all_of(names, [&](const auto& name) { return unpublished.contains(name); }))
      return std::nullopt;
    entry_point = text::shortened(names.front());
  }
  return text::Finding{
      .severity = text::Severity::info,
      .message = {"services." + service.name,
                  fmt::format("its route is on the entry point {}, whose port Traefik does not publish", entry_point)},
      .where = service.where,
      .place = service.name,
      .help = "add that port to the ports of Traefik, unless all clients are inside the Swarm",
      .bearing = {text::Bearing::Kind::condition,
                  "no client outside the Swarm needs the entry point {}, whose port Traefik does not publish",
                  {entry_point}}};
}

}  // namespace

std::vector<text::Finding> check(const FileAndLayout& in) {
  const std::set<std::string> known = entry_points_in(in);
  if (known.empty()) return {};
  const std::string names = text::enumerate({known.begin(), known.end()});
  const traefik::Setup setup = traefik_setup_of(in);
  const std::vector<const model::Service*> proxies = traefiks_for(in);
  const std::set<std::string> unpublished =
      proxies.size() == 1 ? unpublished_entry_points(*proxies.front()) : std::set<std::string>();
  std::vector<text::Finding> findings;
  for (const RoutedService& routed : routed_services(in.stack, setup)) {
    if (std::optional<text::Finding> finding = behind_unpublished(routed, unpublished))
      findings.push_back(std::move(*finding));
    std::vector<RouterFault> faults;
    for (const traefik::Object& router : routed.labels.routers) {
      const model::Text& list = router.option("entrypoints");
      if (!names_no_entry_point(list, known)) continue;
      faults.push_back(
          {.router = &router,
           .why = fmt::format("has the entry point {}, and Traefik has only {}", text::shortened(*list), names),
           .help = "use the same name in the router's label and in Traefik's flags --entrypoints.NAME",
           .where = list.where,
           .assumed = list.is_assumed()});
    }
    add_router_findings(routed, faults, setup, findings);
  }
  return findings;
}

}  // namespace planner::rules::proxy_entry_point_unknown
