// Question: after a loss, does every client still get an answer from the place to which DNS sends it?
// Model: an edge that is up and reaches no home accepts connections and fails each request. DNS keeps it, unless the
// health check goes through it to a home. Without [dns], no such check is known. Clients also get no answer if all
// regions that DNS may give them are down: it knows only those with a location, and keeps to [residency].
//
// Example: bom is at home in sin alone. Without sin, the entry stops. With a check that has a path, it recovers.
//
// Cost: each loss takes a look at every zone, load balancer and edge, and a search for each way that it breaks.
#include "planner/analysis/geodns/dns_in_verdict.hpp"

#include <fmt/format.h>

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
#include "planner/analysis/geodns/provider_limits.hpp"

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
  std::vector<HostIndex> hosts() const;

 private:
  struct ListedEdge {
    const edges::Edge* edge;
    std::optional<edges::Way> way;  // The edge takes this way while nothing is lost.
  };

  edges::Outage outage_of(const HostLoss& loss) const;
  std::vector<model::PlaceIndex> without_home(const HostLoss& loss) const;

  model::Topology topology_;
  edges::Network network_;
  std::vector<BalancerHosts> entries_;  // The order is that of Network::entries.
  std::vector<ListedEdge> edges_;
  std::vector<BalancerHosts> needed_;  // These load balancers are in ClientPaths::needed.
  bool drops_edges_;
  std::optional<double> failover_s_;
};

ClientsAfterLoss::ClientsAfterLoss(const model::Cluster& cluster, const application::Application& application,
                                   const application::ClientPaths& paths)
    : topology_(cluster.topology),
      network_(edges::map_network(cluster)),
      drops_edges_(paths.drops_edges),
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
  for (const Balancer& each : reached_by_clients(topology_, answering_balancers(cluster)))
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
    outcome.state = drops_edges_ ? State::recovers : State::stops;
    outcome.cause = drops_edges_ ? application::Cause::none : application::Cause::no_home;
    outcome.seconds = drops_edges_ ? failover_s_ : std::nullopt;
    outcome.edge = topology_.places[homeless.front()].id;
    outcome.edges = static_cast<int>(homeless.size());
  }
  const auto answers = [&](const BalancerHosts& each) {
    return !each.is_lost(topology_, loss) && std::ranges::count(homeless, each.region) == 0;
  };
  if (outcome.stops() || needed_.empty() || std::ranges::any_of(needed_, answers)) return outcome;
  return {State::stops, application::Cause::no_answer};
}

std::vector<HostIndex> ClientsAfterLoss::hosts() const {
  std::set<HostIndex> hosts;
  for (const BalancerHosts& each : entries_)
    if (!topology_.places[each.region].edge) hosts.insert(each.machines.begin(), each.machines.end());
  for (const BalancerHosts& each : needed_) hosts.insert(each.machines.begin(), each.machines.end());
  for (std::size_t region = 0; region < network_.relays.size(); ++region)
    if (network_.relays[region] && !topology_.places[network_.regions[region]].edge)
      hosts.insert(application::host_of(*network_.relays[region]));
  return {hosts.begin(), hosts.end()};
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
  const std::vector<Balancer> reached = reached_by_clients(cluster.topology, balancers);
  if (std::ranges::count_if(reached, is_needed) == std::ranges::count_if(balancers, is_home)) needed.clear();
  return needed;
}

/// Returns true if [residency] keeps some clients in places in which no region answers.
bool leaves_clients_out(const model::Cluster& cluster, const Entrances& listed) {
  return cluster.residency && !cluster.residency->users.empty() && !listed.regions.empty() &&
         order_in(cluster, listed, cluster.residency->users.front()).choices.empty();
}

void mark_unreachable(const std::string& why, const std::string& fix, application::Part& entry) {
  entry = application::unchecked(application::new_part(entry.id, entry.kind), application::Coverage::idle, why);
  entry.basis.hazard = {
      .service = "", .harm = model::Harm::reach, .kind = text::Bearing::Kind::certain, .why = why, .fix = fix};
}

bool is_published_at_edges(const model::Cluster& cluster, int number) {
  return std::ranges::any_of(cluster.services, [&](const model::Service& service) {
    return service.edge &&
           std::ranges::any_of(service.ports, [&](const model::PortMapping& port) { return port.published == number; });
  });
}

/// Returns a port that the edges forward to their homes, preferably the one that is checked now.
std::optional<int> port_of_homes(const model::Cluster& cluster) {
  if (const int checked = port_check(cluster).port; !is_published_at_edges(cluster, checked)) return checked;
  for (const model::Service& service : cluster.services)
    for (const model::PortMapping& port : service.ports)
      if (port.published && !port.has_variable() && port.protocol == "tcp" &&
          !is_published_at_edges(cluster, *port.published))
        return *port.published;
  return std::nullopt;
}

}  // namespace

std::string fix_of_health_check(const model::Cluster& cluster) {
  if (!cluster.dns)
    return "add [dns] with check = { path = \"/health\" }, and a path that a service in the homes answers";
  const bool bunny = !cluster.dns->providers.empty() && names_provider(*cluster.dns, "bunny");
  const std::optional<int> port = bunny ? kBunnyPort : port_of_homes(cluster);
  if (!port || is_published_at_edges(cluster, *port))
    return fmt::format(
        "publish {} from a service that runs only in the homes, and give it to `check` under [dns], with a path",
        bunny ? "port 80 only" : "a port");
  return fmt::format(
      "set check = {{ path = \"{}\", port = {} }} under [dns], with a path that the service on that port answers",
      bunny ? "/" : "/health", *port);
}

application::Application find_application(const model::Cluster& cluster, const stackfile::Stack& stack) {
  application::Application application = failure::find_application(cluster, stack);
  if (!cluster.dns && std::ranges::none_of(cluster.topology.places, &model::Place::edge)) return application;
  // If no load balancer answers, the services with the ports already stop the entry.
  if (application::find_balancer_reach(cluster, stack).none_answers) return application;
  const std::vector<Balancer> balancers = answering_balancers(cluster);
  const Entrances listed =
      cluster.dns ? entrances_after(cluster, failure::read_failure(cluster.topology, {}).failure) : Entrances();
  application::Part& entry =
      *std::ranges::find(application.parts, application::PartKind::entry, &application::Part::kind);
  if (leaves_clients_out(cluster, listed)) {
    mark_unreachable("DNS keeps the users of [residency] in locations where no load balancer answers",
                     "add a load balancer in a location of [residency], and give its region a `location`", entry);
    return application;
  }
  const auto paths = std::make_shared<application::ClientPaths>();
  paths->edges = edges_with_clients(cluster, listed, balancers);
  paths->needed = needed_regions(cluster, listed, balancers);
  if (paths->edges.empty() && paths->needed.empty()) return application;
  paths->drops_edges = cluster.dns && check_reaches_home(cluster);
  paths->fix_for_edges = fix_of_health_check(cluster);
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
