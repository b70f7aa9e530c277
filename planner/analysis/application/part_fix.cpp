// A quorum that tolerates t members down survives the loss of any one domain of a level if none holds more than t. The
// fix is the first that applies: start what is down, add members, forbid sharing a node, spread, pin, move.
#include "planner/analysis/application/part_fix.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "planner/analysis/application/spots.hpp"
#include "planner/base/text/wording.hpp"

namespace planner::application {
namespace {

struct Asked {
  const model::Cluster& cluster;
  const Application& application;
  const Part& part;
  Losable lost;

  int tolerated() const { return part.members - part.needs; }
};

/// Up to `count` nodes without a member, workers first.
std::vector<std::string> free_nodes(const Asked& asked, const std::vector<SpotIndex>& members, int count) {
  const model::Topology& topology = asked.cluster.topology;
  std::vector<std::string> ids;
  for (const bool workers : {true, false})
    for (const SpotIndex index : asked.application.spots.indices()) {
      const Spot& spot = asked.application.spots[index];
      if (std::ssize(ids) < count && spot.pool && !spot.down && !topology.places[spot.place].edge &&
          (topology.pools[*spot.pool].role == model::Role::worker) == workers &&
          !std::ranges::binary_search(members, index))
        ids.push_back(id_of(asked.application, topology, {{}, index}));
    }
  return ids;
}

/// The services of which several tasks may be on one lost node, if one on each node is enough to survive the loss.
std::vector<std::string> services_to_limit(const Asked& asked, const Loss& loss) {
  std::vector<std::string> services;
  int taken = 0;
  for (const Group& group : asked.part.groups) {
    std::vector<SpotIndex> distinct = group.fixed;
    distinct.erase(std::unique(distinct.begin(), distinct.end()), distinct.end());
    int nodes = count_in(distinct, loss.down);
    bool shares = nodes < count_in(group.fixed, loss.down);
    for (const Branch& branch : group.branches) {
      const int here = count_in(asked.application.sets[branch.spots], loss.down);
      nodes += here;
      shares = shares || (here > 0 && branch.per_spot > 1);
    }
    taken += std::min(nodes, group.count);
    if (shares && std::ranges::find(services, group.services.empty() ? "" : group.services.front()) == services.end())
      services.insert(services.end(), group.services.begin(), group.services.end());
  }
  return taken <= asked.tolerated() ? services : std::vector<std::string>();
}

void place_members(const Asked& asked, const Outcome& outcome, Fix& fix) {
  const Part& part = asked.part;
  const bool known = is_determined(asked.application, part);
  const std::vector<SpotIndex> members = known ? member_spots(asked.application, part) : std::vector<SpotIndex>();
  fix.change = known ? Change::move : Change::pin;
  fix.count = known ? part.needs - outcome.left - (part.members - part.up) : part.members;
  fix.to = free_nodes(asked, members, fix.count);
  fix.services = asked.cluster.quorums[*part.quorum].services;
  if (std::ssize(fix.to) == fix.count) return;
  fix = {Change::add_nodes, fix.level, fix.from};
  fix.count = part.members;
}

void fix_quorum(const Asked& asked, const Loss& loss, const Outcome& outcome, Fix& fix) {
  const Part& part = asked.part;
  if (part.up < part.needs || outcome.left + part.members - part.up >= part.needs) {
    fix.change = Change::restore;
    fix.count = part.members - part.up;
  } else if (!part.needs_all.empty()) {
    fix.change = Change::add_copies;
  } else if (asked.tolerated() <= 0) {
    fix.change = Change::add_members;
    fix.count = std::max(3, part.needs + 1);
  } else if (fix.services = services_to_limit(asked, loss); !fix.services.empty()) {
    fix.change = Change::one_per_node;
    fix.count = part.members;
  } else if (asked.lost.domain) {
    fix.change = Change::spread;
  } else {
    place_members(asked, outcome, fix);
  }
}

Change change_for(const Part& part, Cause cause, bool of_place) {
  if (part.kind == Kind::swarm) return Change::none;
  if (cause == Cause::partition) return Change::add_link;
  if (part.kind == Kind::entry) return Change::add_entry;
  if (part.is_hosts()) return Change::add_hosts;
  if (cause == Cause::no_managers) return Change::keep_managers;
  if (part.is_member()) return Change::name_all;
  if (cause == Cause::server) return Change::move_storage;
  if (cause == Cause::room) return Change::add_room;
  if (cause == Cause::attempts) return Change::more_attempts;
  if (cause == Cause::data && !of_place && part.data.reach != stackfile::Reach::node) return Change::keep_near;
  if (part.kind != Kind::service || cause == Cause::data) return Change::replicate;
  if (part.tie == Tie::sealed && cause == Cause::too_few) return Change::unseal;
  return part.tie == Tie::no_restart ? Change::restart : Change::allow_more;
}

Fix fix_of(const Asked& asked, const Loss& loss) {
  const model::Topology& topology = asked.cluster.topology;
  Fix fix{Change::none, asked.lost.domain ? topology.domains[*asked.lost.domain].level : "node",
          id_of(asked.application, topology, asked.lost)};
  const Outcome outcome = outcome_of(asked.application, asked.part, loss);
  if (!outcome.stops()) return fix;
  if (asked.part.kind == Kind::quorum && outcome.cause <= Cause::too_few)
    fix_quorum(asked, loss, outcome, fix);
  else
    fix.change = change_for(asked.part, outcome.cause, asked.lost.domain.has_value());
  return fix;
}

std::string members_words(int count) { return text::number_word(count) + (count == 1 ? " member" : " members"); }

std::string pin_words(const Fix& fix, const Part& part) {
  if (fix.services.empty()) return fmt::format("name the zone or the host of each member of {}", part.id);
  const std::string where = "such as " + text::enumerate(fix.to);
  if (fix.services.size() > 1)
    return fmt::format(
        "give each member of {} a node of its own, {}: label these nodes, and constrain each service to one of them",
        part.id, where);
  return fmt::format("label {} nodes, {}, constrain {} to that label, and set max_replicas_per_node: 1",
                     text::number_word(fix.count), where, fix.services.front());
}

}  // namespace

Fix fix_for(const model::Cluster& cluster, const Application& application, const Part& part, const Losable& lost) {
  return fix_of({cluster, application, part, lost}, loss_of(application, lost));
}

std::string words_of(const Fix& fix, const Part& part) {
  const std::string name = part.kind == Kind::database || part.kind == Kind::storage || part.kind == Kind::entry
                               ? "the " + part.id
                               : part.id;
  switch (fix.change) {
    case Change::none: break;
    case Change::restore:
      return fmt::format("start the {} of {} that {} down or without a node",
                         fix.count == 1 ? "member" : members_words(fix.count), name, fix.count == 1 ? "is" : "are");
    case Change::add_members:
      return fmt::format("run {} with {}, each on a node of its own", name, members_words(fix.count));
    case Change::add_copies:
      return fmt::format(
          "change the settings of {}: with at least three members, give each the same vote, and keep three "
          "copies of the data, of which a write needs two",
          name);
    case Change::one_per_node:
      return fmt::format(
          "set max_replicas_per_node: 1 for {} (max_per_node in a spec), with at least {} nodes that may run it",
          text::enumerate(fix.services), text::number_word(fix.count));
    case Change::spread: return fmt::format("spread the members of {} over more {}", name, text::plural(fix.level));
    case Change::pin: return pin_words(fix, part);
    case Change::move:
      return fmt::format("move {} of {} from {} to {}", members_words(fix.count), name, fix.from,
                         text::enumerate(fix.to));
    case Change::add_nodes:
      return fmt::format("add nodes, so that each of the {} of {} has its own", members_words(fix.count), name);
    case Change::add_link:
      return fmt::format("add a link between {} that does not pass through {}",
                         part.votes() ? "the members of " + name : name + " and the managers", fix.from);
    case Change::allow_more: return fmt::format("let {} run outside {} too", name, fix.from);
    case Change::restart: return fmt::format("give {} a restart condition other than none", name);
    case Change::name_all:
      return fmt::format(
          "give the clients of {} all members of its cluster, or a proxy that follows them. If they find "
          "the others by themselves, declare what they use with `uses`",
          name);
    case Change::unseal:
      return fmt::format("give {} a seal block, so that it unseals itself, or run standbys on other nodes", name);
    case Change::replicate:
      return part.kind == Kind::service
                 ? fmt::format("replicate the data of {} to another {}, or keep it in storage that all nodes reach",
                               name, fix.level)
                 : fmt::format("replicate {} outside {}", name, fix.from);
    case Change::keep_managers:
      return fmt::format("place the managers so that they survive the loss of {}; Swarm then restarts {}", fix.from,
                         name);
    case Change::keep_near:
      return fmt::format(
          "constrain {0} to the {1} of its data, so that Swarm restarts it there. To survive the loss of "
          "that {1}, replicate the data to another",
          name, part.data.reach == stackfile::Reach::zone ? "zone" : "region");
    case Change::move_storage:
      return fmt::format("keep the data of {} on storage that does not depend on {}", name, fix.from);
    case Change::add_room:
      return fmt::format("add nodes outside {} that may run {}, or lower the reservations", fix.from, name);
    case Change::more_attempts: return fmt::format("remove max_attempts from the restart policy of {}", name);
    case Change::add_hosts: return fmt::format("add a service host outside {}", fix.from);
    case Change::add_entry: return fmt::format("add a load balancer outside {}", fix.from);
  }
  return "";
}

}  // namespace planner::application
