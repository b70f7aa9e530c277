#include "planner/analysis/application/part_words.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "planner/analysis/application/idle_managers.hpp"
#include "planner/base/text/wording.hpp"

namespace planner::application {
namespace {

std::string_view is_or_are(int count) { return count == 1 ? "is" : "are"; }

std::string why_a_quorum_stops(const PartOutcome& hit, std::string_view where) {
  const Part& part = *hit.part;
  const Outcome& outcome = hit.outcome;
  const bool managers = part.kind == PartKind::swarm;
  if (!part.members.needs_all.empty() && outcome.cause == Cause::too_few) return part.members.needs_all;
  if (part.members.total == 1) return managers ? "it has only one manager" : "it has only one member";
  const std::string needed = fmt::format("{} {} needed", part.members.needs, is_or_are(part.members.needs));
  const std::string all =
      fmt::format("{}{} {}", managers ? "" : "its ", part.members.total, managers ? "managers" : "members");
  if (outcome.cause == Cause::already)
    return fmt::format("{} of {} {} up, and {}", part.members.up, all, is_or_are(part.members.up), needed);
  const bool depends_on_copies =
      outcome.by_choice() && outcome.left_at_best < part.members.needs && part.members.needs_at_best > 0;
  if (outcome.cause == Cause::partition)
    return fmt::format("the network is partitioned, the largest side has {} of {}, and {}", outcome.left, all,
                       depends_on_copies ? "the others may hold the only current copies of some data" : needed);
  if (depends_on_copies)
    return fmt::format("{} of {} may be {}, and they may hold the only current copies of some data",
                       part.members.up - outcome.left, all, where);
  if (outcome.by_choice() && part.members.needs == part.members.total) return fmt::format("all {} must stay up", all);
  if (outcome.by_choice() && outcome.left == 0)
    return fmt::format("all {} may be {}, and {} must stay up", all, where, part.members.needs);
  if (outcome.by_choice())
    return fmt::format("{} of {} may be {}, and {} must stay up", part.members.up - outcome.left, all, where,
                       part.members.needs);
  return fmt::format("{} of {} {} left, and {}", outcome.left, all, is_or_are(outcome.left), needed);
}

std::string why_data_is_missing(const Part& part) {
  if (part.basis.hazard && part.basis.hazard->harm == model::Harm::comeback) return part.basis.hazard->why;
  if (!part.service.data.missing_mount.empty()) return part.service.data.what + ", so each new task starts empty";
  if (part.service.data.unmounted)
    return part.service.data.what + ", and without a named volume each new task starts empty";
  if (part.service.separate_data)
    return part.service.data.what + " on each of its nodes, and each task has data that the others lack";
  if (part.service.restarts_empty)
    return part.service.data.what + ", and Swarm starts it on another node without its data";
  return stackfile::left_behind_words(part.service.data);
}

std::string why_a_service_stops(const PartOutcome& hit) {
  const Part& part = *hit.part;
  if (part.is_member() && part.required) return "a client names only this member of its cluster";
  if (part.service.restart_blocker == RestartBlocker::no_swarm && hit.outcome.cause != Cause::server)
    return "no service host is left";
  switch (hit.outcome.cause) {
    case Cause::data: return why_data_is_missing(part);
    case Cause::pinned:
      if (part.service.restart_blocker == RestartBlocker::global && part.service.data.exclusive_volume)
        return "only the node that has its cluster volume runs a task";
      if (part.service.on_workers) return fmt::format("no worker is left, and {}", kWhyManagersAreIdle);
      return part.service.restart_blocker == RestartBlocker::label
                 ? "the input shows no other node with the label that it asks for"
                 : "no other node meets its constraints";
    case Cause::too_few:
      if (part.service.restart_blocker == RestartBlocker::used_up)
        return "it has used up its restart attempts, so Swarm does not replace its tasks";
      return part.service.restart_blocker == RestartBlocker::sealed
                 ? "a new task stays sealed until somebody unseals it"
                 : "its restart condition is none, so Swarm does not replace its tasks";
    default: return why_services_stop(hit.outcome.cause);
  }
}

std::string why_a_store_stops(const PartOutcome& hit, std::string_view where) {
  const Part& part = *hit.part;
  if (part.members.failover == model::Failover::manual)
    return fmt::format("its primary {} {}, and no standby takes over by itself",
                       hit.outcome.by_choice() ? "may be" : "is", where);
  if (part.fails_over())
    return fmt::format("its primary and all its standbys {} {}", hit.outcome.by_choice() ? "may be" : "are", where);
  if (part.members.total == 1) return "it has no copy in another location";
  return left_and_needed(hit.outcome.left, part.members.total, part.members.needs, "locations");
}

std::string why_it_is_unknown(const PartOutcome& hit) {
  const Part& part = *hit.part;
  const Cause cause = hit.outcome.cause;
  for (const std::optional<Uncertainty>* uncertainty :
       {&part.uncertainties.always, &part.uncertainties.if_lost, &part.uncertainties.if_restarted})
    if (*uncertainty && (*uncertainty)->cause == cause) return (*uncertainty)->why;
  switch (cause) {
    case Cause::not_checked: return part.basis.not_checked;
    case Cause::limit: return "there are too many such losses to try them all";
    case Cause::free_capacity: return "other tasks may have taken the room that its tasks need";
    case Cause::partition:
      if (part.fails_over()) return "the network is partitioned, and a primary that is only cut off does not fail over";
      return "the network is partitioned, and the leader of the managers may not reach its nodes";
    case Cause::endpoint: return part.basis.note;
    default:
      return (part.uncertainties.unsure && part.kind != PartKind::service) || part.members.unseen > 0
                 ? part.basis.note
                 : "no label says where some of its nodes are";
  }
}

}  // namespace

std::string part_name(const Part& part) {
  if (part.kind == PartKind::swarm) return "the Swarm";
  if (part.is_hosts()) return "the application";
  const bool named = part.kind == PartKind::quorum || (part.kind == PartKind::service && !part.stands_for_all);
  return named ? part.id : "the " + common_noun(part.id);
}

std::string headline_name(const Part& part) {
  const std::string name = part_name(part);
  return name == part.id ? name : text::upper(name);
}

std::string parts_in_short(const std::vector<const Part*>& parts) {
  std::vector<std::string> names, services;
  for (const Part* part : parts) {
    if (part->kind == PartKind::swarm)
      names.emplace_back("the managers");
    else if (part->kind == PartKind::entry && part->members.total == 0)
      continue;
    else if (part->is_hosts())
      names.emplace_back("the service hosts");
    else if (part->kind == PartKind::entry)
      names.emplace_back("the load balancers");
    else
      (part->kind == PartKind::service ? services : names).push_back(part_name(*part));
  }
  if (services.size() > 2) services = {fmt::format("{} services", services.size())};
  names.insert(names.end(), services.begin(), services.end());
  return text::enumerate(names);
}

std::string why_services_stop(Cause cause) {
  switch (cause) {
    case Cause::already: return "no replica is running";
    case Cause::no_managers: return "without a quorum of managers Swarm restarts no task";
    case Cause::data: return "their data stays where they ran";
    case Cause::server: return "the server of the network storage is lost";
    case Cause::partition: return "the managers no longer reach the nodes that are left";
    case Cause::free_capacity: return "the nodes that are left may have no room for a new task";
    case Cause::attempts: return "max_attempts may be used up while the lost nodes still seem alive";
    case Cause::volume:
      return "Swarm keeps a cluster volume for the task on the lost node for 24 hours, unless the volume has the scope "
             "multi and the sharing all";
    case Cause::pinned: return "no other node meets their constraints";
    default: return "Swarm does not replace their tasks with ones that work";
  }
}

std::string why_it_stops(const PartOutcome& hit, std::string_view where) {
  const Part& part = *hit.part;
  const Cause cause = hit.outcome.cause;
  if (const Part* through = hit.outcome.through) return fmt::format("requests come in through {}", through->id);
  if (hit.outcome.state == State::unknown) return why_it_is_unknown(hit);
  if (cause == Cause::no_home) return "DNS keeps sending clients to " + edges_without_home(hit.outcome);
  if (cause == Cause::no_answer) return "no load balancer is left in the regions that DNS may give to some clients";
  if (cause == Cause::no_failover) return "no service answers the health check, so DNS keeps the regions that are down";
  if (cause == Cause::name_servers) return "no DNS server is left, so clients do not find the load balancers";
  if (!part.checked()) return part.basis.not_checked;
  if (part.hindered() && cause == Cause::already) return part.basis.hazard->why;
  if (is_cut_off(hit)) return "its nodes are cut off from the managers, and it serves only those who still reach it";
  if (cause >= Cause::server || (cause == Cause::partition && !part.votes())) return why_services_stop(cause);
  switch (part.kind) {
    case PartKind::swarm:
    case PartKind::quorum: return why_a_quorum_stops(hit, where);
    case PartKind::service: return why_a_service_stops(hit);
    case PartKind::entry: return "no load balancer is left for the clients";
    default: return why_a_store_stops(hit, where);
  }
}

std::string edges_without_home(const Outcome& outcome) {
  if (outcome.edges == 1) return fmt::format("the edge {}, which reaches no home", outcome.edge);
  return fmt::format("{} and {}, which reach no home", outcome.edge, text::counted(outcome.edges - 1, "other edge"));
}

bool is_cut_off(const PartOutcome& hit) { return hit.outcome.stops() && hit.outcome.cut_off; }

std::string left_and_needed(int left, int members, int needs, std::string_view noun) {
  return fmt::format("{} of {} {} {} left, and {} {} needed", left, members, noun, is_or_are(left), needs,
                     is_or_are(needs));
}

std::string any_of_names(std::vector<std::string> names, std::string_view last) {
  constexpr std::size_t kNamed = 4;
  if (names.size() > kNamed + 1) {
    const std::size_t others = names.size() - kNamed;
    names.resize(kNamed);
    names.push_back(fmt::format("{}{} others", text::upper(last) == " AND " ? "" : "one of ", others));
  }
  return text::join(names, last);
}

}  // namespace planner::application
