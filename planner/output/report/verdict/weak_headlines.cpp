// Builds the headlines on the parts that a single loss stops. Each names the loss, and what then happens to the part.
#include <fmt/format.h>

#include <algorithm>
#include <span>

#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/output/report/story/application_words.hpp"
#include "planner/output/report/story/input_words.hpp"
#include "planner/output/report/verdict/goal_headlines.hpp"
#include "planner/output/report/verdict/verdict_sections.hpp"

namespace planner::report {
namespace {

constexpr std::size_t kWeakHeadlines = 3;  // The managers get a headline even beyond this limit.
constexpr std::size_t kLostNodesNamed = 3;

void add_weak_line(Section& section, std::string lead, const std::string& clause) {
  section.blocks.emplace_back(Paragraph{clause + ".", std::move(lead), "", 0});
}

bool is_node_of_part(const ReportContext& context, const Weakness& weak) {
  return stops_with_its_node(weak) && !names_the_loss(context, weak);
}

/// Services that stop for the same reason share a sentence.
bool share_a_headline(const Weakness& a, const Weakness& b) {
  const auto kind = [](const Weakness& each) {
    const application::Part& part = *each.hit.part;
    return std::tuple(each.level, each.hit.outcome.cause, comes_back_empty(each), part.service.separate_data,
                      stops_with_its_node(each));
  };
  return a.hit.part->kind == application::PartKind::service && b.hit.part->kind == application::PartKind::service &&
         kind(a) == kind(b);
}

std::string why_several_stop(const Weakness& first) {
  if (first.hit.part->service.separate_data) return "each of their tasks has data that the others lack";
  if (comes_back_empty(first)) return "Swarm starts each of them again without its data";
  return why_services_stop(first.hit.outcome.cause);
}

void add_headline(const ReportContext& context, const std::vector<const Weakness*>& group, Section& section) {
  const Weakness& first = *group.front();
  std::vector<std::string> names;
  bool named = names_the_loss(context, first);
  for (const Weakness* each : group) {
    names.push_back(headline_name(*each->hit.part));
    named = named && each->lost == first.lost && !each->hit.outcome.by_choice();
  }
  const std::string why = group.size() == 1 ? why_it_stops(first.hit, same_place(first)) : why_several_stop(first);
  if (first.hit.part->kind == application::PartKind::swarm)
    add_weak_line(
        section,
        fmt::format(
            "THE SWARM {} IF {} FAILS:", text::upper(state_words(named ? "quorum-lost" : "quorum-at-risk").verb),
            named ? any_of_names(text::domain_names(first.lost), " OR ") : "ONE " + text::upper(first.level)),
        why);
  else if (named)
    add_weak_line(section,
                  fmt::format("LOSING {} STOPS {}:", any_of_names(text::domain_names(first.lost), " OR "),
                              any_of_names(names, " and ")),
                  why);
  else if (stops_with_its_node(first))
    add_weak_line(section, fmt::format("LOSING THE NODE OF {} STOPS THAT SERVICE:", any_of_names(names, " or ")), why);
  else
    add_weak_line(
        section, fmt::format("LOSING ONE {} MAY STOP {}:", text::upper(first.level), any_of_names(names, " or ")), why);
}

/// Swarm makes a volume where it is missing, but no directory for a bind mount.
std::string how_it_comes_back(const application::Part& part) {
  if (part.basis.hazard && !part.in_doubt()) return part.basis.hazard->why;
  if (!part.service.data.missing_mount.empty()) return part.service.data.what;
  if (part.service.data.unmounted) return "it has no named volume for its data";
  if (part.service.data.staying.empty()) return "Swarm starts it on another node without its data";
  if (part.service.data.path.empty()) return "Swarm restarts it on another node with an empty volume";
  return fmt::format("Swarm starts it on another node that has the path {}, without the files in it",
                     part.service.data.path);
}

/// Returns a clause on what the loss does to the weakest part.
std::string what_happens_to(const ReportContext& context, const Weakness& weak) {
  const application::Part& part = *weak.hit.part;
  const bool certain = names_the_loss(context, weak) || is_node_of_part(context, weak);
  const std::string matters = why_it_matters(context.facts.application, part);
  const std::string and_matters = matters.empty() ? "" : "; " + matters;
  const bool own_data = !part.is_member() && weak.hit.outcome.cause == application::Cause::data;
  if (own_data && part.service.separate_data)
    return fmt::format(
        "each task of {} keeps its own data ({}){}. The tasks have different data even now, and the data of a lost "
        "node is unavailable",
        part.id, part.service.data.what, and_matters);
  if (own_data && part.service.restarts_empty) return how_it_comes_back(part) + and_matters;
  if (own_data && part.service.data.reach == stackfile::DataReach::node)
    return fmt::format("{} keeps its data {} ({}){}{}", part.id, certain ? "there" : "on one node",
                       part.service.data.what, and_matters,
                       !part.service.pinned ? ""
                       : guesses_labels(context, weak)
                           ? ". It waits until that node is back, if no other node has its label"
                           : ". It waits until that node is back");
  if (weak.hit.outcome.cause == application::Cause::pinned && guesses_labels(context, weak))
    return fmt::format("{} stops if no other node meets its constraints, and the input does not show that one does{}",
                       part.id, and_matters);
  return fmt::format("{} {}, because {}{}", part_name(part), word_for(certain ? State::stops : State::may_stop),
                     why_it_stops(weak.hit, same_place(weak)), and_matters);
}

/// Says what happens to the weakest part, with the dependencies that make it matter. The text follows `headline`.
std::string weakest_part_words(const ReportContext& context, const Weakness& weak, const std::string& headline) {
  const std::string& id = weak.hit.part->id;
  std::vector<std::string> clauses;
  const auto stops_with = [&](const std::string& loss) {
    clauses.push_back(headline.find(" MAY STOP ") == std::string::npos ? "It stops with the loss of " + loss
                                                                       : fmt::format("If that is {}, it stops", loss));
  };
  if (is_node_of_part(context, weak)) stops_with("the node of " + id);
  if (names_the_loss(context, weak) &&
      !headline.starts_with("LOSING " + any_of_names(text::domain_names(weak.lost), " OR ") + " "))
    stops_with(any_of_names(text::domain_names(weak.lost), " or "));
  if (comes_back_empty(weak)) clauses.push_back(id + " comes back empty");
  const std::string what = what_happens_to(context, weak) + ".";
  if (!clauses.empty()) return text::join(clauses, ", and ") + ": " + what;
  return what.starts_with(id + " ") ? what : text::upper(what.substr(0, 1)) + what.substr(1);
}

/// Returns true for the replicas of one service that a deploy puts on a node each, and of which one may be lost.
bool is_apart_as_deployed(const ReportContext& context, const Weakness& weak) {
  const application::Part& part = *weak.hit.part;
  if (part.kind != application::PartKind::quorum || part.members.groups.size() != 1 ||
      part.members.up <= part.members.needs || part.uncertainties.if_lost || part.uncertainties.always ||
      !weak.hit.outcome.by_choice() || weak.hit.outcome.cause != application::Cause::too_few)
    return false;
  const application::Group& group = part.members.groups.front();
  const auto has_spread = [&](const model::Service& service) {
    return service.declared_name() == group.services.front() && !service.preferences.empty();
  };
  return group.services.size() == 1 && group.count == part.members.up && !group.free_capacity &&
         std::ssize(application::most_on_hosts(context.facts.application, part)) >= part.members.up &&
         std::ranges::none_of(context.facts.stack.services, has_spread);
}

/// Adds a headline and returns true if the only weakness is that the members of quorums may later end up on one node.
bool add_as_deployed(const ReportContext& context, Section& section) {
  const application::Verdict& verdict = context.verdict;
  const auto is_apart = [&](const Weakness& weak) { return is_apart_as_deployed(context, weak); };
  if (verdict.weaknesses.empty() || !verdict.levels.empty() || !verdict.stopped.empty() || !verdict.unchecked.empty() ||
      !std::ranges::all_of(verdict.weaknesses, is_apart))
    return false;
  std::vector<std::string> names;
  names.reserve(verdict.weaknesses.size());
  for (const Weakness& weak : verdict.weaknesses) names.push_back(weak.hit.part->id);
  add_weak_line(
      section, "AFTER AN OUTAGE, LOSING ONE NODE MAY STOP THE APPLICATION:",
      fmt::format("it survives as deployed, because Swarm starts the members of {} on different nodes. But while a "
                  "node is away, two members can end up on one node, and they do not move back",
                  any_of_names(names, " and ")));
  return true;
}

/// Adds a headline that gives the verdict both for shared folders and for local ones.
void add_shared_question(const ReportContext& context, Section& section) {
  const advice::SharedFolders& shared = context.facts.unless_shared;
  std::vector<std::string> names, option;
  names.reserve(context.verdict.weaknesses.size());
  for (const Weakness& weak : context.verdict.weaknesses) names.push_back(weak.hit.part->id);
  for (const std::string& path : shared.paths) option.insert(option.end(), {"--shared", path});
  const bool one = names.size() == 1;
  std::string back = shared.down_s > 0 ? ": it " + application::pauses_for(shared.down_s) : "";
  if (application::database_fails_over(context.verdict)) back += ", apart from the time of a failover of the database";
  add_weak_line(
      section, fmt::format("IT DEPENDS ON WHETHER ALL NODES SHARE {}.", text::enumerate(shared.paths)),
      fmt::format(
          "If they do, the application survives the loss of {}{}. If they do not, it stops: on another node, {} {} "
          "back empty, or not at all if the directory is missing there",
          largest_losses_by_name(context, "any "), back, any_of_names(names, " and "), one ? "comes" : "come"));
  std::ranges::move(condition_blocks("With shared storage, it survives only if", shared.conditions),
                    std::back_inserter(section.blocks));
  if (context.is_short()) return;  // The steps of the short report cover both cases.
  section.blocks.emplace_back(plain("The rest of this report is for local disks. If it is network storage, run:"));
  section.blocks.emplace_back(
      Command{fmt::format("swarmplan report {} {}", input_words(context.facts), text::shell_command(option))});
}

/// Adds a headline for each group of parts that stop alike, and names the parts beyond `most` headlines.
void add_headlines(const ReportContext& context, std::span<const Weakness* const> weak, std::size_t most,
                   Section& section) {
  std::vector<std::vector<const Weakness*>> groups;
  for (const Weakness* each : weak) {
    const auto group = std::ranges::find_if(groups, [&](const auto& of) { return share_a_headline(*of[0], *each); });
    (group == groups.end() ? groups.emplace_back() : *group).push_back(each);
  }
  std::vector<std::string> others;
  for (std::size_t i = 0; i < groups.size(); ++i) {
    if (i < most || groups[i].front()->hit.part->kind == application::PartKind::swarm)
      add_headline(context, groups[i], section);
    else
      for (const Weakness* each : groups[i]) others.push_back(part_name(*each->hit.part));
  }
  if (!others.empty())
    section.blocks.emplace_back(plain("A single loss may also stop " + any_of_names(others, " or ") + "."));
}

/// Every length of the report has the same headline on the application.
void add_weak_application(const ReportContext& context, const std::vector<const Weakness*>& weak, Section& section) {
  Paragraph first = weak_parts_in_short(context, weak);
  if (!context.is_short()) first.text = weakest_part_words(context, *weak.front(), first.lead);
  section.blocks.emplace_back(std::move(first));
  if (!context.is_short()) add_headlines(context, std::span(weak).subspan(1), kWeakHeadlines - 1, section);
}

}  // namespace

bool names_the_loss(const ReportContext& context, const Weakness& weak) {
  return !weak.hit.outcome.by_choice() &&
         (weak.level != "node" || (weak.lost.size() <= kLostNodesNamed && has_node_names(context, weak)));
}

bool guesses_labels(const ReportContext& context, const Weakness& weak) {
  const model::Cluster& cluster = context.facts.cluster;
  return is_node_of_part(context, weak) && (!cluster.has_layout() || cluster.topology.labels_unknown);
}

std::string same_place(const Weakness& weak) {
  return weak.level == "node" ? "on the same node" : "in the same " + weak.level;
}

bool every_node_is_fatal(const ReportContext& context) {
  return std::ranges::any_of(context.verdict.any_node,
                             [](const PartOutcome& hit) { return hit.outcome.state == State::stops; });
}

bool comes_back_empty(const Weakness& weak) {
  return weak.hit.part->service.restarts_empty && weak.hit.outcome.cause == application::Cause::data &&
         !weak.hit.part->service.separate_data && !weak.hit.part->is_member();
}

bool stops_with_its_node(const Weakness& weak) {
  const application::Part& part = *weak.hit.part;
  const application::Cause cause = weak.hit.outcome.cause;
  const bool stays = cause == application::Cause::pinned || cause == application::Cause::too_few ||
                     (cause == application::Cause::data && part.service.data.reach == stackfile::DataReach::node);
  return weak.level == "node" && weak.hit.outcome.stops() && part.kind == application::PartKind::service &&
         !part.stands_for_all && (part.members.up == 1 || part.service.pinned) && !part.service.separate_data && stays;
}

bool has_node_names(const ReportContext& context, const Weakness& weak) {
  const model::Cluster& cluster = context.facts.cluster;
  if (cluster.has_layout()) return weak.hit.part->fatal.nodes.size() >= weak.lost.size();
  return std::ranges::all_of(
      weak.lost, [&](const std::string& name) { return std::ranges::binary_search(cluster.named_hosts, name); });
}

void add_weaknesses(const ReportContext& context, Section& section) {
  if (!context.facts.unless_shared.paths.empty()) return add_shared_question(context, section);
  if (add_as_deployed(context, section)) return;
  const bool whole = has_application(context.facts.cluster);
  std::vector<const Weakness*> managers, others;
  for (const Weakness& each : context.verdict.weaknesses)
    if (each.hit.outcome.stops() && !is_beyond_goals(context, *each.hit.part))
      (whole && each.hit.part->kind == application::PartKind::swarm ? managers : others).push_back(&each);
  if (!whole) return add_headlines(context, others, kWeakHeadlines, section);
  // The managers have a headline of their own, and it comes first if they are the weakest part.
  const bool managers_first = !managers.empty() && managers.front() == context.verdict.weaknesses.data();
  if (managers_first) add_headline(context, managers, section);
  if (!others.empty()) add_weak_application(context, others, section);
  if (!managers.empty() && !managers_first) add_headline(context, managers, section);
}

}  // namespace planner::report
