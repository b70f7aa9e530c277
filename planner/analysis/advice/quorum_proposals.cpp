// Proposes fixes that put the members of a data quorum where distribution/quorum_advice recommends.
#include <fmt/format.h>

#include <algorithm>
#include <tuple>

#include "planner/analysis/advice/proposals.hpp"
#include "planner/analysis/distribution/manager_advice.hpp"
#include "planner/analysis/distribution/quorum_advice.hpp"
#include "planner/base/docker/node_match.hpp"
#include "planner/base/model/edit_topology.hpp"
#include "planner/base/model/node_labels.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"

namespace planner::advice {
namespace {

using distribution::QuorumAdvice;
using distribution::QuorumCandidates;

/// Describes a service whose tasks are members of the quorum.
struct MemberService {
  std::size_t index = 0;
  const application::Part* part = nullptr;
  std::vector<std::string> now = {};  // The tasks are on these nodes now, if that is known.
  std::vector<std::string> nodes = {};
  bool crowded = false;  // Another member is on the same assumed node, because both require the same labels.
};

bool can_be_placed(const ProposalContext& context) {
  const application::Part& part = context.part;
  return part.kind == application::PartKind::quorum && part.members.total > part.members.needs &&
         !part.uncertainties.suspected && (part.members.up == part.members.total || !context.cluster().live);
}

std::optional<QuorumAdvice> advise_in(const ProposalContext& context, const QuorumCandidates& candidates) {
  std::optional<QuorumAdvice> found = distribution::advise_on_quorum(context.cluster(), context.now.application,
                                                                     context.now.verdict, context.part, candidates);
  const bool fits =
      found && (!found->advice.obstacle || found->advice.obstacle->kind != distribution::Obstacle::Kind::few_nodes);
  return fits ? found : std::nullopt;
}

/// Returns the best advice among three sets of nodes, and prefers the smaller set: the nodes that the members may use
/// today, all nodes that they could use, and those together with new nodes.
std::optional<QuorumAdvice> best_placement(const ProposalContext& context, const QuorumCandidates& usable) {
  const model::Topology& topology = context.topology();
  QuorumCandidates today{usable.members, {}}, grown{usable.members, usable.pools, true};
  for (const model::NodeIndex node : nodes_of(context))
    if (usable.pools.contains(topology.nodes[node].pool)) today.pools.insert(topology.nodes[node].pool);
  for (const model::PoolIndex pool : topology.pools.indices())
    if (topology.pools[pool].in_swarm && !context.cluster().residency) grown.pools.insert(pool);
  const auto rank = [](const QuorumAdvice& each) {
    return std::pair(each.advice.best.missed_goals.size(), each.advice.best.fatal.size());
  };
  std::optional<QuorumAdvice> best;
  for (const QuorumCandidates* candidates : std::initializer_list<const QuorumCandidates*>{&today, &usable, &grown}) {
    if (candidates->grows && !context.can_add_workers()) break;
    if (best && rank(*best) <= std::pair(std::size_t{0}, context.now.verdict.whole.size())) break;
    std::optional<QuorumAdvice> found = advise_in(context, *candidates);
    if (found && (!best || rank(*found) < rank(*best))) best = std::move(found);
  }
  return best;
}

/// In each place the nodes with a member come first, then idle workers, then new ones.
std::vector<std::string> choose_nodes(const ProposalContext& context, const QuorumCandidates& candidates,
                                      const QuorumAdvice& seats, Edit& edit) {
  const model::Topology& topology = context.topology();
  const std::set<model::NodeIndex> in_use = distribution::nodes_in_use(context.now.application);
  const std::vector<model::NodeIndex> eligible = nodes_of(context);
  const auto holds = [&](model::NodeIndex node) {
    return std::ranges::count(candidates.members, application::HostIndex(node.value())) > 0;
  };
  std::vector<std::string> names;
  for (std::size_t bucket = 0; bucket < seats.bucketed.places.size(); ++bucket) {
    const auto count = at(seats.advice.best.counts[bucket]);
    std::vector<model::NodeIndex> nodes =
        count > 0 ? seats.bucketed.places[bucket].nodes : std::vector<model::NodeIndex>();
    std::erase_if(nodes,
                  [&](auto node) { return !holds(node) && !candidates.pools.contains(topology.nodes[node].pool); });
    std::ranges::stable_sort(nodes, {}, [&](model::NodeIndex node) {
      return std::tuple(!holds(node), !std::ranges::binary_search(eligible, node),
                        model::role_of(topology, node) != model::Role::worker, context.claims_on(node),
                        in_use.contains(node));
    });
    for (std::size_t i = 0; i < count; ++i)
      names.push_back(i < nodes.size() ? topology.nodes[nodes[i]].id
                                       : add_node(context, seats.bucketed.places[bucket].place,
                                                  topology.pools[*candidates.pools.rbegin()], nullptr, edit));
  }
  return names;
}

/// Returns the member services, or nothing if the placement of one of them cannot be changed.
std::vector<MemberService> member_services(const ProposalContext& context) {
  const application::Application& all = context.now.application;
  std::vector<MemberService> members;
  for (const application::Part& part : all.parts) {
    if (!part.is_member() || part.quorum != context.part.quorum) continue;
    const std::size_t index = *context.index.service(part.id);
    const model::Service& service = context.cluster().services[index];
    if (service.per_zone || service.strict_zone || service.listed) return {};
    MemberService& member = members.emplace_back(MemberService{index, &part});
    if (part.checked() && application::is_determined(all, part))
      for (const application::HostIndex host : application::member_hosts(all, part))
        if (const auto node = all.hosts[host].node) member.now.push_back(context.topology().nodes[*node].id);
  }
  return members;
}

/// Members stay where they are, as far as their nodes are among the chosen ones.
void hand_out(std::vector<std::string> free, std::vector<MemberService>& members) {
  for (MemberService& member : members)
    for (const std::string& node : member.now)
      if (std::erase(free, node) > 0) member.nodes.push_back(node);
  auto next = free.begin();
  for (MemberService& member : members)
    while (std::ssize(member.nodes) < member.part->members.total && next != free.end()) member.nodes.push_back(*next++);
}

/// Returns true for a constraint on a label that all these nodes meet. Without a layout, the user chooses such nodes.
bool can_stay(const ProposalContext& context, const model::Text& text, const std::vector<std::string>& names) {
  const model::Topology& topology = context.topology();
  const std::optional<docker::Constraint> constraint = docker::parse_constraint(*text);
  if (!constraint || !constraint->key.starts_with("node.labels.") || topology.labels_unknown) return false;
  return !context.cluster().has_layout() || std::ranges::all_of(names, [&](const std::string& name) {
    const auto node = std::ranges::find(topology.nodes, name, &model::Node::id);
    return node != topology.nodes.end() &&
           docker::holds(*constraint,
                         docker::label_of(model::labels_of_pool(topology, node->pool, context.nodes.levels),
                                          constraint->key.substr(constraint->key.find('.', 5) + 1)));
  });
}

/// Returns false if the service is pinned to these nodes already.
bool pin(const ProposalContext& context, const MemberService& member, bool by_name, Edit& edit) {
  const model::Service& service = context.cluster().services[member.index];
  const bool picked = std::ranges::any_of(service.constraints, stackfile::picks_nodes);
  const bool apart = service.is_global() || member.part->members.total == 1 || service.max_per_node == 1;
  if (picked && apart && !member.crowded && std::ranges::is_permutation(member.now, member.nodes) &&
      !member.part->service.leaves_data)
    return false;
  ServiceEdit& change = edit.services[member.index];
  for (const model::Text& each : service.constraints)
    if (stackfile::picks_nodes(each) && !can_stay(context, each, member.nodes)) change.dropped.push_back(each);
  if (!apart) limit_to_one_per_node(service, change);
  change.runs_on = member.nodes;
  if (by_name) {
    change.added = {"node.hostname == " + member.nodes.front()};
    return true;
  }
  edit.labels.push_back({label_for_data(context.cluster(), context.index, service), "true", member.nodes});
  change.added = {fmt::format("node.labels.{} == true", edit.labels.back().key)};
  return true;
}

std::string how_members_move(const ProposalContext& context) {
  const std::string& system = context.cluster().quorums[*context.part.quorum].system;
  return fmt::format(
      "a member that moves starts without its data: replace one member at a time, with the commands of {}",
      system.empty() ? "its system" : system);
}

/// Says which members move, or may do so. The text is empty if all stay with their data.
std::string data_words(const ProposalContext& context, const std::vector<MemberService>& members) {
  std::vector<std::string> moves;
  bool unknown = false;
  for (const MemberService& member : members) {
    std::vector<std::string> left = member.now, reached;
    for (const std::string& node : member.nodes)
      if (const auto stays = std::ranges::find(left, node); stays != left.end())
        left.erase(stays);
      else
        reached.push_back(node);
    unknown = unknown || (member.now.empty() && member.part->service.data.may_stay_behind());
    if (left.empty()) continue;
    moves.push_back(!context.cluster().has_layout() ? member.part->id + " to another node"
                                                    : fmt::format("{} from {} to {}", member.part->id,
                                                                  text::enumerate(left), text::enumerate(reached)));
  }
  return then(moves.empty() ? "" : "this moves " + text::enumerate(moves),
              unknown ? fmt::format("if {} already runs, prefer the nodes that have its data", context.part.id) : "");
}

}  // namespace

bool pin_members(const ProposalContext& context, Advice& advice) {
  const model::Cluster& cluster = context.cluster();
  if (!can_be_placed(context) || !cluster.quorums[*context.part.quorum].members.empty() ||
      cluster.control != model::Control::centralized)
    return false;
  std::vector<MemberService> members = member_services(context);
  const auto may_be_pinned = [&](const MemberService& each) {
    return cluster.topology.labels_unknown && each.now.empty() &&
           std::ranges::any_of(cluster.services[each.index].constraints, stackfile::picks_nodes);
  };
  if (members.empty() || std::ranges::any_of(members, may_be_pinned)) return false;
  for (MemberService& member : members)
    member.crowded = !cluster.has_layout() && !member.now.empty() &&
                     std::ranges::count(members, member.now, &MemberService::now) > 1;
  const QuorumCandidates candidates =
      distribution::candidates_of_quorum(cluster, context.nodes, context.now.application, context.part);
  const std::optional<QuorumAdvice> seats =
      candidates.pools.empty() ? std::nullopt : best_placement(context, candidates);
  if (!seats) return false;
  hand_out(choose_nodes(context, candidates, *seats, advice.edit), members);
  // Without labels in the input, only host names let the evaluator see the zones.
  const bool by_name = cluster.topology.labels_unknown && members.size() == at(context.part.members.total) &&
                       !context.now.verdict.levels.empty();
  std::vector<std::string> pinned, staying;
  for (const MemberService& member : members)
    if (pin(context, member, by_name, advice.edit))
      pinned.push_back(fmt::format("{} to {}", member.part->id, text::enumerate(member.nodes)));
    else
      staying.push_back(member.part->id);
  if (pinned.empty() || (!advice.edit.nodes.empty() && !context.can_add_workers())) return false;
  const std::string words =
      cluster.has_layout()
          ? fmt::format("keep the members of {} apart: constrain {}", context.part.id,
                        text::join(pinned, members.size() == at(context.part.members.total) ? " and " : ", and "))
          : fmt::format("give each member of {} a node of its own", context.part.id);
  std::set<std::string> dropped;
  for (const auto& [index, change] : advice.edit.services)
    for (const model::Text& each : change.dropped) dropped.insert(*each);
  advice.action = then(new_nodes_words(cluster.topology, advice.edit), words);
  if (!staying.empty() && !cluster.has_layout())
    advice.details = fmt::format("leave {} as it is, and choose other nodes for the rest", text::enumerate(staying));
  if (!dropped.empty())
    advice.details =
        then(advice.details, fmt::format("this replaces the constraint{} {}", dropped.size() == 1 ? "" : "s",
                                         text::enumerate({dropped.begin(), dropped.end()})));

  const auto may_move = [](const MemberService& each) { return !std::ranges::is_permutation(each.now, each.nodes); };
  if (std::ranges::any_of(members, may_move)) advice.caution = how_members_move(context);
  advice.details = then(advice.details, data_words(context, members));
  return true;
}

bool move_outside_members(const ProposalContext& context, Advice& advice) {
  const model::Topology& topology = context.topology();
  if (!can_be_placed(context)) return false;
  const model::DataQuorum& quorum = context.cluster().quorums[*context.part.quorum];
  if (!quorum.services.empty()) return false;
  const QuorumCandidates candidates =
      distribution::candidates_of_quorum(context.cluster(), context.nodes, context.now.application, context.part);
  const std::optional<QuorumAdvice> seats = advise_in(context, candidates);
  if (!seats) return false;
  const bool on_nodes = std::ranges::all_of(quorum.members, [](const auto& each) { return each.node.has_value(); });
  distribution::Counts open = seats->advice.best.counts;
  std::vector<std::string>&names = advice.edit.members[*context.part.quorum], left, reached;
  for (const application::HostIndex index : candidates.members) {
    const application::MemberHost& host = context.now.application.hosts[index];
    const std::string& name = host.node ? topology.nodes[*host.node].id : topology.places[host.place].id;
    int& free =
        open[at(host.node ? seats->bucketed.bucket_of[*host.node] : seats->bucketed.bucket_outside.at(host.place))];
    const bool stays = free > 0 && !(host.node && std::ranges::count(names, name) > 0);
    (stays ? names : left).push_back(name);
    free -= stays ? 1 : 0;
  }
  for (std::size_t bucket = 0; bucket < open.size(); ++bucket)
    for (const distribution::BucketPlace& place = seats->bucketed.places[bucket]; open[bucket]-- > 0;) {
      const auto node = std::ranges::find_if(
          place.nodes, [&](model::NodeIndex each) { return std::ranges::count(names, topology.nodes[each].id) == 0; });
      names.push_back(on_nodes && node != place.nodes.end() ? topology.nodes[*node].id
                                                            : topology.places[place.place].id);
      reached.push_back(names.back());
    }
  const int moved = static_cast<int>(reached.size());
  advice.action =
      fmt::format("move {} of {}{} to {}", moved == 1 ? "one member" : text::counted(moved, "member"), quorum.id,
                  left.empty() ? "" : " from " + text::enumerate(left), text::enumerate(reached));
  advice.caution = how_members_move(context);
  return moved > 0;
}

}  // namespace planner::advice
