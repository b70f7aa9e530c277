// Data that may be outside the places of [residency].
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/harmful_setting.hpp"

namespace planner::rules::residency_crossed {
namespace {

using residency::Crossing;

std::string allowed_in(const Crossing& crossing) { return text::join(crossing.allowed, " or "); }

/// The label that holds a service in the first allowed place.
std::string constraint_for(const model::Topology& topology, const std::string& place) {
  const auto found = std::ranges::find(topology.places, place, &model::Place::id);
  return fmt::format("node.labels.{} == {}", model::name_of(found->level), place);
}

text::Finding of_service(const Facts& facts, const Crossing& crossing) {
  const std::string outside = text::enumerate(crossing.outside);
  text::Finding finding{.where = crossing.where, .place = crossing.what};
  if (crossing.nowhere) {
    finding.message = {fmt::format("services.{} must be in two jurisdictions", crossing.what),
                       fmt::format("its data may be in {} only, and the nodes that may run it are all in {}",
                                   allowed_in(crossing), outside)};
    finding.help = "change its constraints, or name locations of its own in [residency.services]";
    return finding;
  }
  finding.message = fmt::format("services.{} holds data that may be in {} only, and {} in {}", crossing.what,
                                allowed_in(crossing), crossing.everywhere ? "it runs" : "Swarm may start it", outside);
  finding.help =
      facts.cluster.control == model::Control::decentralized
          ? "keep the data outside the hosts, or leave these regions out"
          : fmt::format("where = [\"{}\"]", constraint_for(facts.cluster.topology, crossing.allowed.front()));
  return finding;
}

text::Finding of_logs(const Facts& facts, const Crossing& crossing) {
  const std::string allowed = allowed_in(crossing), outside = text::enumerate(crossing.outside);
  text::Finding finding{.where = crossing.where, .place = crossing.what};
  if (!crossing.sent) {
    finding.message = {
        fmt::format("the logs of services.{} may be in {} only, and Docker keeps them on the node that runs it",
                    crossing.what, allowed),
        fmt::format("{} in {}", crossing.everywhere ? "also" : "Swarm may start it", outside)};
    finding.help = fmt::format("where = [\"{}\"], or a log driver that sends them to {}",
                               constraint_for(facts.cluster.topology, crossing.allowed.front()), allowed);
  } else if (crossing.known) {
    finding.message = fmt::format("the logs of services.{} may be in {} only, and its log driver sends them to {}",
                                  crossing.what, allowed, outside);
    finding.help = fmt::format("send them to a region in {}", allowed);
  } else {
    finding.severity = text::Severity::warning;
    finding.message = fmt::format("the logs of services.{} may be in {} only, and its log driver sends them {}",
                                  crossing.what, allowed,
                                  crossing.outside.empty() ? "to a region that the file does not name"
                                                           : "to " + outside + ", which is not in this spec");
    finding.help = "check where it is; if that is allowed, allow the rule here with this as the reason";
  }
  return finding;
}

/// " through us.nyc": regions that the first of the edges passes on its way there.
std::string way_to(const Facts& facts, const Crossing& crossing) {
  const model::Topology& topology = facts.cluster.topology;
  for (const edges::EdgeReach& reach : facts.edges.edges) {
    if (topology.places[reach.edge].id != crossing.outside.front()) continue;
    for (const edges::WayHome& way : reach.homes) {
      if (topology.places[way.home].id != crossing.what || way.through.empty()) continue;
      std::vector<std::string> through;
      for (const model::PlaceIndex place : way.through) through.push_back(topology.places[place].id);
      return " through " + text::enumerate(through);
    }
  }
  return "";
}

text::Finding of_home(const Facts& facts, const Crossing& crossing) {
  const bool one = crossing.outside.size() == 1;
  return {
      .message = fmt::format("data may be in {} only, but {} {} what users write to {}{} when no home before it is up",
                             allowed_in(crossing), text::enumerate(crossing.outside), one ? "sends" : "send",
                             crossing.what, way_to(facts, crossing)),
      .where = crossing.where,
      .place = crossing.outside.front(),
      .help = fmt::format("take {} out of home, and name another region of {}", crossing.what, allowed_in(crossing))};
}

text::Finding of_section(const Crossing& crossing) {
  text::Finding finding{.where = crossing.where};
  if (!crossing.known) {
    finding.severity = text::Severity::warning;
    finding.message = crossing.outside.empty()
                          ? fmt::format("data may be in {} only, and {} does not say in which regions it is",
                                        allowed_in(crossing), crossing.what)
                          : fmt::format("data may be in {} only, and {} of {} {} no location of this spec",
                                        allowed_in(crossing), text::enumerate(crossing.outside), crossing.what,
                                        crossing.outside.size() == 1 ? "is" : "are");
    finding.help = crossing.outside.empty()
                       ? "regions = [\"…\"]"
                       : "check where it is; if that is allowed, allow the rule here with this as the reason";
    return finding;
  }
  finding.message = fmt::format("data may be in {} only, and {} keeps it in {}", allowed_in(crossing), crossing.what,
                                text::enumerate(crossing.outside));
  finding.help = fmt::format("regions in {}, or locations of its own in [residency.stores]", allowed_in(crossing));
  return finding;
}

text::Finding of_requests(const Facts& facts, const Crossing& crossing) {
  return {.message = fmt::format("the requests of residency.users must stay in {}, and the routing mesh takes them "
                                 "from any load balancer to the tasks of services.{} in {}",
                                 allowed_in(crossing), crossing.what, text::enumerate(crossing.outside)),
          .where = crossing.where,
          .place = crossing.what,
          .help = fmt::format("where = [\"{}\"], or publish the port in mode host on the load balancers",
                              constraint_for(facts.cluster.topology, crossing.allowed.front()))};
}

text::Finding finding_of(const Facts& facts, const Crossing& crossing) {
  switch (crossing.holder) {
    case Crossing::Holder::service: return of_service(facts, crossing);
    case Crossing::Holder::requests: return of_requests(facts, crossing);
    case Crossing::Holder::logs: return of_logs(facts, crossing);
    case Crossing::Holder::home: return of_home(facts, crossing);
    case Crossing::Holder::nothing:
      return {.message = fmt::format("the plan has no {}, so this line keeps no data in {}", crossing.what,
                                     allowed_in(crossing)),
              .where = crossing.where,
              .help = "correct the name"};
    default: return of_section(crossing);
  }
}

std::vector<text::HarmfulSetting> settings_of(const model::Cluster& cluster, const Crossing& crossing) {
  const auto service = std::ranges::find(cluster.services, crossing.what, &model::Service::declared_name);
  if (service == cluster.services.end()) return new_services_of(cluster);
  return {setting_of(cluster, *service, crossing.sent ? "logging" : "deploy.placement.constraints")};
}

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  for (const Crossing& crossing : facts.crossings) {
    const bool has_data = crossing.holder != Crossing::Holder::nothing;
    if (!has_data && facts.cluster.services_unread) continue;
    text::Finding& finding = findings.emplace_back(finding_of(facts, crossing));
    if (has_data && finding.severity == text::Severity::error) finding.settings = settings_of(facts.cluster, crossing);
  }
  return findings;
}

}  // namespace planner::rules::residency_crossed
