// Question: after a loss, does every client still get an answer from the place to which DNS sends it?
// Model: an edge that is up and reaches no home accepts connections and fails each request. DNS keeps it, unless the
// health check goes through it to a home. Without [dns], no such check is known. Clients also get no answer if all
// regions that DNS may give them are down: it knows only those that are in its records, and keeps to [residency]. If
// nothing answers the health check, it drops no region at all. And without a DNS server, no client finds any.
//
// Example: bom is at home in sin alone. Without sin, the entry stops. With a check that has a path, it recovers.
//
// Cost: each loss takes a look at every zone, load balancer and edge, and a search for each way that it breaks.
#include "planner/analysis/geodns/dns_in_verdict.hpp"

#include <algorithm>
#include <memory>
#include <set>

#include "planner/analysis/application/balancer_reach.hpp"
#include "planner/analysis/application/client_paths.hpp"
#include "planner/analysis/application/member_hosts.hpp"
#include "planner/analysis/application/outside_parts.hpp"
#include "planner/analysis/application/part_words.hpp"
#include "planner/analysis/edges/way_home.hpp"
#include "planner/analysis/failure/application_after.hpp"
#include "planner/analysis/geodns/countries_after.hpp"
#include "planner/analysis/geodns/decision_table.hpp"
#include "planner/analysis/geodns/dns_zone.hpp"
#include "planner/analysis/geodns/health_check.hpp"
#include "planner/analysis/geodns/provider_limits.hpp"
#include "planner/base/docker/address.hpp"
#include "planner/base/text/wording.hpp"

namespace planner::geodns {
namespace {

using application::HostIndex;
using application::HostLoss;
using application::Outcome;
using application::State;

/// A load balancer fails with all of its machines. A managed one has none, and fails with its place.
struct BalancerHosts {
  model::PlaceIndex region{}, place{};
  std::vector<HostIndex> machines = {};

  bool is_lost(const model::Topology& topology, const HostLoss& loss) const {
    if (machines.empty()) return model::lies_in(topology, place, loss.places);
    return application::count_in(machines, loss.without_tasks) == std::ssize(machines);
  }
};

std::vector<HostIndex> machines_of(const application::Application& application, std::optional<model::NodeIndex> node,
                                   std::optional<model::PoolIndex> pool) {
  if (node) return {application::host_of(*node)};
  std::vector<HostIndex> machines;
  for (const HostIndex host : application.hosts.indices())
    if (pool && application.hosts[host].pool == pool) machines.push_back(host);
  return machines;
}

/// The application may outlive the cluster, so this class keeps what it needs of it. It must not be moved.
class ClientsAfterLoss {
 public:
  ClientsAfterLoss(const model::Cluster& cluster, const application::Application& application,
                   const application::ClientPaths& paths);

  Outcome after(const HostLoss& loss) const;
  /// Returns the machines whose loss may take the answer from clients.
  std::vector<std::vector<HostIndex>> hosts() const;

 private:
  struct ListedEdge {
    const edges::Edge* edge;
    std::optional<edges::Way> way;  // The edge takes this way while nothing is lost.
  };

  edges::Outage outage_of(const HostLoss& loss) const;
  std::vector<model::PlaceIndex> without_home(const HostLoss& loss) const;

  application::ClientPaths paths_;
  model::Topology topology_;
  edges::Network network_;
  std::vector<BalancerHosts> entries_;  // The order is that of Network::entries.
  std::vector<ListedEdge> edges_;
  std::vector<BalancerHosts> needed_;  // These load balancers are in ClientPaths::needed.
  std::optional<double> failover_s_;
};

ClientsAfterLoss::ClientsAfterLoss(const model::Cluster& cluster, const application::Application& application,
                                   const application::ClientPaths& paths)
    : paths_(paths),
      topology_(cluster.topology),
      network_(edges::map_network(cluster)),
      failover_s_(application.failover_s) {
  for (const edges::Entry& entry : network_.entries)
    entries_.push_back({network_.regions[at(entry.region)], network_.zones[at(entry.zone)],
                        machines_of(application, entry.node, entry.pool)});
  const edges::Outage nothing(network_, topology_);
  edges::Wayfinder finder(network_);
  for (const edges::Edge& edge : network_.edges)
    if (std::ranges::count(paths.edges, network_.regions[at(edge.region)]) > 0)
      edges_.push_back({&edge, finder.to_serving_home(nothing, edge)});
  if (paths.needed.empty()) return;
  for (const Balancer& each : serving_balancers(cluster))
    if (std::ranges::count(paths.needed, each.region) > 0)
      needed_.push_back({each.region, each.place, machines_of(application, each.node, each.pool)});
}

edges::Outage ClientsAfterLoss::outage_of(const HostLoss& loss) const {
  edges::Loss lost;
  for (std::size_t zone = 0; zone < network_.zones.size(); ++zone)
    if (model::lies_in(topology_, network_.zones[zone], loss.places)) lost.zones.push_back(static_cast<int>(zone));
  for (std::size_t entry = 0; entry < entries_.size(); ++entry)
    if (entries_[entry].is_lost(topology_, loss)) lost.entries.push_back(static_cast<int>(entry));
  for (std::size_t region = 0; region < network_.relays.size(); ++region)
    if (const auto relay = network_.relays[region];
        relay && application::contains(loss.down, application::host_of(*relay)))
      lost.relays.push_back(static_cast<int>(region));
  edges::Outage outage(network_, topology_);
  outage.lose(lost);
  for (const auto& [from, to] : loss.cuts) outage.cut(from, to);
  return outage;
}

std::vector<model::PlaceIndex> ClientsAfterLoss::without_home(const HostLoss& loss) const {
  if (edges_.empty()) return {};
  const edges::Outage outage = outage_of(loss);
  edges::Wayfinder finder(network_);
  std::vector<model::PlaceIndex> found;
  for (const auto& [edge, way] : edges_)
    if (outage.edge_up(edge->region) && !(way && edges::holds(outage, *way)) && !finder.to_serving_home(outage, *edge))
      found.push_back(network_.regions[at(edge->region)]);
  return found;
}

Outcome ClientsAfterLoss::after(const HostLoss& loss) const {
  const std::vector<model::PlaceIndex> homeless = without_home(loss);
  Outcome outcome;
  if (!homeless.empty()) {
    outcome.state = paths_.drops_edges ? State::recovers : State::stops;
    outcome.cause = paths_.drops_edges ? application::Cause::none : application::Cause::no_home;
    outcome.seconds = paths_.drops_edges ? failover_s_ : std::nullopt;
    outcome.edge = topology_.places[homeless.front()].id;
    outcome.edges = static_cast<int>(homeless.size());
  }
  if (outcome.stops()) return outcome;
  std::set<model::PlaceIndex> answering;
  for (const BalancerHosts& each : needed_)
    if (!each.is_lost(topology_, loss) && std::ranges::count(homeless, each.region) == 0) answering.insert(each.region);
  if (!paths_.needed.empty() && answering.empty()) return {State::stops, application::Cause::no_answer};
  if (!paths_.fails_over && answering.size() < paths_.needed.size())
    return {State::stops, application::Cause::no_failover};
  const std::vector<HostIndex>& servers = paths_.name_servers;
  if (!servers.empty() && application::count_in(servers, loss.down) == std::ssize(servers))
    return {State::stops, application::Cause::name_servers};
  return outcome;
}

std::vector<std::vector<HostIndex>> ClientsAfterLoss::hosts() const {
  std::set<HostIndex> of_homes, needed, relays;
  for (const BalancerHosts& each : entries_)
    if (!topology_.places[each.region].edge) of_homes.insert(each.machines.begin(), each.machines.end());
  for (const BalancerHosts& each : needed_) needed.insert(each.machines.begin(), each.machines.end());
  for (std::size_t region = 0; region < network_.relays.size() && !edges_.empty(); ++region)
    if (network_.relays[region] && !topology_.places[network_.regions[region]].edge)
      relays.insert(application::host_of(*network_.relays[region]));
  return {{of_homes.begin(), of_homes.end()},
          {needed.begin(), needed.end()},
          {relays.begin(), relays.end()},
          paths_.name_servers};
}

/// Without regions in DNS, any edge with a load balancer may get clients.
std::vector<model::PlaceIndex> edges_with_clients(const model::Cluster& cluster, const Entrances& listed,
                                                  const std::vector<Balancer>& balancers) {
  std::set<model::PlaceIndex> regions;
  for (const Entrance& entrance : listed.regions) regions.insert(entrance.region);
  if (listed.regions.empty())
    for (const Balancer& balancer : balancers) regions.insert(balancer.region);
  std::erase_if(regions, [&](model::PlaceIndex region) { return !cluster.topology.places[region].edge; });
  return {regions.begin(), regions.end()};
}

/// Returns the regions of the clients that have the fewest, or nothing if those clients can use every load balancer.
std::vector<model::PlaceIndex> needed_regions(const model::Cluster& cluster, const Entrances& listed,
                                              const std::vector<Balancer>& balancers) {
  const bool confined = cluster.residency && !cluster.residency->users.empty();
  std::vector<model::PlaceIndex> needed;
  for (const Entrance& entrance : listed.regions)
    if (!confined || model::lies_in(cluster.topology, entrance.region, cluster.residency->places))
      needed.push_back(entrance.region);
  const auto is_home = [&](const Balancer& each) { return !cluster.topology.places[each.region].edge; };
  const auto is_needed = [&](const Balancer& each) {
    return is_home(each) && std::ranges::count(needed, each.region) > 0;
  };
  if (std::ranges::count_if(serving_balancers(cluster), is_needed) == std::ranges::count_if(balancers, is_home))
    needed.clear();
  return needed;
}

/// Returns true if [residency] keeps some clients in places in which no region answers.
bool leaves_clients_out(const model::Cluster& cluster, const Entrances& listed) {
  return cluster.residency && !cluster.residency->users.empty() && !listed.regions.empty() &&
         order_in(cluster, listed, cluster.residency->users.front()).choices.empty();
}

bool is_private_address(const std::string& text) {
  const std::optional<docker::Subnet> address = docker::parse_subnet(text);
  return address && docker::is_private(*address);
}

bool has_only(const Entrances& listed, bool (*is_of_kind)(const std::string&)) {
  return !listed.regions.empty() && std::ranges::all_of(listed.regions, [&](const Entrance& each) {
    return !each.addresses.empty() && std::ranges::all_of(each.addresses, is_of_kind);
  });
}

/// Returns the paths without their function and their hosts.
application::ClientPaths client_paths_of(const model::Cluster& cluster, const Entrances& listed) {
  const std::vector<Balancer> balancers = answering_balancers(cluster);
  application::ClientPaths paths;
  paths.edges = edges_with_clients(cluster, listed, balancers);
  paths.fix_for_edges = fix_of_health_check(cluster);
  if (!cluster.dns) return paths;
  paths.fails_over = fails_over(cluster);
  paths.drops_edges = paths.fails_over && check_reaches_home(cluster);
  if (paths.fails_over)
    paths.needed = needed_regions(cluster, listed, balancers);
  else
    for (const Entrance& entrance : listed.regions) paths.needed.push_back(entrance.region);
  if (const std::vector<model::NodeIndex> servers = own_servers(cluster); servers.size() == cluster.dns->servers.size())
    for (const model::NodeIndex node : servers) paths.name_servers.push_back(application::host_of(node));
  std::ranges::sort(paths.name_servers);
  return paths;
}

void mark_unreachable(const std::string& why, const std::string& fix, application::Part& entry) {
  entry = application::unchecked(application::new_part(entry.id, entry.kind), application::Coverage::idle, why);
  entry.basis.hazard = {
      .service = "", .harm = model::Harm::reach, .kind = text::Bearing::Kind::certain, .why = why, .fix = fix};
}

}  // namespace

application::Application find_application(const model::Cluster& cluster, const stackfile::Stack& stack) {
  application::Application application = failure::find_application(cluster, stack);
  if (!cluster.dns && std::ranges::none_of(cluster.topology.places, &model::Place::edge)) return application;
  // If no load balancer answers, the services with the ports already stop the entry.
  if (application::find_balancer_reach(cluster, stack).none_answers) return application;
  application::Part& entry =
      *std::ranges::find(application.parts, application::PartKind::entry, &application::Part::kind);
  const Entrances listed =
      cluster.dns ? entrances_after(cluster, failure::read_failure(cluster.topology, {}).failure) : Entrances();
  if (leaves_clients_out(cluster, listed)) {
    mark_unreachable("DNS keeps the users of [residency] in locations where no load balancer answers",
                     "add a load balancer in a location of [residency], and give its region a `location`", entry);
    return application;
  }
  if (listed.regions.empty() && !listed.unlisted.empty()) {
    mark_unreachable("DNS has no address to give: " + text::enumerate(left_out_words(cluster.topology, listed)),
                     "give a load balancer a public IPv4 address, in a region that has a `location`", entry);
    return application;
  }
  if (has_only(listed, [](const std::string& address) { return docker::is_ipv6(address); }))
    entry.basis.conditions.push_back({"address-family-missing", "all your clients have IPv6"});
  if (has_only(listed, is_private_address))
    entry.basis.conditions.push_back(
        {"loadbalancer-not-public", "your clients reach the private addresses that DNS gives"});
  const auto paths = std::make_shared<application::ClientPaths>(client_paths_of(cluster, listed));
  if (!paths->edges.empty() && paths->drops_edges && !check_reaches_home(cluster, "bunny") &&
      why_no_file(cluster, "bunny").empty())
    entry.basis.conditions.push_back(
        {"dark-edge-in-dns", "you do not use bunny.json, whose health check keeps an edge without a home"});
  if (paths->edges.empty() && paths->needed.empty() && paths->name_servers.empty()) return application;
  const auto clients = std::make_shared<const ClientsAfterLoss>(cluster, application, *paths);
  paths->hosts = clients->hosts();
  paths->after = [clients](const HostLoss& loss) { return clients->after(loss); };
  if (const Outcome now = paths->after({}); now.stops())
    mark_unreachable(application::why_it_stops({&entry, now}),
                     "give each edge a home that has a load balancer, and a link that leads there", entry);
  else
    entry.client_paths = paths;
  return application;
}

}  // namespace planner::geodns
