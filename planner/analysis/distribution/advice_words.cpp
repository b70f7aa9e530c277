#include "planner/analysis/distribution/advice_words.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <map>
#include <numeric>
#include <set>

#include "planner/base/text/wording.hpp"

namespace planner::distribution {
namespace {

/// More zones than this are not listed one by one.
constexpr std::size_t kZonesInSentence = 4;
constexpr std::size_t kDomainsInSentence = 6;

std::string_view noun_of(const AdviceContext& context) { return context.quorum.empty() ? "manager" : "member"; }
std::string owner_of(const AdviceContext& context) { return context.quorum.empty() ? "the Swarm" : context.quorum; }
std::string of_quorum(const AdviceContext& context) { return context.quorum.empty() ? "" : " of " + context.quorum; }

/// Returns, for example, "one manager" or "2 members of etcd".
std::string some_words(const AdviceContext& context, int count) {
  return (count == 1 ? fmt::format("one {}", noun_of(context)) : text::counted(count, noun_of(context))) +
         of_quorum(context);
}

std::string site_words(const std::string& id, std::string_view preposition) {
  if (id != kNewSite) return fmt::format("{} {}", preposition, text::domain_name(id));
  return fmt::format("{} a new site", preposition == "in" ? "at" : preposition);
}

/// Returns, for example, "2 in a and 1 in b".
std::string shares_words(const ByZone& zones, std::string_view preposition) {
  std::vector<std::string> words;
  for (const auto& [id, count] : zones) words.push_back(fmt::format("{} {}", count, site_words(id, preposition)));
  return text::enumerate(words);
}

int sum_of(const ByZone& zones) {
  int sum = 0;
  for (const auto& [id, count] : zones) sum += count;
  return sum;
}

/// Returns, for example, "one manager from a" or "3 managers (2 in b and 1 in c)".
std::string part_words(const AdviceContext& context, const ByZone& zones, std::string_view preposition) {
  const std::string some = some_words(context, sum_of(zones));
  if (has_no_places(context.topology)) return some;
  if (zones.size() == 1) return some + " " + site_words(zones.front().first, preposition);
  return fmt::format("{} ({})", some, shares_words(zones, preposition));
}

/// Returns the members that `more` has beyond `fewer` in each zone.
ByZone surplus(const ByZone& more, const ByZone& fewer) {
  std::map<std::string, int> other(fewer.begin(), fewer.end());
  ByZone result;
  for (const auto& [id, count] : more)
    if (count > other[id]) result.emplace_back(id, count - other[id]);
  return result;
}

/// Adds the zones up by group, or else by region, if they do not fit into a sentence.
ByZone in_few_places(const model::Topology& topology, const ByZone& zones) {
  ByZone places = zones;
  for (const model::Level level : {model::Level::group, model::Level::region}) {
    if (places.size() <= kZonesInSentence) break;
    ByZone wider;
    for (const auto& [id, count] : zones) {
      const auto zone = std::ranges::find(topology.places, id, &model::Place::id);
      std::optional<model::PlaceIndex> around;
      if (zone != topology.places.end())
        around = model::ancestor(topology, model::PlaceIndex(zone - topology.places.begin()), level);
      const std::string& name = around ? topology.places[*around].id : id;
      if (wider.empty() || wider.back().first != name) wider.emplace_back(name, 0);
      wider.back().second += count;
    }
    if (wider.size() > 2) places = std::move(wider);
  }
  return places;
}

/// Returns the ids of the domains that are in `these` and not in `others`.
std::vector<std::string> only_in(const model::Topology& topology, const std::vector<model::DomainIndex>& these,
                                 const std::vector<model::DomainIndex>& others) {
  std::vector<model::DomainIndex> rest;
  std::ranges::set_difference(these, others, std::back_inserter(rest));
  std::vector<std::string> ids;
  for (const model::DomainIndex domain : rest) ids.push_back(topology.domains[domain].id);
  return ids;
}

std::string any_of_words(const std::vector<std::string>& ids) {
  return ids.size() > kDomainsInSentence ? "any one of " + text::folded(text::domain_names(ids), kDomainsInSentence)
                                         : text::join(text::domain_names(ids), " or ");
}

std::set<std::string_view> fatal_levels(const model::Topology& topology, const Arrangement& arrangement) {
  std::set<std::string_view> levels;
  for (const model::DomainIndex domain : arrangement.fatal) levels.insert(topology.domains[domain].level);
  return levels;
}

std::string new_machines_words(int present, int added) {
  constexpr std::string_view kOrdinals[] = {"first", "second", "third", "fourth", "fifth", "sixth", "seventh"};
  if (added > 1) return text::number_word(added) + " machines";
  return present < std::ssize(kOrdinals) ? fmt::format("a {} machine", kOrdinals[present]) : "a machine";
}

/// Without places, only the number of machines matters.
std::string machines_words(const AdviceContext& context, const ByZone& added) {
  const model::Topology& topology = context.topology;
  const int machines = added.back().first == kNewSite ? added.back().second : 0;
  const int promoted = sum_of(added) - machines;
  const std::string add =
      fmt::format("add {}, anywhere, and ", new_machines_words(static_cast<int>(topology.nodes.size()), machines));
  if (!context.quorum.empty())
    return fmt::format("{} {}", machines == 0 ? "add" : add + "add", some_words(context, sum_of(added)));
  std::vector<std::string> workers;
  for (const model::Node& node : topology.nodes)
    if (const model::Pool& pool = topology.pools[node.pool]; pool.role != model::Role::manager && !pool.down)
      workers.push_back(node.id);
  if (std::ssize(workers) != promoted)
    workers.assign(promoted == 0 ? 0 : 1, text::number_word(promoted) + (promoted == 1 ? " worker" : " workers"));
  if (machines > 0) workers.insert(workers.begin(), machines == 1 ? "it" : "them");
  return fmt::format("{}promote {}", machines == 0 ? "" : add, text::enumerate(workers));
}

std::string change_and_gain(const AdviceContext& context, const Arrangement& target) {
  return change_words(context, target) + "; " + gain_words(context, target);
}

}  // namespace

bool has_no_places(const model::Topology& topology) {
  return topology.places.size() == 1 && topology.places.back().level == model::Level::node;
}

std::string change_words(const AdviceContext& context, const Arrangement& target) {
  const Arrangement& now = context.advice.now;
  ByZone zones = target.zones;
  if (!context.new_site.empty() && zones.back().first == kNewSite) zones.back().first = context.new_site;
  const ByZone added = surplus(zones, now.zones), removed = surplus(now.zones, zones);
  if (target.bucket_changes == 0 && target.changes == 0) return "";
  if (added.empty() && removed.empty())
    return fmt::format("replace {} by another node{}", some_words(context, (target.bucket_changes + 1) / 2),
                       has_no_places(context.topology) ? "" : " of the same zone");
  if (has_no_places(context.topology) && context.new_site.empty() && !added.empty())
    return machines_words(context, added) +
           (removed.empty() ? "" : ", and remove " + some_words(context, sum_of(removed)));
  if (now.zones.empty() || added.size() + removed.size() > 3)
    return fmt::format("run {}: {}", some_words(context, target.size.members),
                       shares_words(in_few_places(context.topology, zones), "in"));
  if (removed.empty()) return "add " + part_words(context, added, "in");
  if (added.empty()) return "remove " + part_words(context, removed, "from");
  if (sum_of(added) != sum_of(removed))
    return fmt::format("add {}, and remove {}", part_words(context, added, "in"), shares_words(removed, "from"));
  if (added.size() == 1)
    return fmt::format("move {} {}", part_words(context, removed, "from"), site_words(added.front().first, "to"));
  return fmt::format("move {}: {}", part_words(context, removed, "from"), shares_words(added, "to"));
}

std::vector<std::string> loss_words(const AdviceContext& context, const Arrangement& target) {
  const Arrangement& now = context.advice.now;
  const std::string owner = owner_of(context);
  std::vector<std::string> clauses;
  if (const auto lost = only_in(context.topology, target.fatal, now.fatal); !lost.empty())
    clauses.push_back(fmt::format("{} no longer survives the loss of {}", owner, any_of_words(lost)));
  for (const Tolerance& before : now.tolerances) {
    const Tolerance& after = *std::ranges::find(target.tolerances, before.level, &Tolerance::level);
    const std::string& level = context.topology.levels[at(before.level)];
    if (before.losses == 2 && after.losses < 2)
      clauses.push_back(fmt::format("{} no longer survives the loss of any two {}", owner, text::plural(level)));
    if (after.losses > 0 && after.spare < before.spare)
      clauses.push_back(fmt::format(
          "after the loss of one {}, {} has {} to spare, instead of {}", level, owner,
          after.spare == 0 ? fmt::format("no {}", noun_of(context)) : text::counted(after.spare, noun_of(context)),
          before.spare));
  }
  const int before = std::accumulate(now.counts.begin(), now.counts.end(), 0) - now.size.needs;
  if (const int after = target.size.members - target.size.needs; after < before)
    clauses.push_back(fmt::format("{} keeps its quorum with {} down, where it does with {} today", owner,
                                  some_words(context, after), before));
  return clauses;
}

std::string gain_words(const AdviceContext& context, const Arrangement& target) {
  const Arrangement& now = context.advice.now;
  const std::vector<std::string> gained = only_in(context.topology, now.fatal, target.fatal);
  std::vector<std::string> lost = only_in(context.topology, target.fatal, now.fatal);
  std::vector<std::string> goals;
  for (const std::string& goal : now.missed_goals)
    if (std::ranges::find(target.missed_goals, goal) == target.missed_goals.end() &&
        (target.zones.back().first != kNewSite || (goal != "commit_latency" && goal != "downtime")))
      goals.push_back(goal);
  std::string gain = fmt::format("keeps its quorum with any {} of its {} down",
                                 text::number_word(target.size.members - target.size.needs),
                                 text::counted(target.size.members, noun_of(context)));
  if (!goals.empty()) gain = fmt::format("meets the goal{} {}", goals.size() > 1 ? "s" : "", text::enumerate(goals));
  if (!gained.empty() && now.size.members > 0) gain = "survives the loss of " + any_of_words(gained);
  for (const Tolerance& before : now.tolerances)
    if (const std::string& level = context.topology.levels[at(before.level)];
        before.losses == 2 && std::ranges::count(target.worse, level) > 0)
      lost.push_back("any two " + text::plural(level));
  return fmt::format("{} then {}{}", owner_of(context), gain,
                     lost.empty() ? "" : ", but no longer survives the loss of " + any_of_words(lost));
}

std::string obstacle_words(const AdviceContext& context) {
  if (!context.advice.obstacle) return "";
  const Obstacle& obstacle = *context.advice.obstacle;
  const std::string all = text::plural(noun_of(context)) + of_quorum(context);
  switch (obstacle.kind) {
    case Obstacle::Kind::everything:
      return fmt::format("every node that could be a {}{} is in {}, so it takes two more sites to survive its loss",
                         noun_of(context), of_quorum(context), text::domain_name(obstacle.ids.front()));
    case Obstacle::Kind::two_sites:
      return fmt::format("two {} are never enough, because either {} or {} holds at least half of the {}",
                         text::plural(obstacle.level), text::domain_name(obstacle.ids.front()),
                         text::domain_name(obstacle.ids.back()), all);
    case Obstacle::Kind::partition:
      return fmt::format(
          "the other sites reach each other only through {}, so it takes another link to survive its loss",
          text::domain_name(obstacle.ids.front()));
    case Obstacle::Kind::few_nodes:
      if (has_no_places(context.topology) && context.quorum.empty() && context.topology.nodes.size() == 1)
        return "add two machines, anywhere, and promote them";
      return fmt::format("too few nodes are available to give each of the {} its own, so add nodes first", all);
    case Obstacle::Kind::conflict: break;
  }
  return fmt::format(
      "no placement of the {} on the present nodes survives the loss of {} without making another failure worse", all,
      text::domain_name(obstacle.ids.front()));
}

bool recommends_new_site(const AdviceContext& context) {
  const Advice& advice = context.advice;
  const auto missed = [](const Arrangement& each) {
    return std::ranges::count_if(each.missed_goals, [](const std::string& goal) { return goal != "max_managers"; });
  };
  if (!context.new_site.empty()) return true;
  return advice.with_new_site && missed(advice.best) >= missed(advice.now) &&
         fatal_levels(context.topology, advice.best).size() >= fatal_levels(context.topology, advice.now).size();
}

std::string advice_words(const AdviceContext& context) {
  const Advice& advice = context.advice;
  if (recommends_new_site(context)) return change_and_gain(context, *advice.with_new_site);
  return change_words(context, advice.best).empty() ? obstacle_words(context) : change_and_gain(context, advice.best);
}

std::string reason_words(const AdviceContext& context) {
  const Advice& advice = context.advice;
  if (recommends_new_site(context)) return has_no_places(context.topology) ? "" : obstacle_words(context);
  if (change_words(context, advice.best).empty() || !advice.obstacle ||
      advice.obstacle->kind == Obstacle::Kind::everything)
    return "";
  if (advice.obstacle->kind != Obstacle::Kind::two_sites) return obstacle_words(context);
  return fmt::format("to survive the loss of any one {0}, it needs a third {0}", advice.obstacle->level);
}

}  // namespace planner::distribution
