#include "planner/rules/services/traefik_routers.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/read_service.hpp"
#include "planner/input/systems/program_settings.hpp"
#include "planner/rules/assumed.hpp"
#include "planner/rules/services/traefik_unread.hpp"

namespace planner::rules {
namespace {

/// Knows which of the routers of a service its clients cannot do without.
class RouterNeeds {
 public:
  RouterNeeds(const RoutedService& routed, const std::vector<RouterFault>& faults)
      : service_(*routed.service), is_traefik_(traefik::providers_of(service_).any()) {
    for (const traefik::Object& middleware : routed.labels.middlewares)
      if (middleware.options.contains("redirectscheme.scheme")) redirects_.insert(text::lower_case(middleware.name));
    std::set<const traefik::Object*> dropped;
    for (const RouterFault& fault : faults)
      if (fault.unless.empty()) dropped.insert(fault.router);
    for (const traefik::Object& router : routed.labels.routers) {
      const std::string& rule = *router.option("rule");
      if (is_traefik_ && router.option("service")->starts_with("api@")) dashboards_.insert(rule);
      if (!dropped.contains(&router) && !redirects(router)) served_.insert(rule);
    }
  }

  bool leads_to_dashboard(const traefik::Object& router) const { return dashboards_.contains(*router.option("rule")); }

  /// Returns false if clients may come by a published port or by another router, or if the router only redirects them
  /// there.
  bool is_needed(const traefik::Object& router) const {
    const std::string& rule = *router.option("rule");
    if (rule.empty() || served_.contains(rule)) return false;
    if (is_traefik_) return redirects(router) && text::lower_case(rule).find("host(") != std::string::npos;
    return service_.ports.empty() && served_.empty();
  }

 private:
  /// A middleware that another service defines is known only by its name.
  bool redirects(const traefik::Object& router) const {
    const std::vector<std::string> names = systems::split_at(text::lower_case(*router.option("middlewares")), ",@ ");
    return std::ranges::any_of(names, [&](const std::string& name) {
      return redirects_.contains(name) || systems::contains_any(name, {"redirect", "to-https", "https-only"});
    });
  }

  const model::Service& service_;
  bool is_traefik_;
  std::set<std::string> redirects_;            // `redirects_` names the middlewares that redirect to another scheme.
  std::set<std::string> served_, dashboards_;  // Both hold rules: those of working routers, and those of the dashboard.
};

std::string router_words(const RouterFault& fault) {
  const std::string_view result = !fault.unless.empty()              ? "Traefik may ignore it"
                                  : fault.router->protocol == "http" ? "its requests get 404"
                                                                     : "Traefik does not pass its connections on";
  return fmt::format("router {} {}, so {}", text::shortened(fault.router->name), fault.why, result);
}

text::Bearing bearing_of_fault(const RouterFault& fault, const RouterNeeds& needs, const traefik::Setup& setup) {
  if (needs.leads_to_dashboard(*fault.router)) return {text::Bearing::Kind::none};
  if (!fault.unless.empty()) return {text::Bearing::Kind::condition, fault.unless};
  if (setup.count > 0 && !fault.partial && needs.is_needed(*fault.router))
    return {text::Bearing::Kind::certain, "its " + router_words(fault)};
  const std::string router = text::shortened(fault.router->name);
  return {.kind = text::Bearing::Kind::condition,
          .clause = fmt::format("no client needs the broken Traefik router {} of {{}}", router),
          .subject = {router}};
}

}  // namespace

traefik::Labels labels_for_traefik(const stackfile::StackFile& file, std::size_t service, const traefik::Setup& setup) {
  if (setup.count == 0 || setup.reads.services) return traefik::read_labels(file.services[service].labels);
  return traefik::read_labels(stackfile::read_pairs(stackfile::written_services(file)[service].value.get("labels")));
}

std::vector<RoutedService> routed_services(const stackfile::StackFile& file, const traefik::Setup& setup) {
  std::vector<RoutedService> routed;
  for (std::size_t i = 0; i < file.services.size() && setup.major() != 1; ++i) {
    traefik::Labels labels = labels_for_traefik(file, i, setup);
    if (labels.routers.empty() || file.services[i].count() == 0) continue;
    const std::optional<UnreadLabels> unread = why_unread(file.services[i], labels, setup);
    if (!unread) routed.push_back({&file.services[i], std::move(labels)});
  }
  return routed;
}

void add_router_findings(const RoutedService& routed, const std::vector<RouterFault>& faults,
                         const traefik::Setup& setup, std::vector<text::Finding>& findings) {
  if (faults.empty()) return;
  const RouterNeeds needs(routed, faults);
  for (const RouterFault& fault : faults)
    findings.push_back(
        unless_set(fault.assumed && fault.unless.empty() && !needs.leads_to_dashboard(*fault.router),
                   {.severity = fault.unless.empty() ? text::Severity::warning : text::Severity::info,
                    .message = {"services." + routed.service->name, fmt::format("the {}", router_words(fault))},
                    .where = fault.where,
                    .place = routed.service->name,
                    .help = fault.help,
                    .bearing = bearing_of_fault(fault, needs, setup)}));
}

}  // namespace planner::rules
