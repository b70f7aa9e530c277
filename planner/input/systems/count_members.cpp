// Question: how many servers of a cluster are enough, whichever they are?
// Model: the voters need what the system's rule says. Beside them the cluster needs its data, and a server that may
// lead. Where enough voters do not imply these, they are quorums of their own.
//
// Example: a replica set of MongoDB has a primary, a member with priority 0 and an arbiter. It needs two of the three,
// and the first in any case.
//
// The cost is linear in the number of tasks. The file of each system in known/ names the source of its rule.
#include "planner/input/systems/count_members.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <limits>
#include <numeric>
#include <optional>
#include <tuple>

#include "planner/input/systems/count_copies.hpp"
#include "planner/input/systems/tally.hpp"

namespace planner::systems {
namespace {

/// Returns the smallest number such that any so many members, together with the weight `given`, have more than half of
/// the total weight.
int enough_of(std::vector<int> weights, long given) {
  std::ranges::sort(weights);
  const long total = std::accumulate(weights.begin(), weights.end(), given);
  int count = 0;
  for (long sum = given; 2 * sum <= total && count < std::ssize(weights); ++count)
    sum += weights[static_cast<std::size_t>(count)];
  return count;
}

/// A member with half of the weight is needed whatever else is up, so it is a quorum by itself.
void add_heavy_member(const std::vector<Member>& group, Tally& voters, std::vector<ClusterQuorum>& counted) {
  const long total = std::accumulate(voters.weights.begin(), voters.weights.end(), 0L);
  const auto heavy = std::ranges::find_if(group, [&](const Member& each) {
    return each.config.weight > 1 && 2L * each.config.weight >= total && each.named->service->count() == 1;
  });
  if (heavy == group.end() || voters.size_unknown || voters.quorum.unseen > 0) return;
  model::DataQuorum& alone = counted.emplace_back().quorum;
  alone.services = {heavy->named->service->name};
  alone.where = heavy->named->service->where;
  alone.needs_all = fmt::format("it has {} of the {} votes of its cluster", heavy->config.weight, total);
  std::vector<int> others = voters.weights;
  others.erase(std::ranges::find(others, heavy->config.weight));
  voters.quorum.needs = 1 + enough_of(others, heavy->config.weight);
  voters.quorum.tolerates = voters.tasks() - *voters.quorum.needs;
}

void count_majority(const System& system, Tally& voters) {
  model::DataQuorum& quorum = voters.quorum;
  const int members = voters.members();
  if (voters.size_unknown) return;
  if (voters.listed > members) quorum.at_least = voters.listed / 2 + 1;  // A stopped member still counts.
  // Where only some members vote, it is not known which. The quorum then tolerates as many losses as the voters do.
  const int votes = voters.listed > 0 ? voters.listed : system.most_voters > 0 ? system.most_voters : members;
  const int needs = votes < members ? members - (votes - 1) / 2 : quorum.unseen == 0 ? enough_of(voters.weights, 0) : 0;
  if (needs > members / 2 + 1) quorum.needs = needs;
}

void count_half(Tally& voters) {
  if (voters.size_unknown) return;
  std::ranges::sort(voters.weights);
  const long total = std::accumulate(voters.weights.begin(), voters.weights.end(), 0L);
  int needs = 0;
  for (long sum = 0; 2 * sum < total; ++needs) sum += voters.weights[static_cast<std::size_t>(needs)];
  voters.quorum.needs = needs;
}

void tolerate_at_most(int losses, model::DataQuorum& quorum) {
  quorum.tolerates = std::min(losses, quorum.tolerates.value_or(losses));
}

void count_votes(const System& system, const std::vector<Member>& group, Voting voting, Tally& voters) {
  model::DataQuorum& quorum = voters.quorum;
  for (const Member& member : group) {
    if (member.config.at_least > quorum.at_least.value_or(0)) quorum.at_least = member.config.at_least;
    if (member.config.tolerates) tolerate_at_most(*member.config.tolerates, quorum);
    if (member.config.beside_server) quorum.has_primary = true;
  }
  if (voting == Voting::majority) return count_majority(system, voters);
  if (voting == Voting::half) return count_half(voters);
  quorum.has_primary = voting == Voting::primary || voting == Voting::standbys;
  quorum.relies_on_assumption = voting == Voting::any_one && !quorum.assumption.empty();
  if (voting != Voting::standbys || !voters.size_unknown) quorum.needs = 1;
  if (voting == Voting::standbys && !voters.size_unknown) tolerate_at_most(voters.members() / 2, quorum);
}

/// The primary and its synchronous standbys may be any of the members, and no other member takes over from them.
/// Returns false if no member is in synchronous mode.
bool count_synchronous(const std::vector<Member>& group, Tally& voters) {
  const MemberConfig* fewest = nullptr;
  for (const auto& [named, config] : group)
    if (config.synchronous && (fewest == nullptr || config.synchronous < fewest->synchronous)) fewest = &config;
  if (fewest == nullptr) return false;
  model::DataQuorum& quorum = voters.quorum;
  quorum.assumption = fewest->assumption;
  quorum.relies_on_assumption = fewest->configuration_hidden;
  if (quorum.needs) quorum.needs = std::max(*quorum.needs, quorum.at_least.value_or(1));
  quorum.may_be_spared =
      voters.size_unknown || voters.members() - *fewest->synchronous > quorum.needed_of(voters.members());
  tolerate_at_most(*fewest->synchronous, quorum);
  for (const auto& [named, config] : group)
    if (!config.may_lead && config.may_confirm)
      quorum.uncertainty =
          "a member with the tag nofailover and without nosync may become the synchronous standby, and then none "
          "takes over";
  return true;
}

/// Returns true if every sufficient set of voters includes `count` of the servers in `some`.
bool are_always_among(const Tally& some, int count, const Tally& voters) {
  if (some.quorum.services == voters.quorum.services) return true;
  return !voters.size_unknown && voters.quorum.needed_of(voters.members()) - (voters.tasks() - some.tasks()) >= count;
}

/// Returns the quorum of the servers with data, for a system in which each server but an arbiter has all data. With
/// arbiters, MongoDB lets a write wait for a majority of all voters if the servers with data are more than that
/// majority, and otherwise for one copy.
std::optional<ClusterQuorum> count_beside_arbiters(const System& system, const std::vector<Member>& group,
                                                   const Tally& voters) {
  Tally holders = tally_of(group, [](const Member& each) { return each.config.weight > 0 && each.config.holds_data; });
  const int majority = voters.members() / 2 + 1;
  const int needs = system.majority_confirms && !holders.size_unknown && holders.tasks() > majority ? majority : 1;
  if (holders.empty() || are_always_among(holders, needs, voters)) return {};
  model::DataQuorum& quorum = holders.quorum;
  quorum.needs = needs;
  if (!holders.several()) quorum.needs_all = "only one member has the data, and the others are arbiters";
  if (system.majority_confirms) {
    quorum.has_primary = true;
    quorum.assumption = "writes have the default write concern, which arbiters do not confirm";
    if (voters.size_unknown)
      quorum.uncertainty = "it has arbiters, and the input does not show how many members it has";
  } else {
    quorum.tolerates = holders.size_unknown ? std::numeric_limits<int>::max() : holders.tasks() - 1;
  }
  return ClusterQuorum{std::move(quorum), "data"};
}

/// Adds an assumption for voters of which any majority has the data. A client can still ask for more copies than that
/// majority has.
void assume_no_majority_writes(const std::vector<Member>& group, Tally& voters) {
  const auto is_arbiter = [](const Member& each) { return each.config.weight > 0 && !each.config.holds_data; };
  if (std::ranges::none_of(group, is_arbiter)) return;
  voters.quorum.assumption = "no client asks for the write concern majority, which an arbiter does not confirm";
  voters.quorum.relies_on_assumption = true;
}

/// Returns the quorum of the voters that may become the primary, if a loss may leave only the other voters.
std::optional<ClusterQuorum> count_leaders(const System& system, const std::vector<Member>& group, bool synchronous,
                                           Tally& voters) {
  const auto follows = [&](const Member& each) {
    return each.config.weight > 0 && (!each.config.may_lead || (synchronous && !each.config.may_confirm));
  };
  if (std::ranges::none_of(group, follows)) return {};
  Tally leaders = tally_of(group, [&](const Member& each) {
    const bool arbiter = !each.config.holds_data && system.copies.of.empty();
    return each.config.weight > 0 && !arbiter && !follows(each);
  });
  if (leaders.empty()) {
    voters.quorum.tolerates = 0;
    voters.quorum.may_be_spared = false;
    voters.quorum.needs_all = "its settings let no member take over";
  }
  // In synchronous mode the other voters confirm no write either, so a strict primary needs a second possible leader.
  const int wanted = synchronous ? voters.quorum.at_least.value_or(1) : 1;
  const int needs = leaders.size_unknown ? wanted : std::min(wanted, leaders.tasks());
  if (leaders.empty() || are_always_among(leaders, needs, voters)) return {};
  leaders.quorum.needs = needs;
  leaders.quorum.has_primary = true;
  leaders.quorum.assumption = voters.quorum.assumption;
  if (!leaders.several()) leaders.quorum.needs_all = "its settings let only one member become the primary";
  return ClusterQuorum{std::move(leaders.quorum), "leaders"};
}

Voting voting_of(const System& system, const std::vector<Member>& group) {
  const std::optional<Voting>& first = group.front().config.voting;
  const bool agreed = std::ranges::all_of(group, [&](const Member& each) { return each.config.voting == first; });
  return agreed ? first.value_or(system.voting) : system.voting;
}

}  // namespace

std::vector<ClusterQuorum> count_members(const System& system, const std::vector<Member>& group) {
  Tally voters = tally_of_voters(group);
  const Voting voting = voting_of(system, group);
  const bool copied = !system.copies.of.empty();
  const auto holds_data = [](const Member& each) { return each.config.holds_data; };
  if (!voters.several() && !(copied && tally_of(group, holds_data).several())) return {};
  std::vector<ClusterQuorum> counted, others;
  if (!voters.empty()) count_votes(system, group, voting, voters);
  if (voting == Voting::majority) add_heavy_member(group, voters, counted);
  const bool synchronous = count_synchronous(group, voters);
  if (copied)
    others = count_copies(system, group, voters.quorum);
  else if (std::optional<ClusterQuorum> holders = count_beside_arbiters(system, group, voters))
    others.push_back(std::move(*holders));
  else if (system.majority_confirms)
    assume_no_majority_writes(group, voters);
  std::optional<ClusterQuorum> leaders = count_leaders(system, group, synchronous, voters);
  model::DataQuorum& all = voters.quorum;
  if (all.tolerates == 0 && all.needs_all.empty() && voters.members() > 2)
    all.needs_all = "its settings let no member be down";
  // If any one member is enough, then any one possible leader is enough too.
  const bool any_one_is_enough = all.needs == 1 && all.at_least <= 1 && !all.tolerates;
  if (!voters.empty() && !(leaders && any_one_is_enough)) counted.push_back({std::move(all), "members"});
  if (leaders) others.push_back(std::move(*leaders));
  std::ranges::move(others, std::back_inserter(counted));
  return counted;
}

void add_replication(const System& system, const std::vector<Member>& group, model::DataQuorum& quorum) {
  const auto replication_of = [&](const Member& member) {
    const model::Replication own = member.config.replication.value_or(system.replication);
    const bool beside_data = own == model::Replication::no_data && member.config.beside_server;
    return std::pair(beside_data ? model::Replication::asynchronous : own, member.config.synchronous_standbys);
  };
  std::tie(quorum.replication, quorum.synchronous_standbys) =
      replication_of(*std::ranges::min_element(group, {}, replication_of));
  const auto may_confirm = [](const Member& each) { return each.config.may_confirm; };
  if (!std::ranges::all_of(group, may_confirm))  // The primary may be one of the members that confirm writes.
    quorum.synchronous_standbys = std::clamp(tally_of(group, may_confirm).tasks() - 1, 0, quorum.synchronous_standbys);
  for (const auto& [named, config] : group)
    if (!config.holds_data && system.copies.of.empty()) quorum.arbiters.push_back(named->service->name);
  // The settings of a declared quorum are not counted, so its number of copies is not known.
  if (!quorum.assumed && !system.copies.of.empty()) quorum.replication = model::Replication::unknown;
}

}  // namespace planner::systems
