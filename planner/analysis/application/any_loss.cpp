// Question: does a part survive the loss of any k domains of a level, or of several levels together?
// Idea: members on known hosts are voters like the managers, and quorum::worst_loss finds their worst loss. Where Swarm
// chooses the nodes, a loss takes at most the sum of what its domains take alone. The heaviest domains usually reach
// this bound, or the bound shows that the part survives. Otherwise the choices are tried, heaviest first. The choices
// are also tried if the outcome depends on more than the members: on links, the server of a volume, or nodes whose
// place is not known.
//
// Example: there are five members, at most one on each node, in zones of two, two and three nodes. Any two zones take
// at most 3 + 2, and the heaviest two do.
//
// Cost: the search visits the hosts of the part once, and then tries a bounded number of choices. Source: own.
#include <algorithm>
#include <array>
#include <functional>
#include <map>
#include <numeric>
#include <tuple>
#include <unordered_map>
#include <unordered_set>
#include <utility>

#include "planner/analysis/application/client_paths.hpp"
#include "planner/analysis/application/loss_choices.hpp"
#include "planner/analysis/application/member_hosts.hpp"
#include "planner/analysis/application/part_outcome.hpp"
#include "planner/analysis/quorum/worst_loss.hpp"

namespace planner::application {
namespace {

constexpr int kQuorumChoices = 50'000;
constexpr int kServiceChoices = 2'000;  // There may be thousands of services.

int sum_of_largest(std::vector<int> numbers, int count) {
  std::partial_sort(numbers.begin(), numbers.begin() + count, numbers.end(), std::greater<>());
  return std::accumulate(numbers.begin(), numbers.begin() + count, 0);
}

/// Returns the first domains of a choice as sets of voters, one for each of `ids`. The result points into `ids`.
quorum::LevelDomains as_voters(const Application& application, const Choice& choice, std::span<const HostIndex> voters,
                               std::span<const std::string> ids) {
  quorum::LevelDomains level{"", static_cast<int>(choice.among.size()), {}, true};
  std::vector<bool> taken(voters.size(), false);
  for (std::size_t i = 0; i < ids.size(); ++i) {
    quorum::Domain domain{ids[i], {}};
    for (const HostRun& run : choice.among[i].domain ? application.in_domain[*choice.among[i].domain]
                                                     : HostRuns{{choice.among[i].host, choice.among[i].host + 1}})
      for (auto voter = std::lower_bound(voters.begin(), voters.end(), run.first);
           voter != voters.end() && *voter < run.end; ++voter) {
        domain.managers.push_back(static_cast<int>(voter - voters.begin()));
        level.disjoint = level.disjoint && !taken[at(domain.managers.back())];
        taken[at(domain.managers.back())] = true;
      }
    if (!domain.managers.empty()) level.domains.push_back(std::move(domain));
  }
  return level;
}

/// Leaves out the edges, whose own loss harms nobody if their clients can use any other region.
void drop_edges(const model::Topology& topology, Choice& choice) {
  std::erase_if(choice.among, [&](const Losable& one) {
    const std::optional<model::PlaceIndex> place = one.domain ? topology.domains[*one.domain].place : std::nullopt;
    return place && topology.places[*place].edge;
  });
  choice.count = std::min(choice.count, static_cast<int>(choice.among.size()));
}

class AnyLossEvaluator {
 public:
  AnyLossEvaluator(const Application& application, const model::Topology& topology, const Part& part,
                   const AnyLoss& any, const HostLoss& before)
      : application_(application),
        topology_(topology),
        part_(part),
        any_(any),
        before_(before),
        choices_(list_choices(application, topology, part, any, before)) {}

  AnyOutcome evaluate();

 private:
  void try_out(const std::vector<Losable>& chosen);
  void try_ends();
  void try_leader();
  bool try_all();
  bool search_voters();
  bool always_restarts() const;
  std::int64_t most_lost(SetIndex hosts) const;
  bool always_has_capacity(const Group& group, int tasks) const;
  bool only_members_count(Partitioning partitioning) const;
  bool at_floor() const { return result_.least_left <= floor_; }

  const Application& application_;
  const model::Topology& topology_;
  const Part& part_;
  const AnyLoss& any_;
  const HostLoss& before_;
  std::vector<Choice> choices_;
  AnyOutcome result_;
  int floor_ = 0;  // No choice leaves fewer members.
  bool tried_ = false, some_survive_ = false;
};

void AnyLossEvaluator::try_out(const std::vector<Losable>& chosen) {
  const Outcome outcome = outcome_of(application_, part_, loss_of(application_, chosen, before_));
  const auto severity = [](const Outcome& one) {
    return std::tuple(one.state, -one.left, -one.left_at_best, one.seconds);
  };
  some_survive_ = some_survive_ || !outcome.stops();
  result_.most_left = std::max(result_.most_left, outcome.left);
  result_.least_left = tried_ ? std::min(result_.least_left, outcome.left) : outcome.left;
  if (std::exchange(tried_, true) && !(severity(result_.worst) < severity(outcome))) return;
  result_.worst = outcome;
  result_.witness = chosen;
  if (!application_.links && (outcome.cause == Cause::too_few || outcome.cause == Cause::data))
    std::erase_if(result_.witness, [](const Losable& one) { return one.weight == 0; });
}

/// Tries the heaviest and the lightest domains, and sets the floor.
void AnyLossEvaluator::try_ends() {
  std::vector<Losable> heaviest, lightest;
  for (const Choice& choice : choices_) {
    heaviest.insert(heaviest.end(), choice.among.begin(), choice.among.begin() + choice.count);
    lightest.insert(lightest.end(), choice.among.end() - choice.count, choice.among.end());
  }
  floor_ = outcome_of(application_, part_, before_).left;
  for (const Losable& one : heaviest) floor_ = std::max(0, floor_ - one.weight);
  try_out(heaviest);
  try_out(lightest);
}

/// A restart takes longer if the one machine that is lost may be the leader.
void AnyLossEvaluator::try_leader() {
  const Part* swarm = find_part(application_, PartKind::swarm);
  if (swarm == nullptr || swarm->members.groups.empty() || choices_.size() != 1 || choices_.front().count != 1) return;
  const auto manager = std::ranges::find_if(choices_.front().among, [&](const Losable& one) {
    return !one.domain && std::ranges::binary_search(swarm->members.groups.front().fixed, one.host);
  });
  if (manager != choices_.front().among.end()) try_out({*manager});
}

/// Returns false if the steps run out first.
bool AnyLossEvaluator::try_all() {
  std::int64_t singles = 0;  // Every single loss is tried.
  for (Choice& choice : choices_) {
    if (const auto& paths = part_.client_paths; paths && paths->needed.empty() && paths->name_servers.empty())
      drop_edges(topology_, choice);
    if (choice.machines) drop_alike(application_, part_, before_, choices_.size() > 1, choice);
    singles += std::ssize(choice.among);
  }
  const std::int64_t steps = 2 * std::int64_t{part_.kind == PartKind::service ? kServiceChoices : kQuorumChoices};
  return for_each_combination(choices_, std::max(steps, singles), [&](const std::vector<Losable>& chosen) {
    try_out(chosen);
    return !(result_.worst.state == State::stops && at_floor() && some_survive_);
  });
}

/// Searches for the worst loss of a part whose members stay on known hosts. Returns true if it has found that loss.
bool AnyLossEvaluator::search_voters() {
  std::vector<HostIndex> voters = member_hosts(application_, part_);
  std::erase_if(voters, [&](HostIndex host) { return contains(before_.without_tasks, host); });
  std::vector<std::vector<std::string>> ids(choices_.size());
  std::vector<quorum::LevelDomains> levels(choices_.size());
  std::vector<quorum::AnyOf> any;
  std::map<std::string, Losable> by_id;
  for (std::size_t i = 0; i < choices_.size(); ++i) {
    for (std::size_t position = 0; position < choices_[i].among.size() && choices_[i].among[position].weight > 0;
         ++position)
      by_id.emplace(ids[i].emplace_back(id_of(application_, topology_, choices_[i].among[position]) + " " +
                                        std::to_string(by_id.size())),
                    choices_[i].among[position]);
    levels[i] = as_voters(application_, choices_[i], voters, ids[i]);
    any.push_back({&levels[i], choices_[i].count});
  }
  const quorum::WorstLoss worst = quorum::worst_loss(any, 0, std::vector<std::string_view>(voters.size()));
  std::vector<Losable> chosen;
  for (const std::string& id : worst.ids) chosen.push_back(by_id.at(id));
  const int most_left = result_.most_left;
  const bool some_survive = some_survive_;
  try_out(chosen);  // `chosen` lacks the domains that add nothing, so it may not be a whole choice.
  std::tie(result_.most_left, some_survive_) = std::pair(most_left, some_survive);
  const int before = outcome_of(application_, part_, before_).left;
  floor_ = std::max(floor_, before - worst.at_most);
  if (levels.size() == 1) {
    const int count = static_cast<int>(voters.size());
    result_.most_left =
        std::max(most_left, before - quorum::mildest_loss(levels.front(), any.front().count, count).lost);
    some_survive_ = result_.most_left >= part_.members.needs;
  }
  return at_floor();
}

/// Returns an upper bound of the number of hosts that a choice takes from the set.
std::int64_t AnyLossEvaluator::most_lost(SetIndex hosts) const {
  const std::vector<HostIndex>& all = application_.sets[hosts];
  std::int64_t most = count_in(all, before_.without_tasks);
  for (const Choice& choice : choices_) {
    std::vector<int> counts;
    for (const Losable& one : choice.among)
      counts.push_back(one.domain ? count_in(all, application_.in_domain[*one.domain]) : 1);
    most += sum_of_largest(std::move(counts), choice.count);
  }
  return most;
}

bool AnyLossEvaluator::always_has_capacity(const Group& group, int tasks) const {
  const auto left = [&](SetIndex hosts) { return std::ssize(application_.sets[hosts]) - most_lost(hosts); };
  return !group.free_capacity || std::max(left(group.free_capacity->open) - group.free_capacity->full,
                                          left(group.free_capacity->safe)) >= tasks;
}

/// Returns true if, after every choice, enough members are certain to restart.
bool AnyLossEvaluator::always_restarts() const {
  int safe = 0;
  for (const Group& group : part_.members.groups) {
    if (safe >= part_.members.needs || !group.restarts_on || !always_has_capacity(group, 1)) continue;
    const std::int64_t lost = most_lost(*group.restarts_on);
    if (lost < std::ssize(application_.sets[*group.restarts_on]) &&
        (group.attempts == 0 || (lost <= group.attempts && group.waits.lease_s == 0)))
      safe += group.count;
  }
  const Part* swarm = find_part(application_, PartKind::swarm);
  if (safe < part_.members.needs || swarm == nullptr) return false;
  return application_.assumes_quorum ||
         outcome_of_any(application_, topology_, *swarm, any_, before_).stops == Frequency::never;
}

/// Returns true if the weights of the choices bound their effect.
bool AnyLossEvaluator::only_members_count(Partitioning partitioning) const {
  const bool places = !before_.places.empty() || !std::ranges::all_of(choices_, &Choice::machines);
  return partitioning != Partitioning::sometimes && !part_.uncertainties.unsure && !part_.client_paths &&
         !(places && !application_.maybe_in.empty()) &&
         std::ranges::all_of(part_.members.groups, [&](const Group& group) {
           return group.servers.empty() && (!group.free_capacity || !group.free_capacity->at_deploy ||
                                            always_has_capacity(group, std::min(group.count, part_.members.needs)));
         });
}

AnyOutcome AnyLossEvaluator::evaluate() {
  try_ends();
  const Partitioning partitioning = partitioning_of(application_, topology_, any_, before_);
  const bool bounded = only_members_count(partitioning);
  if (!bounded) floor_ = -1;
  const bool moves =
      std::ranges::any_of(part_.members.groups, [](const Group& group) { return group.restarts_on.has_value(); });
  const bool never =
      bounded && (floor_ >= part_.members.needs || (moves && !result_.worst.stops() && always_restarts()));
  const bool settled = floor_ >= part_.members.needs || result_.worst.state != State::works;
  if ((part_.kind == PartKind::service && never && settled) || partitioning == Partitioning::too_many_to_try)
    result_.exact = at_floor() && partitioning == Partitioning::never;
  else if (bounded && !moves && is_determined(application_, part_))
    result_.exact = search_voters();
  else if (!never || !at_floor())
    result_.exact = try_all();
  const bool proved =
      partitioning != Partitioning::too_many_to_try && ((never && settled) || floor_ >= part_.members.needs);
  if (result_.worst.state == State::recovers) try_leader();
  if (result_.worst.stops()) {
    result_.stops = some_survive_ ? Frequency::sometimes : Frequency::always;
  } else if (!result_.exact && !proved) {
    result_.stops = Frequency::sometimes;
    if (result_.worst.promised()) result_.worst = {State::unknown, Cause::limit, result_.worst.left, result_.most_left};
  }
  return result_;
}

/// Returns a binary key of all fields that decide what a loss does to the part.
std::string shape_of(const Part& part) {
  const auto number = [](const std::optional<SetIndex>& set) { return set ? set->value() : -1; };
  constexpr std::size_t kUsualBytes = 256;
  std::string shape;
  shape.reserve(kUsualBytes);
  const auto add = [&](auto... numbers) {
    const std::array<double, sizeof...(numbers)> values{static_cast<double>(numbers)...};
    shape.append(reinterpret_cast<const char*>(values.data()), sizeof values);
  };
  add(part.kind, part.service.restart_blocker, part.basis.coverage, part.service.data.reach, part.members.total,
      part.members.up, part.members.needs, part.members.unseen);
  add(part.members.needs_at_best, part.members.failover);
  for (const std::optional<Uncertainty>* uncertainty :
       {&part.uncertainties.if_lost, &part.uncertainties.if_restarted, &part.uncertainties.always})
    add(*uncertainty ? (*uncertainty)->cause : Cause::none);
  add(number(part.uncertainties.unsure));
  for (const Group& group : part.members.groups) {
    add(group.count, number(group.restarts_on), group.services.empty(), group.attempts, group.holds_volume);
    add(group.waits.delay_s, group.waits.stop_s, group.waits.check_s, group.waits.lease_s);
    add(group.fixed.size(), group.servers.size(), group.branches.size(), group.free_capacity.has_value());
    if (const std::optional<FreeCapacity>& free_capacity = group.free_capacity)
      add(free_capacity->open.value(), free_capacity->safe.value(), free_capacity->full, free_capacity->at_deploy);
    for (const std::vector<HostIndex>* hosts : {&group.fixed, &group.servers})
      for (const HostIndex host : *hosts) add(host.value());
    for (const Branch& branch : group.branches) add(branch.hosts.value(), branch.per_host, branch.least, branch.most);
  }
  return shape;
}

/// The entry stops with its load balancers, and with each part that it includes.
AnyOutcome outcome_of_entry(const Application& application, const model::Topology& topology, Part entry,
                            const AnyLoss& any, const HostLoss& before) {
  const std::vector<std::size_t> includes = std::exchange(entry.dependencies.includes, {});
  AnyOutcome all = entry.members.total == 0 ? AnyOutcome() : outcome_of_any(application, topology, entry, any, before);
  std::unordered_set<std::string> seen_shapes;
  for (const std::size_t each : includes) {
    const Part& part = application.parts[each];
    if (!seen_shapes.insert(shape_of(part)).second) continue;
    AnyOutcome included_outcome = outcome_of_any(application, topology, part, any, before);
    if (included_outcome.worst.state > all.worst.state) all.witness = std::move(included_outcome.witness);
    include(part, included_outcome.worst, all.worst);
    all.stops = std::max(all.stops, included_outcome.stops);
  }
  return all;
}

}  // namespace

AnyOutcome outcome_of_any(const Application& application, const model::Topology& topology, const Part& part,
                          const AnyLoss& any, const HostLoss& before) {
  if (part.checked() && !part.dependencies.includes.empty())
    return outcome_of_entry(application, topology, part, any, before);
  if (part.checked()) return AnyLossEvaluator(application, topology, part, any, before).evaluate();
  const Outcome outcome = outcome_of(application, part, before);
  return {outcome.stops() ? Frequency::always : Frequency::sometimes, outcome, {}, 0, 0, false};
}

std::vector<std::size_t> first_alike(const Application& application) {
  std::unordered_map<std::string, std::size_t> known(application.parts.size());
  std::vector<std::size_t> first;
  for (const Part& part : application.parts)
    first.push_back(known.try_emplace(shape_of(part), first.size()).first->second);
  return first;
}

std::vector<AnyOutcome> outcomes_of_any(const Application& application, const model::Topology& topology,
                                        const AnyLoss& any) {
  return outcomes_of_any(application, topology, any, first_alike(application));
}

std::vector<AnyOutcome> outcomes_of_any(const Application& application, const model::Topology& topology,
                                        const AnyLoss& any, std::span<const std::size_t> alike) {
  std::vector<AnyOutcome> outcomes;
  outcomes.reserve(alike.size());
  for (const std::size_t first : alike)
    outcomes.push_back(first < outcomes.size() ? outcomes[first]
                                               : outcome_of_any(application, topology, application.parts[first], any));
  return outcomes;
}

}  // namespace planner::application
