#pragma once
// Collects the results of all seeds by service and zone.
#include <array>
#include <map>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "planner/analysis/failure/forecast.hpp"
#include "planner/analysis/failure/swarm_layout.hpp"
#include "planner/analysis/placement/state.hpp"

namespace planner::failure {

enum class Phase { before, after, after_staggered, returned, mended };

class ZoneTally {
 public:
  ZoneTally(const SwarmLayout& swarm, const stackfile::Stack& stack);

  /// Records one seed at one moment. Tasks on `dead` nodes do not run, even if Swarm lists them as running.
  void note(Phase phase, const placement::State& state, std::span<const placement::NodeIndex> dead);

  /// Records the tasks that the failure stops at once. Without a quorum drained nodes keep theirs.
  void note_lost(const placement::State& state, bool rescheduled);

  /// Returns the deployed services whose spread is uneven by more than one task. The service with the largest share of
  /// its tasks in one zone comes first.
  std::vector<placement::ServiceIndex> skewed(const placement::State& state);

  /// One of these: its update is not tried, and evens it out if it spreads its tasks.
  void assume_evened(placement::ServiceIndex service);

  /// Adds the seeds of a tally of the same Swarm. The result is the same as if this one had recorded them next.
  void add(const ZoneTally& later);
  static constexpr int kMostSeedsToAdd = 1000;

  Forecast forecast(int seeds) const;

 private:
  struct Sum {
    int min = 0, max = 0;
    double sum = 0;
    int count = 0;

    void add(int value);
    void add(const Sum& more);
    TaskRange range() const;
  };
  struct Sums {
    std::vector<Sum> zones;
    Sum running;
    int uneven = 0;
  };
  struct ServiceTally {
    std::string name;
    std::vector<placement::ServiceIndex> parts;
    int replicas = 0;
    bool global = false;
    std::array<Sums, 5> phases;
    Sum lost, cut_off;
    int pending = 0;
    Sum empty;
    std::set<std::string> why;
  };
  struct Mending {
    int seeds = 0;                 // seeds in which it was skewed
    double share = 0;              // share of its tasks in the fullest zone, summed
    std::vector<double> shares;    // the first terms of that sum, whose rounding depends on their order
    double before = 0, after = 0;  // difference between zones, summed over the seeds
    bool skewed = false;           // in the last seed
    bool assumed = false;          // then its update was not tried, and counts as one that evens it out
    int evened = 0;                // seeds in which it was skewed and a force-update evened it out
  };

  using Nodes = IndexedVector<placement::NodeIndex, bool>;

  void add_to_zones(const placement::State& state, placement::ServiceIndex service, const Nodes& dead,
                    std::vector<int>& zones) const;
  const std::vector<int>& in_zones(const placement::State& state, placement::ServiceIndex service, const Nodes& dead);
  /// At one moment, by view: the zones with a node on which its services may run.
  using UsableZones = std::map<const placement::View*, std::vector<int>>;

  const std::vector<int>& usable_zones(const placement::State& state, placement::ServiceIndex service,
                                       UsableZones& known) const;
  int difference(const placement::State& state, std::span<const placement::ServiceIndex> parts,
                 const std::vector<int>& zones, UsableZones& known) const;
  /// At one moment, by view: the branches of its spread with a node on which its services may run.
  using UsableBranches = std::map<const placement::View*, IndexedVector<placement::BranchIndex, bool>>;

  int skew(const placement::State& state, placement::ServiceIndex service, const std::vector<int>& zones,
           UsableZones& known, UsableBranches& branches);
  void note_pending(ServiceTally& tally, const placement::State& state);
  bool left_to_chance(const ServiceTally& tally) const;
  static bool helps(const Mending& mending, const placement::Service& service);
  ServiceForecast service_forecast(const ServiceTally& tally, int seeds) const;

  const SwarmLayout& swarm_;
  const stackfile::Stack& stack_;
  std::vector<ServiceTally> services_;
  IndexedVector<placement::ServiceIndex, Mending> mending_;
  // `in_zones` and `skew` reuse these lists for each service.
  std::vector<int> in_zones_;
  IndexedVector<placement::BranchIndex, int> in_branches_;
  IndexedVector<placement::BranchIndex, Sum> children_;
};

}  // namespace planner::failure
