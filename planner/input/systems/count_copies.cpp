// Model: a piece of data is on `copies` of the servers that may hold it, and on any of them: so these servers tolerate
// only as many losses as one piece does. Tiers and localities say which servers may hold the same piece.
//
// Example: five brokers of Kafka with 3 copies and min.insync.replicas 2 need 4.
#include "planner/input/systems/count_copies.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/input/systems/tally.hpp"

namespace planner::systems {
namespace {

/// Combines the settings of all servers. Where they differ, the worst value counts.
struct StatedCopies {
  int copies = 0;
  int needed = 0;
  std::vector<OwnData> own_data;
};

StatedCopies stated_by(const std::vector<Member>& group) {
  StatedCopies stated;
  for (const Member& member : group) {
    const MemberConfig& config = member.config;
    if (config.copies > 0) stated.copies = stated.copies == 0 ? config.copies : std::min(stated.copies, config.copies);
    stated.needed = std::max(stated.needed, config.copies_needed);
    stated.own_data.insert(stated.own_data.end(), config.own_data.begin(), config.own_data.end());
  }
  return stated;
}

std::string assumption_on_copies(const Copies& rule, const StatedCopies& stated, int usual, int fewest) {
  if (fewest == 1 && usual > 1) return fmt::format("some {}s have 1 copy, as its settings say", rule.of);
  const std::string words = fmt::format("each {} has {} {}", rule.of, fewest, fewest == 1 ? "copy" : "copies");
  if (stated.copies > 0) return words + ", as its settings say";
  const bool lacks_servers = rule.by_default && fewest < rule.assumed;
  return rule.basis.empty() || lacks_servers ? words : fmt::format("{} ({})", words, rule.basis);
}

/// Limits the losses that `quorum` tolerates to those that its data tolerates, and returns the smallest number of
/// copies. Redis Cluster has at least three shards, whose primaries vote.
int limit_losses(const Copies& rule, const StatedCopies& stated, const Tally& holders, model::DataQuorum& quorum) {
  constexpr int kFewestShards = 3;
  const bool shards = rule.of == "shard";
  const int most = holders.size_unknown ? std::max(rule.assumed, stated.copies)
                                        : std::max(1, holders.members() / (shards ? kFewestShards : 1));
  const auto spare = [&](int copies, int needed) {
    return copies - std::max(rule.majority ? copies / 2 + 1 : 1, needed);
  };
  const int usual = std::min(stated.copies > 0 ? stated.copies : rule.assumed, most);
  int fewest = usual, tolerates = spare(usual, stated.needed);
  for (const OwnData& own : stated.own_data) {
    fewest = std::min(fewest, own.copies);
    tolerates = std::min(tolerates, spare(std::min(own.copies, most), own.needed > 0 ? own.needed : stated.needed));
  }
  if (shards && !holders.size_unknown) tolerates = std::min(tolerates, (holders.members() / fewest - 1) / 2);
  quorum.assumption += (quorum.assumption.empty() ? "" : ", and ") + assumption_on_copies(rule, stated, usual, fewest);
  quorum.copies = fewest;
  quorum.relies_on_assumption = stated.copies == 0 && !rule.by_default && fewest > 1;
  quorum.tolerates = std::max(0, tolerates);
  if (tolerates <= 0)
    quorum.needs_all = fewest == 1 ? "it keeps only one copy of some of its data"
                                   : fmt::format("a write needs all {} copies of its {}", fewest, rule.of);
  quorum.may_be_spared = tolerates > 0 && (holders.size_unknown || holders.members() > fewest);
  return fewest;
}

/// Returns the servers of each tier, by the name of the tier. A server without tiers is in all of them.
std::map<std::string, Tally> tiers_of(const std::vector<Member>& group) {
  std::set<std::string> names;
  for (const Member& member : group) names.insert(member.config.tiers.begin(), member.config.tiers.end());
  const bool general = std::ranges::any_of(
      group, [](const Member& each) { return each.config.holds_data && each.config.tiers.empty(); });
  // New data goes to the tiers "content" and "hot".
  if (general && !(names.contains("content") && names.contains("hot"))) names.insert("");
  std::map<std::string, Tally> tiers;
  std::set<std::vector<std::string>> seen;
  for (const std::string& name : names) {
    Tally holders = tally_of(group, [&](const Member& each) {
      return each.config.holds_data && (each.config.tiers.empty() || std::ranges::count(each.config.tiers, name) > 0);
    });
    if (!holders.empty() && seen.insert(holders.quorum.services).second) tiers.emplace(name, std::move(holders));
  }
  return tiers;
}

using Locality = std::vector<const Member*>;

/// Groups the servers into three localities, which get one copy each. Returns an empty list if there are more or fewer
/// localities, or if their servers cannot be told apart.
std::vector<Locality> three_localities(const std::vector<Member>& group) {
  constexpr std::size_t kMostInLocality = 3;  // The number of quorums is the square of this.
  std::map<std::string, Locality> by_name;
  for (const Member& member : group) {
    const Tally alone = tally_of({member}, [](const Member&) { return true; });
    if (member.config.locality.empty() || alone.size_unknown || alone.tasks() != 1) return {};
    by_name[member.config.locality].push_back(&member);
  }
  std::vector<Locality> localities;
  for (auto& [name, members] : by_name) {
    if (members.size() > kMostInLocality) return {};
    std::ranges::sort(members, {}, [](const Member* each) { return each->named->service->name; });
    localities.push_back(std::move(members));
  }
  return localities.size() == 3 ? localities : std::vector<Locality>();
}

/// Any two servers of different localities share pieces, and two of the same locality share none. So the cluster needs
/// two of every three servers that are in different localities. The rows of a Latin square have every such pair.
std::vector<ClusterQuorum> count_across(const std::vector<Locality>& localities, const std::vector<Member>& group,
                                        std::string_view piece) {
  std::size_t size = 0;
  for (const Locality& locality : localities) size = std::max(size, locality.size());
  std::vector<ClusterQuorum> counted;
  std::set<std::set<const Member*>> seen;
  for (std::size_t first = 0; first < size; ++first)
    for (std::size_t second = 0; second < size; ++second) {
      const auto server = [&](std::size_t locality, std::size_t number) {
        return localities[locality][number % size % localities[locality].size()];
      };
      const std::set<const Member*> three{server(0, first), server(1, second), server(2, first + second)};
      if (!seen.insert(three).second) continue;
      Tally holders = tally_of(group, [&](const Member& each) { return three.contains(&each); });
      holders.quorum.assumption = fmt::format("some {}s have their copies on these three", piece);
      counted.push_back({std::move(holders.quorum), fmt::format("{}s-{}", piece, counted.size() + 1)});
    }
  return counted;
}

}  // namespace

std::vector<ClusterQuorum> count_copies(const System& system, const std::vector<Member>& group,
                                        model::DataQuorum& voters) {
  const StatedCopies stated = stated_by(group);
  std::vector<ClusterQuorum> counted;
  for (auto& [tier, holders] : tiers_of(group)) {
    if (holders.quorum.services != voters.services) {
      holders.quorum.needs = 1;
      limit_losses(system.copies, stated, holders, holders.quorum);
      if (!tier.empty() && !holders.several())
        holders.quorum.needs_all = "it is the only node of the " + tier + " tier";
      counted.push_back({std::move(holders.quorum), tier.empty() ? "data" : tier});
      continue;
    }
    const int copies = limit_losses(system.copies, stated, holders, voters);
    const std::vector<Locality> localities = three_localities(group);
    if (std::ssize(localities) != copies || holders.tasks() == copies) continue;
    voters.assumption += ", one in each of its localities";
    voters.tolerates.reset();
    voters.may_be_spared = false;
    counted = count_across(localities, group, system.copies.of);
  }
  return counted;
}

}  // namespace planner::systems
