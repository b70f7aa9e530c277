// Question: how many servers of a cluster are enough, whichever they are?
// Model: the voters need what the system's rule says. A piece of data is on `copies` of the servers that hold data, and
// on any of them: so the cluster tolerates only as many losses as one piece does.
//
// Example: five brokers of Kafka with 3 copies and min.insync.replicas 2 need 4. If three of them are controllers too,
// two of those three are needed as well.
//
// Cost: linear in the tasks. Source: the row of each system in known_systems.cpp.
#include "planner/input/systems/count_members.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <numeric>
#include <set>

namespace planner::systems {
namespace {

/// What the settings of some servers of a group say together.
struct Tally {
  model::DataQuorum quorum;  // with its services
  std::vector<int> weights;  // of each task whose number is known
  bool open = false;         // the number of tasks depends on the nodes or on a variable
  int stopped = 0;           // services with no replicas
  int listed = 0, expected = 0, at_least = 0, copies = 0, copies_at_most = 0, copies_needed = 0;
  int followers = 0;  // voters that never lead
  std::set<std::string> localities;

  int tasks() const { return static_cast<int>(weights.size()); }
  int members() const { return tasks() + quorum.unseen; }
  bool several() const { return !quorum.services.empty() && listed != 1 && (open || members() > 1 || listed > 1); }
};

void add_settings(const Seat& seat, Tally& tally) {
  tally.at_least = std::max(tally.at_least, seat.at_least);
  tally.copies_needed = std::max(tally.copies_needed, seat.copies_needed);
  const auto lower = [](int& least, int number) {
    least = number > 0 && (least == 0 || number < least) ? number : least;
  };
  lower(tally.copies, seat.copies);
  lower(tally.copies_at_most, seat.copies_at_most);
  model::DataQuorum& quorum = tally.quorum;
  if (seat.tolerates) quorum.tolerates = std::min(*seat.tolerates, quorum.tolerates.value_or(*seat.tolerates));
  if (quorum.assumption.empty()) quorum.assumption = seat.assumption;
  if (quorum.doubt.empty()) quorum.doubt = seat.doubt;
}

/// Of the voters, or of those that hold data; where each has all of it, only of those that vote too.
Tally tally_of(const System& system, const std::vector<Member>& group, bool voters) {
  constexpr int kMostTasks = 1000;  // of one service; more are counted like those of a global one
  Tally tally;
  for (const auto& [named, seat] : group) {
    const model::Service& service = *named->service;
    add_settings(seat, tally);
    if (voters) tally.listed = std::max(tally.listed, seat.listed);
    if (voters) tally.expected = std::max(tally.expected, seat.expected);
    if (voters ? seat.weight == 0 : !seat.holds_data || (seat.weight == 0 && system.copies.of.empty())) continue;
    if (!seat.locality.empty()) tally.localities.insert(seat.locality);
    if (!service.is_global() && service.count() == 0) {
      ++tally.stopped;
      continue;
    }
    if (tally.quorum.services.empty()) tally.quorum.where = service.where;
    tally.quorum.services.push_back(service.name);
    if (!seat.may_lead) tally.followers += service.count();
    if (service.is_global() || service.per_zone || service.replicas.how() == model::Given::at_deploy ||
        service.count() > kMostTasks)
      tally.open = true;
    else
      tally.weights.insert(tally.weights.end(), static_cast<std::size_t>(service.count()), seat.weight);
  }
  if (!tally.open)
    tally.quorum.unseen = std::max(0, std::max(tally.listed, tally.expected) - tally.tasks() - tally.stopped);
  return tally;
}

/// The fewest members that have more than half of the weight together with `given`, whichever they are.
int enough_of(std::vector<int> weights, long given) {
  std::ranges::sort(weights);
  const long total = std::accumulate(weights.begin(), weights.end(), given);
  int count = 0;
  for (long sum = given; 2 * sum <= total && count < std::ssize(weights); ++count)
    sum += weights[static_cast<std::size_t>(count)];
  return count;
}

/// A member with half of the weight is needed whatever else is up, so it is a quorum by itself.
void add_heavy_member(const std::vector<Member>& group, Tally& voters, std::vector<Counted>& counted) {
  const long total = std::accumulate(voters.weights.begin(), voters.weights.end(), 0L);
  const auto heavy = std::ranges::find_if(group, [&](const Member& each) {
    return each.seat.weight > 1 && 2L * each.seat.weight >= total && each.named->service->count() == 1;
  });
  if (heavy == group.end() || voters.open || voters.quorum.unseen > 0) return;
  model::DataQuorum& alone = counted.emplace_back().quorum;
  alone.services = {heavy->named->service->name};
  alone.where = heavy->named->service->where;
  alone.needs_all = fmt::format("it has {} of the {} votes of its cluster", heavy->seat.weight, total);
  std::vector<int> others = voters.weights;
  others.erase(std::ranges::find(others, heavy->seat.weight));
  voters.quorum.needs = 1 + enough_of(others, heavy->seat.weight);
  voters.quorum.tolerates = voters.tasks() - *voters.quorum.needs;
}

void count_majority(const System& system, Tally& voters) {
  model::DataQuorum& quorum = voters.quorum;
  const int members = voters.members();
  if (voters.open) return;
  if (voters.listed > members) quorum.at_least = voters.listed / 2 + 1;  // a stopped member still counts
  // Where only some of the members vote, it is not known which: the quorum tolerates as many losses as these do.
  const int votes = voters.listed > 0 ? voters.listed : system.most_voters > 0 ? system.most_voters : members;
  const int needs = votes < members ? members - (votes - 1) / 2 : quorum.unseen == 0 ? enough_of(voters.weights, 0) : 0;
  if (needs > members / 2 + 1) quorum.needs = needs;
  if (voters.followers > 0 && voters.followers >= quorum.needed_of(members))
    quorum.doubt =
        fmt::format("{} of its {} voters can never lead, and they may be all that is left", voters.followers, members);
}

void count_votes(const System& system, Voting voting, Tally& voters) {
  model::DataQuorum& quorum = voters.quorum;
  if (voters.at_least > 0) quorum.at_least = voters.at_least;
  if (voting == Voting::majority) return count_majority(system, voters);
  quorum.has_primary = voting == Voting::primary || voting == Voting::standbys;
  quorum.rests_on_it = voting == Voting::any_one && !quorum.assumption.empty();
  if (voting != Voting::standbys || !voters.open) quorum.needs = 1;
  if (voting == Voting::standbys && !voters.open && !quorum.tolerates) quorum.tolerates = voters.members() / 2;
}

/// Redis Cluster has at least three shards, whose primaries vote.
void count_copies(const System& system, const Tally& holders, model::DataQuorum& quorum) {
  constexpr int kFewestShards = 3;
  const Copies& rule = system.copies;
  const bool shards = rule.of == "shard";
  const int most = holders.open ? std::max(rule.assumed, holders.copies)
                                : std::max(1, holders.members() / (shards ? kFewestShards : 1));
  const int usual = std::min(holders.copies > 0 ? holders.copies : rule.assumed, most);
  const int copies = holders.copies_at_most > 0 ? std::min(usual, holders.copies_at_most) : usual;
  quorum.assumption = fmt::format("each {} has {} {}", rule.of, copies, copies == 1 ? "copy" : "copies");
  if (copies == 1 && copies < usual)
    quorum.assumption = fmt::format("some {}s have 1 copy, as its settings say", rule.of);
  else if (holders.copies > 0)
    quorum.assumption += ", as its settings say";
  else if (!rule.basis.empty())
    quorum.assumption += fmt::format(" ({})", rule.basis);
  quorum.rests_on_it = holders.copies == 0 && !rule.by_default && copies > 1;
  if (std::ssize(holders.localities) == copies && copies > 2) {
    quorum.assumption += ", and its localities are the zones of the layout";
    return;
  }
  int tolerates = copies - std::max(rule.majority ? copies / 2 + 1 : 1, holders.copies_needed);
  if (shards && !holders.open) tolerates = std::min(tolerates, (holders.members() / copies - 1) / 2);
  quorum.tolerates = std::max(0, tolerates);
  if (tolerates <= 0)
    quorum.needs_all = copies == 1 ? "it keeps only one copy of some of its data"
                                   : fmt::format("a write needs all {} copies of its {}", copies, rule.of);
  quorum.may_be_spared = tolerates > 0 && (holders.open || holders.members() > copies);
}

/// With arbiters, a write waits for a majority of all voters if the others are more than that, and else for one copy.
bool count_beside_arbiters(const Tally& voters, Tally& holders) {
  const int majority = voters.members() / 2 + 1, arbiters = voters.tasks() - holders.tasks();
  const int needs = holders.tasks() > majority ? majority : 1;
  holders.quorum.needs = needs;
  holders.quorum.has_primary = true;
  holders.quorum.assumption = "writes have the default write concern, which arbiters do not confirm";
  return !voters.open && arbiters > 0 && majority - arbiters < needs;
}

Voting voting_of(const System& system, const std::vector<Member>& group) {
  const std::optional<Voting>& first = group.front().seat.voting;
  const bool agreed = std::ranges::all_of(group, [&](const Member& each) { return each.seat.voting == first; });
  return agreed ? first.value_or(system.voting) : system.voting;
}

}  // namespace

std::vector<Counted> count_members(const System& system, const std::vector<Member>& group) {
  Tally voters = tally_of(system, group, true), holders = tally_of(system, group, false);
  const Voting voting = voting_of(system, group);
  const bool copied = !system.copies.of.empty() && !holders.quorum.services.empty();
  std::vector<Counted> counted;
  if (!voters.several() && !(copied && holders.several())) return counted;
  if (!voters.quorum.services.empty()) count_votes(system, voting, voters);
  if (voting == Voting::majority) add_heavy_member(group, voters, counted);
  const bool same = voters.quorum.services == holders.quorum.services;
  if (copied && same) count_copies(system, holders, voters.quorum);
  if (voters.quorum.tolerates == 0 && voters.quorum.needs_all.empty() && voters.members() > 2)
    voters.quorum.needs_all = "its settings let no member be down";
  const bool apart = !same && !holders.quorum.services.empty() && (copied || count_beside_arbiters(voters, holders));
  if (!voters.quorum.services.empty()) counted.push_back({std::move(voters.quorum), "members"});
  if (!apart) return counted;
  if (copied) holders.quorum.needs = 1;
  if (copied) count_copies(system, holders, holders.quorum);
  counted.push_back({std::move(holders.quorum), "data"});
  return counted;
}

}  // namespace planner::systems
