#include "planner/analysis/distribution/machines.hpp"

#include <algorithm>
#include <tuple>

namespace planner::distribution {
namespace {

struct Chooser {
  const model::Cluster& cluster;
  const MachineHints& hints;
  RoleChanges changes = {};

  const model::Pool& pool_of(model::NodeIndex node) const {
    return cluster.topology.pools[cluster.topology.nodes[node].pool];
  }
  bool named(model::NodeIndex node) const {
    return cluster.live || hints.named.contains(cluster.topology.nodes[node].id);
  }

  std::vector<std::string> own_domains(const Bucket& bucket, model::PlaceIndex place) const {
    std::vector<std::string> ids;
    for (const int number : bucket.domains) {
      const model::FailureDomain& domain = cluster.topology.domains[model::DomainIndex(number)];
      if (!domain.place && !model::lies_in(cluster.topology, place, domain.whole_places)) ids.push_back(domain.id);
    }
    return ids;
  }

  /// A promotion changes what a node may run. So in a spec, where a machine can be added, only a worker is promoted
  /// that holds no data.
  void add(const Bucket& bucket, const BucketPlace& place, int count) {
    std::vector<model::NodeIndex> free;
    for (const model::NodeIndex node : place.nodes) {
      const model::Pool& pool = pool_of(node);
      if (pool.role == model::Role::manager || pool.down || !named(node)) continue;
      if (cluster.live || (pool.role == model::Role::worker && !hints.busy.contains(node))) free.push_back(node);
    }
    std::ranges::stable_sort(free, {}, [&](model::NodeIndex node) {
      const model::Pool& pool = pool_of(node);
      return std::tuple(pool.os != "linux", pool.role != model::Role::worker, hints.busy.contains(node),
                        pool.generic.size(), pool.labels.size());
    });
    const int promoted = std::min(count, static_cast<int>(free.size()));
    changes.promote.insert(changes.promote.end(), free.begin(), free.begin() + promoted);
    if (promoted < count) changes.add.push_back({place.place, count - promoted, own_domains(bucket, place.place)});
  }

  /// Managers that are down always go. Of the others the last ones go first; those with labels, the leader and those
  /// with data go last.
  void remove(const BucketPlace& place, int count) {
    std::vector<model::NodeIndex> managers;
    for (auto node = place.nodes.rbegin(); node != place.nodes.rend(); ++node) {
      if (pool_of(*node).role != model::Role::manager) continue;
      (pool_of(*node).down ? changes.demote : managers).push_back(*node);
    }
    std::ranges::stable_sort(managers, {}, [&](model::NodeIndex node) {
      return std::tuple(hints.busy.contains(node), cluster.topology.nodes[node].id == hints.leader,
                        named(node) ? 0 : pool_of(node).labels.size());
    });
    managers.resize(at(std::max(0, count)));
    for (const model::NodeIndex node : managers) (named(node) ? changes.demote : changes.remove).push_back(node);
  }
};

}  // namespace

RoleChanges role_changes(const model::Cluster& cluster, const BucketedLayout& bucketed, const Counts& counts,
                         const MachineHints& hints) {
  Chooser chooser{cluster, hints};
  for (std::size_t i = 0; i < bucketed.places.size(); ++i) {
    const Bucket& bucket = bucketed.problem.buckets[i];
    chooser.remove(bucketed.places[i], bucket.now - counts[i]);
    if (counts[i] > bucket.now) chooser.add(bucket, bucketed.places[i], counts[i] - bucket.now);
  }
  std::ranges::sort(chooser.changes.promote);
  std::ranges::sort(chooser.changes.demote);
  std::ranges::sort(chooser.changes.remove);
  return std::move(chooser.changes);
}

}  // namespace planner::distribution
