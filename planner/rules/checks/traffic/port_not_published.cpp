// Ingress ports of services that are split into one service for each zone.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <array>

#include "planner/rules/rule.hpp"

namespace planner::rules::port_not_published {
namespace {

std::vector<text::Finding> check(const Facts& facts) {
  static constexpr std::array<std::string_view, 1> kSaysMore{"only-port-dropped"};
  std::vector<text::Finding> findings;
  for (const stackfile::UnpublishedPorts& each : facts.stack.unpublished)
    findings.push_back(
        {.severity = text::Severity::warning,
         .message = {fmt::format("{} {} not published", fmt::join(each.ports, ", "),
                                 each.ports.size() == 1 ? "is" : "are"),
                     fmt::format("{} is one service a zone, and Swarm gives an ingress port to one service only",
                                 each.service)},
         .where = each.where,
         .place = each.service,
         .help = fmt::format(
             "mode = \"host\" on it, or the port on a service in front that reaches all zones by the name {}",
             each.service),
         .same_as = kSaysMore});
  return findings;
}

}  // namespace

extern const RulePage page;  // port_not_published.md

extern const Rule rule{
    .name = "port-not-published",
    .severity = text::Severity::warning,
    .harm = model::Harm::reach,
    .only_if = "no client needs the ports of {} that are not published",
    .page = page,
    .check = check,
};

}  // namespace planner::rules::port_not_published
