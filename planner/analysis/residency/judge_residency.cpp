// Question: can data be outside the places that the spec allows, now or after a failure?
// Model: a service with data may start on any node that its constraints allow, whatever the spread prefers: after a
// loss the scheduler takes whichever node is left. So all these nodes must be in allowed places. An edge holds nothing,
// but it sends what users write to its homes, to each of them once those before it are down. Buckets and databases are
// where the spec says. Logs are on the nodes that may run the service, or where its log driver sends them.
//
// Example: data = ["eu"], and db has a volume and no constraint. Its task runs in eu.fra, because the spread begins
// there; when eu.fra is lost, Swarm starts it in us.iad. That crosses.
//
// Cost: services times pools.
#include "planner/analysis/residency/judge_residency.hpp"

#include <algorithm>
#include <map>

#include "planner/analysis/capacity/stack_room.hpp"
#include "planner/base/model/reference_names.hpp"
#include "planner/input/stackfile/kept_data.hpp"
#include "planner/input/stackfile/logs_sent.hpp"

namespace planner::residency {
namespace {

enum class Lies { inside, outside, unknown };

model::ReferenceNames names_of(const model::Topology& topology) {
  std::vector<std::string_view> ids;
  for (const model::Place& place : topology.places) ids.push_back(place.id);
  return {std::move(ids), {}};
}

struct ResidencyJudge {
  const model::Cluster& cluster;
  const model::Topology& topology;
  model::ReferenceNames names;
  std::vector<Crossing> crossings = {};

  explicit ResidencyJudge(const model::Cluster& all)
      : cluster(all), topology(all.topology), names(names_of(all.topology)) {}

  bool inside(model::PlaceIndex place, const std::vector<model::PlaceIndex>& allowed) const {
    return model::lies_in(topology, place, allowed);
  }
  std::vector<std::string> ids_of(const std::vector<model::PlaceIndex>& places) const {
    return model::place_ids(topology, places);
  }
  /// Its own places, else `others`. `service`: or a store, "[storage]".
  const std::vector<model::PlaceIndex>& allowed_for(const std::string& service,
                                                    const std::vector<model::PlaceIndex>& others) const {
    const std::vector<model::ServiceResidency>& services = cluster.residency->services;
    const auto own = std::ranges::find(services, service, &model::ServiceResidency::service);
    return own == services.end() ? others : own->places;
  }
  bool is_named(const std::string& service) const {
    return std::ranges::count(cluster.residency->services, service, &model::ServiceResidency::service) > 0;
  }
  void find_unused_names(const stackfile::Stack& stack);
  void judge_services(const stackfile::Stack& stack);
  void judge_homes();
  void judge_regions(Crossing::Holder holder, const std::vector<std::string>& regions, text::SourceRange where);

 private:
  void judge_nodes(Crossing::Holder holder, const model::Service& service,
                   const std::vector<model::PlaceIndex>& runs_in, const std::vector<model::PlaceIndex>& allowed);
  void judge_data(model::Service service, const std::vector<model::PlaceIndex>& runs_in);
  void judge_logs(const model::Service& service, std::vector<model::PlaceIndex> runs_in);
  Lies lies(const std::string& region, const std::vector<model::PlaceIndex>& allowed) const;
  std::optional<std::string> region_of_host(const std::string& host) const;
};

/// The places of nodes that may run each service of the stack.
std::vector<std::vector<model::PlaceIndex>> places_of(const model::Cluster& cluster, const stackfile::Stack& stack) {
  const model::Topology& topology = cluster.topology;
  std::vector<std::vector<model::PlaceIndex>> places(stack.services.size());
  if (cluster.control == model::Control::decentralized) {  // every host runs every service
    for (const model::Pool& pool : topology.pools)
      if (pool.role == model::Role::service && !topology.places[pool.place].edge && (pool.count > 0 || pool.scaling))
        for (std::vector<model::PlaceIndex>& each : places) each.push_back(pool.place);
    return places;
  }
  const std::vector<capacity::StackRoom> rooms = capacity::rooms_of(topology, stack.services);
  for (std::size_t i = 0; i < rooms.size(); ++i)
    for (const capacity::RoomRun& run : rooms[i].runs) places[i].push_back(topology.pools[run.pool].place);
  return places;
}

void ResidencyJudge::judge_nodes(Crossing::Holder holder, const model::Service& service,
                                 const std::vector<model::PlaceIndex>& runs_in,
                                 const std::vector<model::PlaceIndex>& allowed) {
  Crossing crossing{holder, service.name, {}, ids_of(allowed), true, true, false, service.where};
  for (const model::PlaceIndex place : runs_in) {
    if (inside(place, allowed)) {
      crossing.nowhere = false;
      continue;
    }
    const std::string& region = topology.places[*model::ancestor(topology, place, model::Level::region)].id;
    if (std::ranges::find(crossing.outside, region) == crossing.outside.end()) crossing.outside.push_back(region);
  }
  crossing.everywhere = service.is_global() || service.per_zone;
  if (!crossing.outside.empty()) crossings.push_back(std::move(crossing));
}

std::optional<std::string> ResidencyJudge::region_of_host(const std::string& host) const {
  for (const model::NodeIndex index : topology.nodes.indices()) {
    const model::Node& node = topology.nodes[index];
    if (host.empty() || (host != node.id && host != node.address && host != node.public_address)) continue;
    return topology.places[*model::ancestor(topology, model::place_of(topology, index), model::Level::region)].id;
  }
  return std::nullopt;
}

void ResidencyJudge::judge_logs(const model::Service& service, std::vector<model::PlaceIndex> runs_in) {
  const model::Residency& residency = *cluster.residency;
  if (residency.only_named && residency.logs.empty() && !is_named(service.name)) return;
  const std::vector<model::PlaceIndex>& allowed =
      allowed_for(service.name, residency.logs.empty() ? residency.places : residency.logs);
  const stackfile::LogsSent sent = stackfile::logs_sent(service);
  if (!sent.away) {
    if (residency.logs.empty()) return;
    if (service.edge)
      for (const model::Pool& pool : topology.pools)
        if (pool.role == model::Role::service && topology.places[pool.place].edge) runs_in.push_back(pool.place);
    return judge_nodes(Crossing::Holder::logs, service, runs_in, allowed);
  }
  const std::string region = sent.region.empty() ? region_of_host(sent.host).value_or("") : sent.region;
  const Lies where_they_are = region.empty() ? Lies::unknown : lies(region, allowed);
  if (where_they_are == Lies::inside) return;
  Crossing crossing{
      Crossing::Holder::logs, service.name, {}, ids_of(allowed), where_they_are == Lies::outside, false, false,
      service.where,          true};
  if (const std::string& to = region.empty() ? sent.host : region; !to.empty()) crossing.outside.push_back(to);
  crossings.push_back(std::move(crossing));
}

/// A volume with places of its own is judged by them, all else by those of the service.
void ResidencyJudge::judge_data(model::Service service, const std::vector<model::PlaceIndex>& runs_in) {
  const std::size_t before = crossings.size();
  stackfile::add_appwrite_environment(cluster, service);  // [storage] takes the place of some volumes
  for (const model::ServiceResidency& volume : cluster.residency->volumes) {
    if (std::erase_if(service.volumes, [&](const model::Mount& mount) { return mount.source == volume.service; }) == 0)
      continue;
    judge_nodes(Crossing::Holder::service, service, runs_in, volume.places);
    if (crossings.size() > before) return;
    service.image = {};  // a database keeps its data in that volume
  }
  if (is_named(service.name) ||
      stackfile::DataPlaces(cluster.objects.volumes, {}).shown_by(service).reach != stackfile::DataReach::none)
    judge_nodes(Crossing::Holder::service, service, runs_in, allowed_for(service.name, cluster.residency->places));
}

void ResidencyJudge::find_unused_names(const stackfile::Stack& stack) {
  const auto add = [&](const std::string& kind, const model::ServiceResidency& own) {
    crossings.push_back(
        {Crossing::Holder::nothing, kind + own.service, {}, ids_of(own.places), false, false, false, own.where});
  };
  for (const model::ServiceResidency& own : cluster.residency->volumes)
    if (!std::ranges::binary_search(stack.volumes, own.service)) add("volume ", own);
  for (const model::ServiceResidency& own : cluster.residency->services)
    if (!own.service.starts_with('[') && std::ranges::count(cluster.services, own.service, &model::Service::name) == 0)
      add("service ", own);
}

void ResidencyJudge::judge_services(const stackfile::Stack& stack) {
  const std::vector<std::vector<model::PlaceIndex>> places = places_of(cluster, stack);
  for (const model::Service& service : cluster.services) {
    if (service.placeholder) continue;
    std::vector<model::PlaceIndex> runs_in;  // of all parts of a service that is split into zones
    for (std::size_t i = 0; i < places.size(); ++i)
      if (stack.services[i].declared_name() == service.name || stack.services[i].name == service.name)
        runs_in.insert(runs_in.end(), places[i].begin(), places[i].end());
    const std::size_t before = crossings.size();
    judge_data(service, runs_in);
    const bool meshed = cluster.control == model::Control::centralized && stackfile::is_on_mesh(service);
    if (crossings.size() == before && meshed && !cluster.residency->users.empty() && !is_named(service.name))
      judge_nodes(Crossing::Holder::requests, service, runs_in, cluster.residency->places);
    if (crossings.size() == before) judge_logs(service, std::move(runs_in));
  }
}

void ResidencyJudge::judge_homes() {
  std::map<model::PlaceIndex, Crossing> by_home;
  for (const model::Place& edge : topology.places)
    for (const model::PlaceIndex home : edge.home) {
      if (inside(home, cluster.residency->places)) continue;
      const auto found = by_home.try_emplace(home, Crossing{Crossing::Holder::home,
                                                            topology.places[home].id,
                                                            {},
                                                            ids_of(cluster.residency->places),
                                                            true,
                                                            false,
                                                            false,
                                                            edge.where});
      found.first->second.outside.push_back(edge.id);
    }
  for (auto& [home, crossing] : by_home) crossings.push_back(std::move(crossing));
}

/// A provider's region is a place of the spec by its name ("fra1" if there is one), or lies in one by its first word
/// ("eu-central-1" in eu).
Lies ResidencyJudge::lies(const std::string& region, const std::vector<model::PlaceIndex>& allowed) const {
  const std::string full = names.full_name(region);
  const std::string word = region.substr(0, region.find_first_of("-_"));
  for (const model::PlaceIndex place : topology.places.indices()) {
    const model::Place& here = topology.places[place];
    if (here.id != full && (here.parent || here.id != word)) continue;
    if (inside(place, allowed)) return Lies::inside;
    const bool around = std::ranges::any_of(allowed, [&](model::PlaceIndex each) { return inside(each, {place}); });
    return around ? Lies::unknown : Lies::outside;
  }
  return Lies::unknown;
}

void ResidencyJudge::judge_regions(Crossing::Holder holder, const std::vector<std::string>& regions,
                                   text::SourceRange where) {
  const std::string what = holder == Crossing::Holder::storage    ? "[storage]"
                           : holder == Crossing::Holder::database ? "[database]"
                                                                  : "[database].backups";
  if (cluster.residency->only_named && !is_named(what)) return;
  const std::vector<model::PlaceIndex>& allowed = allowed_for(what, cluster.residency->places);
  Crossing crossing{holder, what, {}, ids_of(allowed), true, false, false, where};
  Crossing unknown = crossing;
  unknown.known = false;
  for (const std::string& region : regions) {
    const Lies where_it_is = lies(region, allowed);
    if (where_it_is == Lies::outside) crossing.outside.push_back(region);
    if (where_it_is == Lies::unknown) unknown.outside.push_back(region);
  }
  if (!crossing.outside.empty())
    crossings.push_back(std::move(crossing));
  else if (regions.empty() || !unknown.outside.empty())
    crossings.push_back(std::move(unknown));
}

}  // namespace

std::vector<Crossing> judge_residency(const model::Cluster& cluster, const stackfile::Stack& stack) {
  if (!cluster.residency) return {};
  ResidencyJudge judge(cluster);
  judge.judge_services(stack);
  judge.find_unused_names(stack);
  judge.judge_homes();
  if (cluster.storage && cluster.storage->driver != "local")
    judge.judge_regions(Crossing::Holder::storage, cluster.storage->regions, cluster.storage->where);
  if (cluster.database)
    judge.judge_regions(Crossing::Holder::database, cluster.database->regions, cluster.database->where);
  if (cluster.database && !cluster.database->backups.empty())
    judge.judge_regions(Crossing::Holder::backups, cluster.database->backups, cluster.database->where);
  return std::move(judge.crossings);
}

}  // namespace planner::residency
