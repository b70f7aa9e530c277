// Health checks that keep a store from starting.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/catalogue/service_product.hpp"
#include "planner/input/stackfile/own_names.hpp"
#include "planner/input/stackfile/recovery_time.hpp"
#include "planner/input/systems/traps.hpp"
#include "planner/rules/quorum_members.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/only_copies.hpp"

namespace planner::rules::health_check_kills_recovery {

std::vector<text::Finding> check(const ServiceInFile& in) {
  const std::optional<double> seconds = stackfile::short_time_to_recover(in.service);
  if (!seconds) return {};
  const yaml::YamlField* written = in.written.value.find("healthcheck");
  return {{.severity = text::Severity::info,
           .message = text::service_that(
               in.service.name, {fmt::format("has a health check that gives {} about {:g} seconds to start",
                                             catalogue::product_of(in.service)->name, *seconds),
                                 "if its recovery after a crash takes longer, Swarm kills it again and again"}),
           .where = written == nullptr ? in.service.where : written->where,
           .place = in.service.name,
           .help = fmt::format("set healthcheck.start_period to {}. The first check that passes ends that period",
                               stackfile::kStartPeriodOfStore)}};
}

}  // namespace planner::rules::health_check_kills_recovery

// Reports a health check that needs a name which resolves only once that check has passed: that of the service itself,
// of a service that waits for it in turn, or of its peers in a cluster.
namespace planner::rules::health_check_needs_peers {
namespace {

std::string advice_for(const systems::System& system) {
  if (system.own_check.empty()) return "remove the health check; if the image has one, set healthcheck.disable: true";
  return fmt::format("use a health check that asks only this member, such as `{}`, or none", system.own_check);
}

/// Returns a service whose check calls `service`, and which the check of `service` calls.
const model::Service* partner_of(const ServiceInFile& in, const std::set<std::string>& hosts) {
  for (const model::Service& other : in.stack.services)
    if (&other != &in.service && hosts.contains(other.name) &&
        stackfile::hosts_in_check(other).contains(in.service.name))
      return &other;
  return nullptr;
}

}  // namespace

std::vector<text::Finding> check(const ServiceInFile& in) {
  const model::Service& service = in.service;
  const std::set<std::string> hosts = stackfile::hosts_in_check(service);
  if (hosts.empty()) return {};
  const std::string own = stackfile::unresolved_own_name(service, in.written.value, hosts);
  const model::Service* partner = own.empty() ? partner_of(in, hosts) : nullptr;
  if (own.empty() && partner == nullptr) return {};
  const std::string called = own.empty() ? partner->name + ", whose check calls it in turn" : "its own name, " + own;
  const std::string hostname = fmt::format("\"{}\"", stackfile::hostname_for(service, own));
  const bool may_name_host = !own.empty() && in.written.value.get("hostname") == nullptr;
  return {{.severity = text::Severity::warning,
           .message = text::service_that(
               service.name, {"has a health check that calls " + called,
                              "Swarm resolves a name only once a task is healthy, so the check never passes"}),
           .where = service.healthcheck->test.back().where,
           .help = may_name_host
                       ? line_to_write(in.stack, service, {"", "hostname: " + hostname, "hostname = " + hostname})
                       : "let the check call only its own container, at 127.0.0.1",
           .bearing = {text::Bearing::Kind::certain,
                       fmt::format("the health check of {} needs a name that resolves only once it has passed",
                                   service.name)},
           .has_lines = may_name_host}};
}

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  if (std::ranges::none_of(stack.services, [](const model::Service& each) { return each.healthcheck.has_value(); }))
    return {};
  const std::vector<systems::NamedService> services = named_services(stack);
  const systems::ServiceNames names(services);
  std::vector<text::Finding> findings;
  ClusterMembers members(services);
  for (const auto& [system, member] : servers_of(services)) {
    const std::string part = systems::check_that_needs_peers(system, member, names);
    if (part.empty() || !members.has(*member.named->service)) continue;
    const model::Service& service = *member.named->service;
    findings.push_back(
        {.severity = text::Severity::warning,
         .message = {fmt::format("the health check of services.{} uses \"{}\", which needs a quorum of {}, and Swarm "
                                 "resolves the name of a task only once it is healthy",
                                 service.name, part, system.name),
                     "the members never find each other"},
         .where = service.healthcheck->test.back().where,
         .place = service.name,
         .help = advice_for(system),
         .bearing = {text::Bearing::Kind::certain,
                     fmt::format("the health check of {} needs its peers, whose names resolve only once they are "
                                 "healthy, so the cluster never forms",
                                 service.name)}});
  }
  return findings;
}

}  // namespace planner::rules::health_check_needs_peers
