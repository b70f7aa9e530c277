// Reports a Traefik router whose middleware or service Traefik cannot find.
#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/assumed.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/traefik_definitions.hpp"
#include "planner/rules/services/traefik_routers.hpp"

namespace planner::rules::proxy_name_unresolved {
namespace {

using NamesByProtocol = std::map<std::string, std::vector<std::string>>;

RouterFault fault_of(const traefik::Object& router, const model::Text& label, const BrokenReference& broken) {
  return {.router = &router,
          .why = "names " + broken.why,
          .help = broken.help,
          .where = label.where,
          .unless = broken.unless,
          .assumed = label.is_assumed()};
}

/// `own` are the services that the same labels define. A container without any gets one that has its own name.
std::optional<RouterFault> fault_of_service(const traefik::Object& router, const std::vector<std::string>& own,
                                            TraefikDefinitions& definitions) {
  const model::Text& named = router.option("service");
  if (!named.is_given() && own.size() > 1)
    return RouterFault{&router,
                       fmt::format("names no service, and its labels define {}", text::shortened(text::enumerate(own))),
                       fmt::format("add the label traefik.{}.routers.{}.service with one of these names",
                                   router.protocol, text::shortened(router.name)),
                       router.where};
  if (!named.is_given() && own.size() == 1) {
    const std::optional<BrokenReference> broken = definitions.why_broken({router.protocol, "service", own.front()});
    if (broken) return RouterFault{&router, "uses " + broken->why, broken->help, router.where, broken->unless};
  }
  if (!named || named->empty() || (own.empty() && named->find('@') == std::string::npos)) return std::nullopt;
  std::optional<BrokenReference> broken = definitions.why_broken({router.protocol, "service", *named});
  if (!broken) return std::nullopt;
  if (own.size() == 1 && *named != own.front() && named->find('@') == std::string::npos)
    broken->help = fmt::format("write {} instead", text::shortened(own.front()));
  return fault_of(router, named, *broken);
}

std::vector<RouterFault> faults_of(const RoutedService& routed, TraefikDefinitions& definitions) {
  NamesByProtocol own;
  for (const traefik::Object& service : routed.labels.services) own[service.protocol].push_back(service.name);
  std::vector<RouterFault> faults;
  for (const traefik::Object& router : routed.labels.routers) {
    if (std::optional<RouterFault> fault = fault_of_service(router, own[router.protocol], definitions))
      faults.push_back(std::move(*fault));
    const model::Text& middlewares = router.option("middlewares");
    if (const std::optional<BrokenReference> broken = definitions.first_broken(router.protocol, middlewares))
      faults.push_back(fault_of(router, middlewares, *broken));
  }
  return faults;
}

/// Traefik gives the middlewares of an entry point to each of its routers.
void check_entry_points(const model::Service& proxy, TraefikDefinitions& definitions,
                        std::vector<text::Finding>& findings) {
  for (const traefik::Flag& flag : traefik::flags_of(proxy)) {
    if (!flag.is("entryPoints.*.http.middlewares")) continue;
    const std::optional<BrokenReference> broken =
        definitions.first_broken("http", model::Text(flag.value, {}, flag.how));
    if (!broken) continue;
    const bool is_certain = broken->unless.empty();
    const std::string why =
        fmt::format("the entry point {} names {}, so all its requests {} 404",
                    text::shortened(text::lower_case(flag.subject())), broken->why, is_certain ? "get" : "may get");
    findings.push_back(
        unless_set(is_certain && flag.how == model::Given::by_default,
                   {.severity = is_certain ? text::Severity::warning : text::Severity::info,
                    .message = text::in_service(proxy.name, why),
                    .where = flag.written->where,
                    .place = proxy.name,
                    .help = broken->help,
                    .bearing = is_certain ? text::Bearing{text::Bearing::Kind::certain, why}
                                          : text::Bearing{text::Bearing::Kind::condition, broken->unless}}));
  }
}

}  // namespace

std::vector<text::Finding> check(const FileAndLayout& in) {
  const traefik::Setup setup = traefik_setup_of(in);
  if (setup.major() == 1) return {};
  TraefikDefinitions definitions(in, setup);
  std::vector<text::Finding> findings;
  for (const RoutedService& routed : routed_services(in.stack, setup))
    add_router_findings(routed, faults_of(routed, definitions), setup, findings);
  if (setup.count == 1 && setup.flags_decide)
    for (const model::Service* proxy : traefiks_in({&in.stack, 1}))
      if (traefik::providers_of(*proxy).services == setup.reads.services)
        check_entry_points(*proxy, definitions, findings);
  return findings;
}

}  // namespace planner::rules::proxy_name_unresolved
