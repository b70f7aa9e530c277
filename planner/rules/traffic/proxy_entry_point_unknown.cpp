// A router of Traefik on entry points that no Traefik of the stack has.
#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/systems/program_settings.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/traefik_routers.hpp"

namespace planner::rules::proxy_entry_point_unknown {
namespace {

/// Of all proxies that read the labels of services, in lower case. Empty if the flags may not show them all.
std::set<std::string> entry_points_in(const FileAndLayout& in) {
  std::set<std::string> names;
  for (const model::Service* proxy : traefiks_for(in)) {
    if (!providers_of(*proxy).services) continue;
    std::vector<TraefikFlag> flags = traefik_flags_of(*proxy);
    std::erase_if(flags, [](const TraefikFlag& flag) { return !flag.name.starts_with("entrypoints."); });
    if (flags.empty() || may_have_static_file(*proxy)) return {};
    for (const TraefikFlag& flag : flags) names.insert(label_path(flag.name)[1]);
  }
  return std::ranges::any_of(names, may_hold_variable) ? std::set<std::string>() : names;
}

/// Traefik adds the entry point `traefik` by itself for its API.
bool names_no_entry_point(const model::Text& list, const std::set<std::string>& known) {
  const std::vector<std::string> names = systems::split_at(text::lower_case(*list), ", ");
  const auto exists = [&](const std::string& name) { return known.contains(name) || name == "traefik"; };
  return list && !names.empty() && std::ranges::none_of(names, exists);
}

std::vector<text::Finding> check(const FileAndLayout& in) {
  const std::set<std::string> known = entry_points_in(in);
  if (known.empty()) return {};
  const std::string names = text::enumerate({known.begin(), known.end()});
  const TraefikSetup setup = traefik_setup_of(in);
  std::vector<text::Finding> findings;
  for (const RoutedService& routed : routed_services(in.stack, setup)) {
    std::vector<RouterFault> faults;
    for (const TraefikObject& router : routed.labels.routers) {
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

}  // namespace

extern const RulePage page;  // proxy_entry_point_unknown.md

extern const Rule rule{
    .name = "proxy-entry-point-unknown",
    .severity = text::Severity::warning,
    .harm = model::Harm::reach,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::proxy_entry_point_unknown
