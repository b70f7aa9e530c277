#include "planner/analysis/failure/zone_tally.hpp"

#include <algorithm>
#include <cassert>
#include <map>
#include <numeric>

#include "planner/analysis/placement/orchestrator.hpp"
#include "planner/base/text/index.hpp"

namespace planner::failure {
namespace {

IndexedVector<placement::NodeIndex, bool> marked(std::size_t size, std::span<const placement::NodeIndex> nodes) {
  IndexedVector<placement::NodeIndex, bool> marks(size, false);
  for (const placement::NodeIndex node : nodes) marks[node] = true;
  return marks;
}

/// Calls `visit` for the branch of the node and those around it, except the root.
template <class Visit>
void up_from(const placement::View& view, placement::NodeIndex node, const Visit& visit) {
  for (placement::BranchIndex branch = view.leaf[node]; branch != placement::BranchIndex();
       branch = view.branches[branch].parent)
    visit(branch);
}

double share_of_fullest(const std::vector<int>& zones) {
  const int sum = std::accumulate(zones.begin(), zones.end(), 0);
  return sum == 0 ? 0 : 1.0 * *std::ranges::max_element(zones) / sum;
}

}  // namespace

void ZoneTally::Sum::add(int value) {
  min = count == 0 ? value : std::min(min, value);
  max = std::max(max, value);
  sum += value;
  ++count;
}

void ZoneTally::Sum::add(const Sum& more) {
  if (more.count == 0) return;
  min = count == 0 ? more.min : std::min(min, more.min);
  max = std::max(max, more.max);
  sum += more.sum;
  count += more.count;
}

TaskRange ZoneTally::Sum::range() const { return {min, count == 0 ? 0 : sum / count, max}; }

ZoneTally::ZoneTally(const SwarmLayout& swarm, const stackfile::Stack& stack)
    : swarm_(swarm), stack_(stack), mending_(stack.services.size()) {
  std::map<std::string_view, std::size_t> numbers;
  for (std::size_t i = 0; i < stack.services.size(); ++i) {
    const model::Service& deployed = stack.services[i];
    const auto [number, is_new] = numbers.emplace(deployed.declared_name(), services_.size());
    if (is_new) services_.push_back({deployed.declared_name(), {}, 0, deployed.is_global(), {}, {}, {}, 0, {}, {}});
    services_[number->second].parts.emplace_back(i);
    services_[number->second].replicas += deployed.count();
  }
  for (ServiceTally& tally : services_)
    for (Sums& sums : tally.phases) sums.zones.resize(swarm.zones.size());
}

void ZoneTally::add_to_zones(const placement::State& state, placement::ServiceIndex service, const Nodes& dead,
                             std::vector<int>& zones) const {
  state.services[service].on_node.for_each([&](placement::NodeIndex node, int tasks) {
    if (!dead[node]) zones[at(swarm_.layout.nodes[node].zone)] += tasks;
  });
}

const std::vector<int>& ZoneTally::in_zones(const placement::State& state, placement::ServiceIndex service,
                                            const Nodes& dead) {
  in_zones_.assign(swarm_.zones.size(), 0);
  add_to_zones(state, service, dead, in_zones_);
  return in_zones_;
}

const std::vector<int>& ZoneTally::usable_zones(const placement::State& state, placement::ServiceIndex service,
                                                UsableZones& known) const {
  const placement::View& view = swarm_.layout.view_of(service);
  const auto [found, fresh] = known.try_emplace(&view);
  if (!fresh) return found->second;
  std::vector<bool> seen(swarm_.zones.size(), false);
  for (const placement::NodeIndex node : view.candidates()) {
    if (!takes_tasks(state, view, node)) continue;
    const int zone = swarm_.layout.nodes[node].zone;
    if (seen[at(zone)]) continue;
    seen[at(zone)] = true;
    found->second.push_back(zone);
  }
  return found->second;
}

/// Returns the difference between the fullest and the emptiest zone that one of these services may use.
int ZoneTally::difference(const placement::State& state, std::span<const placement::ServiceIndex> parts,
                          const std::vector<int>& zones, UsableZones& known) const {
  int least = -1, most = 0;
  for (const placement::ServiceIndex part : parts)
    for (const int zone : usable_zones(state, part, known)) {
      least = least < 0 ? zones[at(zone)] : std::min(least, zones[at(zone)]);
      most = std::max(most, zones[at(zone)]);
    }
  return least < 0 ? 0 : most - least;
}

/// The largest difference between usable branches of the service's spread that have the same parent. Without a spread,
/// between its `zones`.
int ZoneTally::skew(const placement::State& state, placement::ServiceIndex service, const std::vector<int>& zones,
                    UsableZones& known, UsableBranches& branches) {
  using placement::BranchIndex;
  const placement::View& view = swarm_.layout.view_of(service);
  if (view.branches.size() == 1) return difference(state, {&service, 1}, zones, known);
  IndexedVector<BranchIndex, bool>& usable = branches[&view];
  if (usable.empty()) {
    usable.assign(view.branches.size(), false);
    for (const placement::NodeIndex node : view.candidates())
      if (takes_tasks(state, view, node)) up_from(view, node, [&](BranchIndex branch) { usable[branch] = true; });
  }
  in_branches_.assign(view.branches.size(), 0);
  state.services[service].on_node.for_each([&](placement::NodeIndex node, int count) {
    up_from(view, node, [&](BranchIndex branch) { in_branches_[branch] += count; });
  });
  children_.assign(view.branches.size(), {});
  int apart = 0;
  for (const BranchIndex branch : view.branches.indices()) {
    if (!usable[branch]) continue;
    Sum& siblings = children_[view.branches[branch].parent];
    siblings.add(in_branches_[branch]);
    apart = std::max(apart, siblings.max - siblings.min);
  }
  return apart;
}

void ZoneTally::note_pending(ServiceTally& tally, const placement::State& state) {
  int pending = 0, empty = 0;
  for (const placement::ServiceIndex part : tally.parts) {
    const int waiting = pending_tasks(state, part);
    pending += waiting;
    empty += empty_slots(state, part);
    if (waiting > 0) tally.why.insert(state.hung ? "the scheduler hangs" : state.services[part].why);
  }
  tally.pending = std::max(tally.pending, pending);
  tally.empty.add(tally.global ? 0 : empty);
}

void ZoneTally::note(Phase phase, const placement::State& state, std::span<const placement::NodeIndex> dead) {
  const Nodes is_dead = marked(state.nodes.size(), dead);
  UsableZones known;
  std::vector<int> zones;
  for (ServiceTally& tally : services_) {
    zones.assign(swarm_.zones.size(), 0);
    for (const placement::ServiceIndex part : tally.parts) add_to_zones(state, part, is_dead, zones);
    Sums& sums = tally.phases[static_cast<std::size_t>(phase)];
    for (auto sum = sums.zones.begin(); const int tasks : zones) (sum++)->add(tasks);
    sums.running.add(std::accumulate(zones.begin(), zones.end(), 0));
    if (!tally.global && difference(state, tally.parts, zones, known) > 1) ++sums.uneven;
    if (phase == Phase::after || phase == Phase::after_staggered) note_pending(tally, state);
  }
  if (phase != Phase::mended) return;
  UsableBranches branches;
  for (const placement::ServiceIndex service : mending_.indices()) {
    const int apart =
        mending_[service].assumed ? 0 : skew(state, service, in_zones(state, service, is_dead), known, branches);
    mending_[service].after += apart;
    if (mending_[service].skewed && apart < 2) ++mending_[service].evened;
  }
}

void ZoneTally::note_lost(const placement::State& state, bool rescheduled) {
  Nodes gone = marked(state.nodes.size(), rescheduled ? swarm_.down : swarm_.dead);
  if (rescheduled)
    for (const placement::NodeIndex node : swarm_.drained) gone[node] = true;
  Nodes apart = marked(state.nodes.size(), swarm_.down);
  for (const placement::NodeIndex node : swarm_.dead) apart[node] = false;
  for (ServiceTally& tally : services_) {
    int lost = 0, cut_off = 0;
    for (const placement::ServiceIndex part : tally.parts)
      state.services[part].on_node.for_each([&](placement::NodeIndex node, int tasks) {
        lost += gone[node] ? tasks : 0;
        cut_off += gone[node] && apart[node] ? tasks : 0;
      });
    tally.lost.add(lost);
    tally.cut_off.add(cut_off);
  }
}

std::vector<placement::ServiceIndex> ZoneTally::skewed(const placement::State& state) {
  const Nodes none(state.nodes.size(), false);
  std::vector<std::pair<double, placement::ServiceIndex>> found;
  UsableZones known;
  UsableBranches branches;
  for (const placement::ServiceIndex service : mending_.indices()) {
    if (swarm_.layout.services[service].global || (!swarm_.votes.empty() && swarm_.votes[service])) continue;
    const std::vector<int>& zones = in_zones(state, service, none);
    const int apart = skew(state, service, zones, known, branches);
    mending_[service].before += apart;
    mending_[service].skewed = apart > 1;
    mending_[service].assumed = false;
    if (apart < 2) continue;
    ++mending_[service].seeds;
    mending_[service].share += share_of_fullest(zones);
    if (mending_[service].seeds <= kMostSeedsToAdd) mending_[service].shares.push_back(share_of_fullest(zones));
    found.emplace_back(-share_of_fullest(zones), service);
  }
  std::ranges::sort(found);
  std::vector<placement::ServiceIndex> order;
  for (const auto& [share, service] : found) order.push_back(service);
  return order;
}

void ZoneTally::assume_evened(placement::ServiceIndex service) {
  mending_[service].assumed = !swarm_.layout.services[service].preferences.empty();
}

void ZoneTally::add(const ZoneTally& later) {
  for (auto more = later.services_.begin(); ServiceTally & tally : services_) {
    for (auto phase = more->phases.begin(); Sums & sums : tally.phases) {
      for (auto zone = phase->zones.begin(); Sum & sum : sums.zones) sum.add(*zone++);
      sums.running.add(phase->running);
      sums.uneven += (phase++)->uneven;
    }
    tally.lost.add(more->lost);
    tally.cut_off.add(more->cut_off);
    tally.pending = std::max(tally.pending, more->pending);
    tally.empty.add(more->empty);
    tally.why.insert(more->why.begin(), more->why.end());
    ++more;
  }
  for (auto more = later.mending_.begin(); Mending & mending : mending_) {
    mending.seeds += more->seeds;
    assert(more->seeds <= kMostSeedsToAdd);
    mending.share = std::accumulate(more->shares.begin(), more->shares.end(), mending.share);
    mending.before += more->before;
    mending.after += more->after;
    mending.evened += (more++)->evened;
  }
}

/// A global service runs on every node that accepts it. Only its reservations and ports can depend on the order.
bool ZoneTally::left_to_chance(const ServiceTally& tally) const {
  const placement::Service& service = swarm_.layout.services[tally.parts.front()];
  return !service.global || service.nano_cpus != 0 || service.memory != 0 || !service.generic.empty() ||
         !service.ports.empty();
}

ServiceForecast ZoneTally::service_forecast(const ServiceTally& tally, int seeds) const {
  const auto moment = [&](Phase phase) {
    const Sums& sums = tally.phases[static_cast<std::size_t>(phase)];
    Moment result{{}, sums.running.range(), 1.0 * sums.uneven / seeds};
    for (const Sum& zone : sums.zones) result.zones.push_back(zone.range());
    return result;
  };
  ServiceForecast service;
  service.name = tally.name;
  service.before = moment(Phase::before);
  service.after = moment(Phase::after);
  service.after_staggered = moment(Phase::after_staggered);
  service.returned = moment(Phase::returned);
  service.mended = moment(Phase::mended);
  service.replicas = tally.global ? service.before.running.max : tally.replicas;
  service.lost = tally.lost.range();
  service.cut_off = tally.cut_off.range();
  service.pending = tally.pending;
  service.empty = tally.empty.range();
  service.seeds = left_to_chance(tally) ? seeds : 1;
  service.why.assign(tally.why.begin(), tally.why.end());
  return service;
}

/// Without a spread preference Swarm does not prefer the emptiest zone, so an update evens the tasks out only by
/// chance.
bool ZoneTally::helps(const Mending& mending, const placement::Service& service) {
  if (mending.seeds == 0 || mending.after >= mending.before) return false;
  return !service.preferences.empty() || 2 * mending.evened >= mending.seeds;
}

Forecast ZoneTally::forecast(int seeds) const {
  Forecast result;
  result.zones = swarm_.zones;
  result.seeds = seeds;
  for (const ServiceTally& tally : services_) result.services.push_back(service_forecast(tally, seeds));
  std::vector<std::pair<double, placement::ServiceIndex>> order;
  for (const placement::ServiceIndex service : mending_.indices()) {
    const Mending& mending = mending_[service];
    if (helps(mending, swarm_.layout.services[service])) order.emplace_back(-mending.share / mending.seeds, service);
  }
  std::ranges::sort(order);
  for (std::size_t i = 0; i < services_.size(); ++i)
    result.services[i].updated = std::ranges::any_of(order, [&](const auto& each) {
      return std::ranges::find(services_[i].parts, each.second) != services_[i].parts.end();
    });
  for (const auto& [share, service] : order) result.mend.push_back(force_update_of(stack_, at(service.value())));
  return result;
}

}  // namespace planner::failure
