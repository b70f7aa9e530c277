// Reports a known web application that nobody can reach once the conversion has dropped its loopback port.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/catalogue/service_product.hpp"
#include "planner/input/stackfile/read_service.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::only_port_dropped {
namespace {

/// Finds the stacks that requests from outside may reach. An unknown image may be a tunnel.
class WaysIn {
 public:
  explicit WaysIn(const model::Cluster& cluster) {
    for (const yaml::YamlField& field : cluster.objects.networks)
      if (const stackfile::StackObject network = stackfile::read_object(field);
          network.external || network.name.is_given())
        open_networks_.insert(field.key);
    for (std::size_t i = 0; i < cluster.roles.size(); ++i) {
      const model::Service& service = cluster.services[i];
      const model::ServiceRole& role = cluster.roles[i];
      const bool is_application = catalogue::is_known_application(service);
      if (is_application) with_application_.insert(service.stack);
      if (role.store || (role.optional != model::Optional::no && !catalogue::is_proxy(service))) continue;
      const bool is_unknown = !is_application && catalogue::product_of(service) == nullptr;
      if (role.published || role.routed || is_unknown || is_on_open_network(service)) reached_.insert(service.stack);
    }
  }

  /// A proxy counts if it stands before a known application.
  bool miss(const model::Service& service) const {
    const bool is_front = catalogue::is_proxy(service) && with_application_.contains(service.stack);
    return (is_front || catalogue::is_known_application(service)) && !reached_.contains(service.stack);
  }

 private:
  bool is_on_open_network(const model::Service& service) const {
    const auto is_open = [&](const model::Attachment& each) { return open_networks_.contains(*each.name); };
    return service.networks.empty() ? open_networks_.contains("default")
                                    : std::ranges::any_of(service.networks, is_open);
  }

  std::set<std::string_view> open_networks_, with_application_, reached_;
};

std::vector<text::Finding> check(const Facts& facts) {
  const model::Cluster& cluster = facts.cluster;
  std::map<std::string_view, const model::ComposeChange*> dropped;
  for (const model::ComposeChange& change : cluster.changes)
    if (change.drops_port) dropped.emplace(change.path, &change);
  if (dropped.empty() || cluster.control != model::Control::centralized) return {};

  const WaysIn ways(cluster);
  std::vector<text::Finding> findings;
  for (std::size_t i = 0; i < cluster.roles.size(); ++i) {
    const model::Service& service = cluster.services[i];
    const auto found = dropped.find(fmt::format("services.{}.ports.host_ip", service.name));
    if (found == dropped.end() || cluster.roles[i].optional != model::Optional::no || !ways.miss(service)) continue;
    findings.push_back(
        {.message = text::service_that(
             service.name, {"has a port only for a loopback address, which Swarm cannot publish",
                            "without a port, a route, a tunnel or an external network, nobody can reach it"}),
         .file = found->second->file,
         .where = found->second->where,
         .place = service.name,
         .help = "publish the port without an address, and restrict access with a firewall. Or put it behind a proxy "
                 "that runs in the Swarm"});
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // only_port_dropped.md

extern const Rule rule{
    .name = "only-port-dropped",
    .severity = text::Severity::error,
    .harm = model::Harm::reach,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::only_port_dropped
