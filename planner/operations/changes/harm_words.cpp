#include "planner/operations/changes/harm_words.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <vector>

#include "planner/analysis/application/part_words.hpp"
#include "planner/base/text/wording.hpp"

namespace planner::changes {
namespace {

using application::Cause;
using application::PartKind;
using stops::Harm;
using stops::HarmKind;

HarmWords words_of_outage(const Harm& harm, const std::string& nodes) {
  HarmWords words{fmt::format("Without {}, {}.", nodes, outage_clause(harm)),
                  "This shows what would keep it up: swarmplan report --live", harm.name};
  const PartKind kind = harm.part->kind;
  if (kind == PartKind::swarm || kind == PartKind::quorum) words.allow = "quorum:" + harm.name;
  if (kind == PartKind::swarm)
    words.fix = "Start or add managers first. Running tasks go on without a quorum, but Swarm replaces none.";
  if (kind == PartKind::quorum && harm.outcome.left < harm.part->members.needs)
    words.fix = "Start its other members first.";
  if (kind == PartKind::entry) words.fix = "This shows what would keep it up: swarmplan report";
  return words;
}

bool is_stranded(const Harm& harm) {
  return harm.kind == HarmKind::outage && harm.outcome.cause == Cause::pinned && !harm.outcome.by_choice();
}

}  // namespace

std::string outage_clause(const Harm& harm) {
  const application::Part& part = *harm.part;
  const application::Outcome& outcome = harm.outcome;
  const std::string name = part.kind == PartKind::service ? harm.name : application::part_name(part);
  if (part.kind == PartKind::swarm) return "the managers would have no quorum";
  if (outcome.state == application::State::unknown)
    return fmt::format("it is unknown whether {} works: {}", name, application::why_it_stops(harm.hit()));
  if (part.kind == PartKind::quorum && outcome.left < part.members.needs && outcome.cause != Cause::server &&
      outcome.cause != Cause::partition)
    return fmt::format("{} {} keep only {} of its {} members and needs {}", name,
                       outcome.by_choice() ? "might" : "would", outcome.left, part.members.total, part.members.needs);
  if (outcome.promised() && outcome.edges > 0)
    return "clients would get no answer until DNS drops " + application::edges_without_home(outcome);
  if (outcome.promised()) return name + " would be interrupted";
  return fmt::format("{} {} stop: {}", name, outcome.by_choice() ? "may" : "would",
                     application::why_it_stops(harm.hit()));
}

HarmWords words_of(const Harm& harm, const std::string& nodes, bool for_good) {
  const std::string& name = harm.name;
  switch (harm.kind) {
    case HarmKind::unseen_member:
      return {fmt::format("Without {}, {} needs a member that its settings name, and that does not run in this Swarm.",
                          nodes, name),
              "If that member runs elsewhere, declare the quorum with all its members under [quorums] in the spec.",
              "unseen:" + name};
    case HarmKind::last_replica:
      return {fmt::format("{} has no running replica outside {}, so it would be interrupted.", name, nodes),
              "Give it a replica on another node, if it can have one.", name};
    case HarmKind::job:
      return {fmt::format("A run of {} on {} would be stopped.", name, nodes), "Wait until it has ended.", name};
    case HarmKind::data_left:
      return {fmt::format("A task of {} would leave its {} behind on {}.", name, harm.detail, nodes),
              for_good ? "First move it to a node that stays."
                       : "First pin it to its node, so that it waits until the node is back.",
              "data:" + name};
    case HarmKind::data_unmounted:
      return {fmt::format("{} has its data in no mount, so it would lose it with its task on {}.", name, nodes),
              "Save the data, and mount a volume for it.", "data:" + name};
    case HarmKind::not_replaced:
      return {fmt::format("Swarm would not replace the task of {} on {}.", name, nodes),
              "Give it the restart condition any.", name};
    case HarmKind::node_lacks_data:
      return {fmt::format(fmt::runtime(harm.weight == stops::Weight::consent
                                           ? "{} waits for the node with its data, and would start empty on {}."
                                           : "{} may then start on {} without its data."),
                          name, nodes),
              "Bring that node back, or first copy the data.", "data:" + name};
    case HarmKind::node_has_data:
      return {fmt::format("{} may have left its data on {}.", name, nodes), "First save that data.", "data:" + name};
    case HarmKind::address:
      if (!harm.detail.empty())
        return {fmt::format("{} is a {} of your zone.", name, harm.detail),
                "First change the NS and glue records to the servers that remain or replace it, and wait until their "
                "TTL has passed.",
                ""};
      return {fmt::format("{} is a load balancer, and DNS may still send clients to it.", name),
              "First remove its address from your DNS records, in the same change that adds any new load balancer. "
              "Then wait until their TTL has passed.",
              "dns:" + name};
    case HarmKind::outage: return words_of_outage(harm, nodes);
    case HarmKind::no_room:
    case HarmKind::missed_goal:
    case HarmKind::data_in_target:
    case HarmKind::member_leaves:
      break;  // The order of a maintenance words the first two, and the others are refusals.
  }
  return {};
}

std::string why_refused(const stops::Outlook& outlook) {
  std::vector<std::string> reasons, stranded, unpinned;
  for (const Harm& harm : outlook.harms) {
    if (harm.weight != stops::Weight::refusal) continue;
    if (is_stranded(harm))
      stranded.push_back(harm.name);
    else if (harm.kind == HarmKind::node_lacks_data)
      unpinned.push_back(harm.name);
    else if (harm.kind == HarmKind::node_has_data)
      reasons.push_back(fmt::format("a task of {} waits for a node, and its data may be on this one", harm.name));
    else if (harm.kind == HarmKind::data_in_target)
      reasons.push_back(fmt::format("{} would lose its data: {}", harm.name, harm.detail));
    else if (harm.kind == HarmKind::member_leaves)
      reasons.push_back("it runs a member of the quorum " + harm.name);
    else
      reasons.push_back(outage_clause(harm));
  }
  if (!stranded.empty()) reasons.push_back("no other node may run " + text::enumerate(stranded));
  if (!unpinned.empty())
    reasons.push_back(fmt::format("{} could then start there without its data, instead of waiting for its own node",
                                  text::join(unpinned, " or ")));
  constexpr std::size_t kReasonsShown = 5;
  if (const std::size_t all = reasons.size(); all > kReasonsShown + 1) {
    reasons.resize(kReasonsShown);
    reasons.push_back(fmt::format("and for {} more reasons", all - kReasonsShown));
  }
  return fmt::format("{}", fmt::join(reasons, "; "));
}

}  // namespace planner::changes
