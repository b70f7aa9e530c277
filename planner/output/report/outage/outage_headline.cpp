// Builds the first lines of the report on an outage, which say what is down and what Docker says about it.
#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "planner/analysis/application/part_words.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/output/report/outage/outage_parts.hpp"
#include "planner/output/report/outage/outage_repairs.hpp"
#include "planner/output/report/steps/advice_steps.hpp"
#include "planner/output/report/verdict/live_state.hpp"
#include "planner/rules/wording/return_words.hpp"
#include "planner/rules/wording/start_fix.hpp"

namespace planner::report {
namespace {

constexpr std::size_t kNamesInLead = 3;
constexpr std::size_t kReasonsQuoted = 2;

void continue_with(Paragraph& paragraph, const std::string& sentence) {
  if (!sentence.empty()) paragraph.text += paragraph.text.empty() ? sentence : " " + sentence;
}

/// Says what is down. If the names are too many for the emphasized opening, they follow it.
Paragraph down_paragraph(const std::vector<std::string>& nodes, const std::vector<std::string>& services) {
  const auto verb = [](const std::vector<std::string>& names) { return names.size() == 1 ? "IS" : "ARE"; };
  if (nodes.size() <= kNamesInLead && services.size() <= kNamesInLead) {
    const std::vector<std::string>& first = nodes.empty() ? services : nodes;
    if (first.empty()) return {};
    const std::string more = nodes.empty() || services.empty()
                                 ? ""
                                 : fmt::format(", AND SO {} {}", verb(services), text::join(services, " AND "));
    return {"", fmt::format("{} {} DOWN{}.", text::join(first, " AND "), verb(first), more), "", 0};
  }
  std::vector<std::string> counts;
  Paragraph paragraph;
  for (const auto& [names, noun] : {std::pair(&nodes, "node"), std::pair(&services, "service")}) {
    if (names->empty()) continue;
    counts.push_back(text::upper(text::counted(static_cast<int>(names->size()), noun)));
    continue_with(paragraph,
                  fmt::format("The {}{} {}.", noun, names->size() == 1 ? " is" : "s are", few_names(*names)));
  }
  paragraph.lead = text::join(counts, " AND ") + " ARE DOWN.";
  return paragraph;
}

void add_short_services(const ServicesNow& services, Paragraph& paragraph) {
  if (services.empty()) return;
  const bool leads = paragraph.lead.empty();
  if (services.size() > 2) {
    if (leads) paragraph.lead = fmt::format("{} SERVICES ARE SHORT OF REPLICAS:", services.size());
    return continue_with(paragraph, few_names(service_names(services)) + (leads ? "." : " are short of replicas."));
  }
  for (const outage::ServiceNow* service : services) {
    const std::string count = fmt::format("has {} of {} replicas.", service->running, service->wanted);
    if (paragraph.lead.empty())
      paragraph.lead = service->name + " " + text::upper(count);
    else
      continue_with(paragraph, service->name + " " + count);
  }
}

std::string managers_sentence(const quorum::Quorum& now) {
  return fmt::format("{} of {} managers are up, so {} may fail.", now.up, now.managers,
                     now.tolerated == 0 ? "no other manager" : fmt::format("{} more", now.tolerated));
}

/// Adds the nodes for which the input does not show whether a machine is down.
void add_uncertain_nodes(const Damage& damage, Section& section) {
  if (!damage.unknown.empty())
    section.blocks.emplace_back(
        Paragraph{"Swarm gives such a node no new task. The input does not show whether it is joining or has failed.",
                  fmt::format("{} {} THE STATUS Unknown:", few_names(damage.unknown),
                              damage.unknown.size() == 1 ? "HAS" : "HAVE"),
                  "", 0});
  if (damage.old_entries.empty()) return;
  std::vector<std::string> names;
  for (const live::Node* node : damage.old_entries)
    if (std::ranges::count(names, node->hostname) == 0) names.push_back(node->hostname);
  section.blocks.emplace_back(Paragraph{
      "the node that is Down is probably stale, from before the machine joined the Swarm again.",
      fmt::format("{} {} LISTED AS Ready AND AS Down:", few_names(names), names.size() == 1 ? "IS" : "ARE"), "", 0});
}

/// Names the largest places whose nodes are all down: "The whole zone fra.c is down." A region with one zone is named
/// by the zone.
std::string whole_places_sentence(const model::Topology& topology) {
  const auto is_down = [&](const model::Place& place) {
    return place.level != model::Level::node && place.node_count > 0 &&
           std::ranges::all_of(model::pools_of(place), [&](auto pool) { return topology.pools[pool].down; });
  };
  std::vector<std::string> names;
  for (const model::Place& largest : topology.places) {
    if (!is_down(largest) || (largest.parent && is_down(topology.places[*largest.parent]))) continue;
    const model::Place* place = &largest;
    while (place->level < model::Level::zone && place->children.size() == 1)
      place = &topology.places[place->children.front()];
    if (place->level != model::Level::node)
      names.push_back(fmt::format("{} {}", model::name_of(place->level), place->id));
  }
  if (names.size() == 1) return fmt::format("The whole {} is down.", names.front());
  return names.empty() ? "" : fmt::format("All nodes in {} are down.", few_names(names));
}

/// The lost quorum and nodes that are all down have a paragraph of their own, which names the nodes.
void add_what_is_down(const Damage& damage, Section& section) {
  const std::optional<quorum::Quorum>& now = damage.facts.now;
  if (damage.lacks_quorum()) {
    section.blocks.emplace_back(Paragraph{fmt::format("{} of {} managers {} up, and {} are needed.", now->up,
                                                      now->managers, now->up == 1 ? "is" : "are", now->majority),
                                          "THIS SWARM HAS NO QUORUM:", "", 0});
    section.blocks.emplace_back(
        plain(fmt::format("{} {} down. Containers keep serving. Nothing is restarted, moved, scaled or deployed.",
                          few_names(damage.nodes), damage.nodes.size() == 1 ? "is" : "are")));
  } else if (damage.together) {
    section.blocks.emplace_back(
        Paragraph{damage.together->cause + ".",
                  damage.together->with_managers ? "ALL NODES ARE DOWN:" : "ALL WORKERS ARE DOWN:", "", 0});
  }
  std::vector<std::string> nodes = damage.lacks_quorum() ? std::vector<std::string>() : damage.nodes;
  if (damage.together && damage.together->with_managers) nodes.clear();
  if (damage.together)
    std::erase_if(nodes, [&](const auto& name) { return std::ranges::count(damage.workers, name) > 0; });
  Paragraph paragraph = down_paragraph(nodes, damage.services_down());
  if (!damage.together || !damage.together->with_managers)
    continue_with(paragraph, whole_places_sentence(damage.facts.cluster.topology));
  add_short_services(damage.short_of_replicas, paragraph);
  if (!damage.without_node.empty())
    continue_with(paragraph,
                  fmt::format("The constraints of {} allow no node that is up.", few_names(damage.without_node)));
  const bool leads = !paragraph.lead.empty();
  if (!leads) add_uncertain_nodes(damage, section);
  if (now && !damage.lacks_quorum()) continue_with(paragraph, managers_sentence(*now));
  if (leads || !paragraph.text.empty()) section.blocks.emplace_back(std::move(paragraph));
  if (leads) add_uncertain_nodes(damage, section);
}

void add_stopped_quorums(const Damage& damage, Section& section) {
  for (const application::Part* part : damage.stopped_quorums) {
    const std::string why =
        application::why_it_stops({part, {application::State::stops, application::Cause::already, part->members.up}});
    section.blocks.emplace_back(Paragraph{why + ".", part->id + " HAS STOPPED:", "", 0});
  }
}

void add_waiting_updates(const ServicesNow& services, Section& section) {
  if (services.empty()) return;
  section.blocks.emplace_back(Paragraph{"a new task is pending, and the old one still runs.",
                                        fmt::format("THE UPDATE OF {} IS WAITING:", few_names(service_names(services))),
                                        "", 0});
}

void add_completed(const ServicesNow& services, Section& section) {
  if (services.empty()) return;
  const bool one = services.size() == 1;
  section.blocks.emplace_back(Paragraph{
      fmt::format(
          "{} exited with code 0, and Swarm starts no other. The input does not show whether {} meant to run once.",
          one ? "its last task has" : "their last tasks have", one ? "it is" : "they are"),
      fmt::format("{} {} COMPLETED:", few_names(service_names(services)), one ? "HAS" : "HAVE"), "", 0});
}

void add_odd_managers(const Damage& damage, Section& section) {
  for (const Repair& repair : repairs_of(damage.report)) section.blocks.emplace_back(repair.state);
  if (const std::string words = rules::still_running_words(damage.facts); !words.empty())
    section.blocks.emplace_back(plain(words + "."));
  if (damage.voters.empty() || (damage.together && damage.together->with_managers)) return;
  std::vector<std::string> names;
  for (const live::Node* node : damage.voters) names.push_back(live::name_of(*node));
  section.blocks.emplace_back(
      Paragraph{few_names(names) + ". Such a manager runs no tasks, and this report counts its vote.",
                "DOWN BUT REACHABLE:", "", 0});
}

void add_restarted_empty(const ServicesNow& services, Section& section) {
  if (services.empty()) return;
  const outage::ServiceNow& first = *services.front();
  const bool certain = first.data == outage::LocalData::some;
  Paragraph paragraph{fmt::format("Swarm has restarted it on {}, and its {} on {}.", first.left->restarted_on,
                                  certain ? "data is" : "data may be", few_names(first.left->nodes)),
                      first.name + (certain ? " RUNS WITHOUT ITS DATA:" : " MAY RUN WITHOUT ITS DATA:"), "", 0};
  if (services.size() > 1)
    continue_with(paragraph, fmt::format("Swarm has also restarted {} on other nodes.",
                                         few_names(service_names({services.begin() + 1, services.end()}))));
  section.blocks.emplace_back(std::move(paragraph));
}

std::string reason_sentences(const ServicesNow& group) {
  const outage::ServiceNow& first = *group.front();
  const outage::TaskError* cause = rules::cause_of(first);
  std::string words = first.error.empty()
                          ? fmt::format("A task of {} stays New.", first.name)
                          : fmt::format("Docker says of {}: {}.", first.name, outage::quoted_error(first.error));
  if (cause != nullptr) words += " " + as_sentence(std::string(cause->meaning));
  if (group.size() > 1)
    words += fmt::format(" The same goes for {}.", few_names(service_names({group.begin() + 1, group.end()})));
  return words;
}

void add_reasons(const ServicesNow& troubled, Section& section) {
  ServicesNow explained, given_up, others;
  for (const outage::ServiceNow* service : troubled) {
    if (!service->error.empty() || service->unallocated) explained.push_back(service);
    if (service->given_up) given_up.push_back(service);
  }
  const std::vector<ServicesNow> groups = by_cause(explained);
  for (std::size_t i = 0; i < groups.size(); ++i)
    if (i < kReasonsQuoted)
      section.blocks.emplace_back(plain(reason_sentences(groups[i])));
    else
      others.insert(others.end(), groups[i].begin(), groups[i].end());
  if (!others.empty())
    section.blocks.emplace_back(
        plain(fmt::format("`swarmplan lint` has Docker's reasons for {}.", few_names(service_names(others)))));
  if (given_up.empty()) return;
  Paragraph paragraph =
      plain(fmt::format("Nothing restarts {}: {}.", given_up.front()->name, given_up.front()->given_up->why));
  if (given_up.size() > 1)
    continue_with(paragraph, fmt::format("Swarm has also given up on {}.",
                                         few_names(service_names({given_up.begin() + 1, given_up.end()}))));
  section.blocks.emplace_back(std::move(paragraph));
}

void add_explanations(const Damage& damage, Section& section) {
  std::set<const text::Finding*> said;
  for (const outage::ServiceNow* service : damage.troubled()) {
    if (said.size() == kReasonsQuoted) return;
    if (const text::Finding* finding = explanation_of(damage, *service);
        finding != nullptr && said.insert(finding).second)
      section.blocks.emplace_back(plain(fmt::format("Error {}: {}.", finding->rule, finding->message)));
  }
}

}  // namespace

Section outage_headline(const Damage& damage) {
  Section section{"", {}, Purpose::verdict};
  add_what_is_down(damage, section);
  add_stopped_quorums(damage, section);
  add_restarted_empty(damage.restarted_empty, section);
  add_waiting_updates(damage.updates_waiting, section);
  add_completed(damage.completed, section);
  add_odd_managers(damage, section);
  add_reasons(damage.troubled(), section);
  add_explanations(damage, section);
  for (Block& remark : remarks_section(*damage.facts.dump).blocks) section.blocks.push_back(std::move(remark));
  return section;
}

}  // namespace planner::report
