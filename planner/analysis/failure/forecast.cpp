// Question: what does a failure do to the services, and what must the operator do when it is over?
// Model: the stack is deployed on the planned Swarm, and the failure happens when all tasks run. Services are placed
// one after another in random order, because `docker stack deploy` iterates over a Go map. In a running Swarm the tasks
// are where they are.
//
// Idea: simulate the scheduler with up to a thousand seeds. Each run deploys the stack; loses all failed nodes at once;
// in a second copy loses them one by one, returns them one by one, and force-updates skewed services. It records the
// tasks per zone after each phase. If the first seed never chose between different nodes or branches, every seed gives
// the same result, and one is enough.
//
// Example: three zones of three workers, nine replicas, zone c dies. 3/3/3, then 5/4/0 or 4/5/0; c comes back empty,
// and a force-update gives 3/3/3 again.
//
// Cost: seeds × moved tasks × nodes, up to a fixed number of steps. Up to four threads share the seeds, which does not
// change the result.
// Source: swarmkit, as in planner/analysis/placement; for when Swarm notices dead nodes, its dispatcher:
// planner/base/docker/timing.hpp.
#include "planner/analysis/failure/forecast.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <functional>
#include <future>
#include <limits>
#include <numeric>
#include <set>
#include <thread>

#include "planner/analysis/failure/swarm_layout.hpp"
#include "planner/analysis/failure/zone_tally.hpp"
#include "planner/analysis/placement/orchestrator.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/input/stackfile/kept_data.hpp"
#include "planner/input/stackfile/update_policy.hpp"

namespace planner::failure {
namespace {

constexpr int kSeeds = 1000;
constexpr int kFewestSeeds = 10;
constexpr std::size_t kManyServices = 50;           // a stack with more gets a quarter of the runs
constexpr std::int64_t kStepsOfService = 60;        // to count the tasks of a service at each moment
constexpr std::int64_t kSteps = 14'000'000;         // nodes and tasks visited; about a quarter of a second
constexpr std::int64_t kStepsAtMost = 40 * kSteps;  // even if that leaves only two runs

// The heartbeats of a zone expire within five to six seconds, and the scheduler runs at most one second after the first
// change. If more than kOneByOne nodes fail, it therefore sees them in kGroups groups instead of one by one.
constexpr std::size_t kOneByOne = 100;
constexpr std::size_t kGroups = 6;

/// How many runs, where nobody says how many: as many as the steps allow.
struct Effort {
  std::int64_t steps = kSteps;
  int fewest = kFewestSeeds;
  int most = kSeeds;
  bool hangs = true;                 // look for them
  std::int64_t mending = 5'000'000;  // steps of one run for force-updates
};

constexpr Effort kBrief{500'000, 1, 20, false, 2'000'000};

using NodeList = std::vector<placement::NodeIndex>;

struct Event {
  placement::NodeIndex node{};
  bool drained = false;
};

class SeedRuns {
 public:
  SeedRuns(const SwarmLayout& swarm, const stackfile::Stack& stack, bool rescheduled, const Effort& effort)
      : swarm_(swarm),
        tally_(swarm, stack),
        rescheduled_(rescheduled),
        effort_(effort),
        replicated_(std::ranges::count(swarm.layout.services, false, &placement::Service::global)) {
    for (const placement::NodeIndex node : swarm.down) events_.push_back({node, false});
    for (const placement::NodeIndex node : swarm.drained) events_.push_back({node, true});
  }

  /// Simulates one seed. Returns true if the result depended on a random choice.
  bool run_seed(std::uint64_t seed);

  /// Simulates the seeds from `first` on, and before `end`.
  void run_seeds(int first, int end) {
    for (int seed = first; seed < end; ++seed) run_seed(static_cast<std::uint64_t>(seed));
  }

  void add(const SeedRuns& later) {
    tally_.add(later.tally_);
    hung += later.hung;
  }

  const ZoneTally& tally() const { return tally_; }

  std::int64_t steps = 0;
  int hung = 0;

 private:
  void deploy(placement::State& state);
  void lose_one_by_one(placement::State& state);
  void come_back(placement::State& state);
  void mend(placement::State& state);
  bool hangs_later(const placement::State& now) const;
  void record_unchanged(const placement::State& state);

  const SwarmLayout& swarm_;
  ZoneTally tally_;
  bool rescheduled_;
  Effort effort_;
  std::ptrdiff_t replicated_;  // services
  std::vector<Event> events_;
  placement::State one_by_one_, together_;  // Each seed takes over their memory.
};

template <class Act>
void in_turn(std::vector<Event> events, placement::Random& random, const Act& act) {
  random.shuffle(events);
  const std::size_t size = events.size() > kOneByOne ? (events.size() + kGroups - 1) / kGroups : 1;
  for (std::size_t i = 0; i < events.size(); i += size) {
    NodeList nodes, drained;
    for (std::size_t j = i; j < std::min(i + size, events.size()); ++j)
      (events[j].drained ? drained : nodes).push_back(events[j].node);
    act(nodes, drained);
  }
}

void SeedRuns::deploy(placement::State& state) {
  if (!swarm_.running.empty()) {
    for (const placement::ServiceIndex service : state.services.indices()) {
      resume_service(state, service, swarm_.running[service]);
      if (swarm_.layout.services[service].global) continue;
      for (auto slot = state.services[service].slots.begin(); const int used : swarm_.restarts[service])
        (slot++)->restarts = used;
    }
    return;
  }
  std::vector<placement::ServiceIndex> services(state.services.size());
  std::iota(services.begin(), services.end(), placement::ServiceIndex());
  state.random.shuffle(services);
  create_services(state, services);
  if (replicated_ > 1) state.chose = true;
}

void SeedRuns::lose_one_by_one(placement::State& state) {
  if (replicated_ > 0 && events_.size() > 1) state.chose = true;
  in_turn(events_, state.random,
          [&](const NodeList& down, const NodeList& drained) { lose_nodes(state, down, drained); });
}

void SeedRuns::come_back(placement::State& state) {
  in_turn(events_, state.random, [&](const NodeList& down, const NodeList& drained) {
    if (!down.empty()) nodes_return(state, down);
    if (!drained.empty()) set_availability(state, drained, placement::Availability::active);
  });
}

/// An update evens out a service that spreads its tasks, nearly always: those beyond the limit are not tried.
void SeedRuns::mend(placement::State& state) {
  const std::int64_t before = state.steps;
  for (const placement::ServiceIndex service : tally_.skewed(state))
    if (state.steps - before < effort_.mending)
      force_update(state, service, placement::Order::stop_first);
    else
      tally_.assume_evened(service);
}

/// An affected engine can hang when it adds tasks to a spread tree that a loss left uneven: the next time a service is
/// scaled up.
bool SeedRuns::hangs_later(const placement::State& now) const {
  if (swarm_.layout.guards_convergence || !effort_.hangs) return false;
  for (const int more : {1, 2})
    for (const placement::ServiceIndex service : now.services.indices()) {
      placement::State later = now;
      scale_service(later, service, now.services[service].replicas + more);
      if (later.hung) return true;
    }
  return false;
}

/// Without a quorum Swarm moves no task; tasks on dead nodes do not run.
void SeedRuns::record_unchanged(const placement::State& state) {
  const NodeList nothing;
  tally_.note(Phase::after, state, swarm_.dead);
  tally_.note(Phase::after_staggered, state, swarm_.dead);
  tally_.note(Phase::returned, state, nothing);
  tally_.note(Phase::mended, state, nothing);
}

bool SeedRuns::run_seed(std::uint64_t seed) {
  placement::State& state = one_by_one_ = placement::start(swarm_.layout, seed, std::move(one_by_one_));
  steps += static_cast<std::int64_t>(state.services.size()) * (kStepsOfService + 6 * std::ssize(state.nodes));
  deploy(state);
  tally_.note(Phase::before, state, {});
  tally_.note_lost(state, rescheduled_);
  if (!rescheduled_) {
    record_unchanged(state);
    steps += state.steps;
    return state.chose;
  }
  placement::State& together = together_ = state;
  lose_nodes(together, swarm_.down, swarm_.drained);
  tally_.note(Phase::after, together, {});
  lose_one_by_one(state);
  tally_.note(Phase::after_staggered, state, {});
  come_back(state);
  tally_.note(Phase::returned, state, {});
  const bool hangs = hangs_later(state);
  mend(state);
  tally_.note(Phase::mended, state, {});
  hung += hangs || state.hung || together.hung ? 1 : 0;
  steps += state.steps + together.steps;
  return state.chose || together.chose;
}

int seeds_for(std::optional<int> asked, std::int64_t steps_of_one, const Effort& effort) {
  if (asked) return *asked;
  const std::int64_t steps = std::max<std::int64_t>(1, steps_of_one);
  const std::int64_t wanted = std::clamp<std::int64_t>(effort.steps / steps, effort.fewest, effort.most);
  return static_cast<int>(std::min(wanted, std::max<std::int64_t>(2, kStepsAtMost / steps)));
}

/// Adds the seeds from 2 to `count` to the first. Each thread needs a Swarm of its own, so only small ones get several.
void run_further_seeds(int count, const std::function<SeedRuns()>& new_runs, SeedRuns& runs) {
  constexpr int kSeedsOfThread = 50, kMostThreads = 4;
  const bool is_small = runs.steps * kSeedsOfThread <= kSteps && count <= ZoneTally::kMostSeedsToAdd;
  const int wanted = is_small ? std::clamp(count / kSeedsOfThread, 1, kMostThreads) : 1;
  const int threads = std::clamp(static_cast<int>(std::thread::hardware_concurrency()), 1, wanted);
  const auto first_of = [&](int thread) { return 2 + (count - 1) * thread / threads; };
  std::vector<std::future<SeedRuns>> others;
  for (int thread = 1; thread < threads; ++thread)
    others.push_back(std::async(std::launch::async | std::launch::deferred, [&, thread] {
      SeedRuns own = new_runs();
      own.run_seeds(first_of(thread), first_of(thread + 1));
      return own;
    }));
  runs.run_seeds(first_of(0), first_of(1));
  for (std::future<SeedRuns>& other : others) runs.add(other.get());
}

std::optional<Forecast> forecast(const model::Cluster& cluster, const stackfile::Stack& stack, const Failure& failure,
                                 const Simulation& simulation, std::optional<int> seeds, const Effort& effort) {
  if (cluster.control == model::Control::decentralized || cluster.services.empty() || !simulation.quorum)
    return std::nullopt;
  const SwarmLayout swarm = swarm_layout(cluster, stack, failure, simulation);
  const auto new_runs = [&] { return SeedRuns(swarm, stack, simulation.quorum->kept, effort); };
  SeedRuns runs = new_runs();
  const bool chance = runs.run_seed(1);
  const int count = chance ? seeds_for(seeds, runs.steps * (stack.services.size() > kManyServices ? 4 : 1), effort) : 1;
  run_further_seeds(count, new_runs, runs);
  Forecast forecast = runs.tally().forecast(count);
  forecast.rescheduled = simulation.quorum->kept;
  forecast.hangs = 1.0 * runs.hung / count;
  return forecast;
}

}  // namespace

const model::DataQuorum* quorum_of(const model::Cluster& cluster, const model::Service& service) {
  const auto found = std::ranges::find_if(cluster.quorums, [&](const model::DataQuorum& quorum) {
    if (std::ranges::count(quorum.services, service.declared_name()) == 0) return false;
    // One that keeps data on its nodes gets a warning for that.
    const auto keeps_data = [&] {
      return stackfile::DataPlaces(cluster.objects.volumes, cluster.shared).of(service).may_stay_behind();
    };
    return quorum.suspected ? !keeps_data() : quorum.counts_members();
  });
  return found == cluster.quorums.end() ? nullptr : &*found;
}

ForceUpdate force_update_of(const stackfile::Stack& stack, std::size_t service) {
  const model::Service& deployed = stack.services[service];
  const stackfile::KeptData data = stackfile::DataPlaces(stack).of(deployed);
  const model::UpdatePolicy policy = stackfile::update_policy(deployed);
  const std::int64_t at_once = policy.parallelism.value_or(0);
  return {stackfile::deployed_name(stack.name, deployed.name), policy.order == "start-first",
          !data.may_stay_behind() ? ""
          : data.what.empty()     ? data.uncertainty + ": a task that moves may leave its data behind"
                              : data.what + ": a task that moves leaves the data behind, unless all nodes share it",
          deployed.count() > 1 && (at_once == 0 || at_once >= deployed.count())};
}

std::vector<std::string> words_of(const ForceUpdate& update) {
  std::vector<std::string> words{"docker", "service", "update", "--force"};
  if (update.changes_order) words.insert(words.end(), {"--update-order", "stop-first"});
  if (update.changes_parallelism) words.insert(words.end(), {"--update-parallelism", "1"});
  words.push_back(update.service);
  return words;
}

std::string command_of(const ForceUpdate& update) { return text::shell_command(words_of(update)); }

std::vector<const ServiceForecast*> services_gone(const model::Cluster& cluster, const Forecast& forecast) {
  std::vector<const ServiceForecast*> gone;
  for (const ServiceForecast& service : forecast.services) {
    if (service.replicas == 0 || std::min(service.after.running.min, service.after_staggered.running.min) > 0) continue;
    const auto spec = std::ranges::find(cluster.services, service.name, &model::Service::declared_name);
    if (spec == cluster.services.end() || !model::is_run_once(*spec)) gone.push_back(&service);
  }
  return gone;
}

std::optional<Forecast> forecast_services(const model::Cluster& cluster, const stackfile::Stack& stack,
                                          const Failure& failure, const Simulation& simulation,
                                          std::optional<int> seeds) {
  return forecast(cluster, stack, failure, simulation, seeds, {});
}

std::optional<Forecast> forecast_briefly(const model::Cluster& cluster, const stackfile::Stack& stack,
                                         const Failure& failure, const Simulation& simulation) {
  return forecast(cluster, stack, failure, simulation, std::nullopt, kBrief);
}

}  // namespace planner::failure
