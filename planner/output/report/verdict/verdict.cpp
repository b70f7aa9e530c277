// The first lines of a report: what does not work, what stops first, and what survives.
// Among parts that the same level stops, the managers and the entry are named first, and then the others by Importance.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <map>

#include "planner/analysis/capacity/capacity_words.hpp"
#include "planner/analysis/quorum/unplaced_managers.hpp"
#include "planner/base/model/service_origin.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/systems/known_systems.hpp"
#include "planner/output/report/verdict/goal_headlines.hpp"
#include "planner/output/report/verdict/verdict_sections.hpp"
#include "planner/rules/wording/down_together.hpp"
#include "planner/rules/wording/worker_words.hpp"

namespace planner::report {
namespace {

constexpr std::size_t kHeadlinesAtMost = 3;

void say(Section& section, std::string lead, const std::string& clause) {
  section.blocks.emplace_back(Paragraph{clause + ".", std::move(lead), "", 0});
}

void say(Section& section, const std::string& sentence) { section.blocks.emplace_back(plain(sentence + ".")); }

void add_hindered(const std::map<std::pair<model::Harm, std::string>, std::vector<std::string>>& by_reason,
                  Section& section) {
  std::vector<std::string> others;
  std::size_t told = 0;
  for (const auto& [reason, names] : by_reason) {
    if (++told > kHeadlinesAtMost)
      others.insert(others.end(), names.begin(), names.end());
    else
      say(section,
          any_of_names(names, " and ") + (reason.first == model::Harm::reach ? " CANNOT BE REACHED:" : " CANNOT WORK:"),
          reason.second);
  }
  if (!others.empty()) say(section, "`swarmplan lint` says what is wrong with " + any_of_names(others, " and "));
}

/// A running Swarm shows whether such a part works now.
bool is_doubted_from_start(const ReportContext& survey, const application::Part& part) {
  return part.required && part.checked() && part.in_doubt() && !survey.facts.cluster.live;
}

void add_doubted(const ReportContext& survey, Section& section) {
  std::map<std::string_view, std::vector<std::string>> by_reason;
  std::vector<std::string> others;
  for (const application::Part* part : survey.verdict.parts) {
    if (!is_doubted_from_start(survey, *part)) continue;
    const std::string& why = part->basis.hazard->why;
    const bool has_room = by_reason.contains(why) || by_reason.size() < (survey.is_short() ? 1 : kHeadlinesAtMost);
    (has_room ? by_reason[why] : others).push_back(part->id);
  }
  for (const auto& [why, names] : by_reason)
    say(section, any_of_names(names, " and ") + " MAY NOT WORK EVEN BEFORE A LOSS:", std::string(why));
  if (!others.empty()) say(section, "`swarmplan lint` says what is wrong with " + any_of_names(others, " and "));
}

/// Parts that do not work even before a loss.
void add_stopped(const ReportContext& survey, Section& section) {
  const rules::Facts& facts = survey.facts;
  std::vector<const application::Part*> idle;
  std::map<std::pair<model::Harm, std::string>, std::vector<std::string>> hindered;  // by the reason
  for (const application::Part* part : facts.verdict.stopped) {
    if (part->hindered())
      hindered[{part->basis.hazard->harm, part->basis.hazard->why}].push_back(headline_name(*part));
    else if (!part->checked())
      idle.push_back(part);
    else if (part->kind != application::PartKind::swarm)
      say(section, headline_name(*part) + (facts.cluster.live ? " HAS STOPPED:" : " CANNOT WORK:"),
          application::why_it_stops({part, {State::stops, application::Cause::already, part->members.up}}));
  }
  add_hindered(hindered, section);
  add_doubted(survey, section);
  std::vector<std::string> names;
  for (const application::Part* part : idle) names.push_back(part->id);
  if (idle.size() == 1) say(section, names.front() + " DOES NOT RUN:", idle.front()->basis.not_checked);
  if (idle.size() > 1)
    say(section, "THESE DO NOT RUN:", survey.is_short() ? any_of_names(names, " and ") : text::join(names, " and "));
  if (survey.is_short() && !idle.empty()) return;  // their tasks are among those that do not fit
  if (facts.capacity && facts.capacity->now.fits == capacity::Fits::no)
    say(section, "SOME TASKS DO NOT FIT:", capacity::bottlenecks_words(facts.capacity->now));
}

void add_fatal_links(const ReportContext& survey, Section& section) {
  const std::vector<std::string> links = fatal_links(survey);
  if (links.empty()) return;
  const quorum::Quorum& quorum = survey.managers->quorum;
  say(section, fmt::format("THE SWARM LOSES ITS QUORUM IF THE LINK {} FAILS:", any_of_names(links, " OR ")),
      fmt::format("neither side has {} of the {} managers", quorum.majority, quorum.managers));
}

/// Parts that are not promised to work, although no loss is known to stop them. Those with one reason share a sentence.
void add_unknown_parts(const ReportContext& survey, Section& section) {
  const application::Verdict& verdict = survey.verdict;
  std::vector<std::pair<std::string, std::vector<const application::Part*>>> groups;  // by the reason
  std::map<std::string, std::size_t> known;
  const auto add = [&](const application::Part& part, std::string why) {
    const auto [found, fresh] = known.try_emplace(why, groups.size());
    if (fresh) groups.emplace_back(std::move(why), std::vector<const application::Part*>());
    groups[found->second].second.push_back(&part);
  };
  for (const Weakness& each : verdict.weaknesses)
    if (!each.hit.outcome.stops() && each.hit.part->kind != application::PartKind::swarm &&
        !is_doubted_from_start(survey, *each.hit.part))
      add(*each.hit.part, why_it_stops(each.hit));
  for (const application::Part* part : verdict.unchecked)
    if (!part->stands_for_all || part->is_hosts()) add(*part, part->basis.not_checked);
  // On one screen, a part that is known to stop takes the room for the reasons.
  const bool after_worse = !verdict.weaknesses.empty() && verdict.weaknesses.front().hit.outcome.stops();
  const std::size_t with_reason = !survey.is_short() ? kHeadlinesAtMost : after_worse ? 0 : 1;
  std::vector<std::string> others;
  for (std::size_t i = 0; i < groups.size(); ++i) {
    const auto& [why, parts] = groups[i];
    std::vector<std::string> names;
    for (const application::Part* part : parts)
      names.push_back(i < with_reason ? headline_name(*part) : part_name(*part));
    const bool one = names.size() == 1 && !parts.front()->stands_for_all;
    if (i < with_reason)
      say(section, fmt::format("IT IS UNKNOWN WHAT {} {}:", any_of_names(names, " and "), one ? "SURVIVES" : "SURVIVE"),
          why);
    else
      others.insert(others.end(), names.begin(), names.end());
  }
  if (others.empty()) return;
  say(section, (with_reason == 0 ? "It is unknown what a loss does to " : "This is also unknown for ") +
                   any_of_names(others, " and "));
}

bool managers_in_doubt(const ReportContext& survey) {
  return survey.managers &&
         (!survey.managers->quorum.parting_proved || quorum::find_doubt(survey.facts.cluster, survey.managers->quorum));
}

void add_doubts(const ReportContext& survey, Section& section) {
  if (survey.facts.unless_shared.paths.empty()) add_unknown_parts(survey, section);
  if (!survey.managers) return;
  const quorum::Quorum& quorum = survey.managers->quorum;
  const std::string lead = "IT IS UNKNOWN WHETHER THE SWARM KEEPS ITS QUORUM:";
  if (!quorum.parting_proved) say(section, lead, "there are too many locations and links to try every partition");
  const std::optional<quorum::Doubt> doubt = quorum::find_doubt(survey.facts.cluster, quorum);
  if (doubt)
    say(section, lead,
        fmt::format("{}, so the quorum may be lost with {}. Label all managers",
                    unplaced_words(survey.facts.cluster.topology, doubt->managers, doubt->level),
                    text::counted(doubt->losses, doubt->level)));
}

std::string failover_words(const ReportContext& survey) {
  std::vector<std::string> with_primary, waiting, causes;
  for (const application::Part* part : survey.verdict.parts) {
    if (part->kind != application::PartKind::quorum) continue;
    const model::DataQuorum& quorum = survey.facts.cluster.quorums[*part->quorum];
    if (quorum.has_primary) with_primary.push_back(part->id);
    if (systems::waits_for_all_members(quorum)) waiting.push_back(part->id);
  }
  if (!with_primary.empty()) causes.push_back(any_of_names(with_primary, " or ") + " has to fail over");
  if (!waiting.empty()) causes.push_back(any_of_names(waiting, " or ") + " loses a member");
  return causes.empty() ? "" : ". Writes pause if " + text::join(causes, ", or if ");
}

/// "it pauses and recovers within 57 s, because Swarm restarts web"; empty if no single loss interrupts a part.
std::string interruption_words(const ReportContext& survey) {
  std::vector<const application::Part*> interrupted;
  double seconds = 0;
  for (const auto& [part, longest] : interrupted_parts(survey.verdict)) {
    interrupted.push_back(part);
    seconds = std::max(seconds, longest);
  }
  const bool fails_over = application::database_fails_over(survey.verdict);
  const std::string untimed = fmt::format("it {} after an unknown time", application::pauses_and_recovers());
  std::vector<std::string> causes;
  if (!interrupted.empty()) causes.push_back("Swarm restarts " + any_of_names(part_names(interrupted), " and "));
  if (const std::optional<double> pause = application::pause_of_edges(survey.verdict)) {
    causes.emplace_back("DNS has to drop an edge that reaches no home");
    seconds = std::max(seconds, *pause);
  }
  if (causes.empty()) return fails_over ? untimed + ", because the database fails over" : "";
  const std::string restarts = text::join(causes, ", or ");
  if (fails_over)
    return fmt::format("{} if the database fails over, and within {:.0f} s if {}", untimed, std::ceil(seconds),
                       restarts);
  const bool explained = interrupted.size() == 1 && !survey.is_short();
  const std::string matters = explained ? why_it_matters(survey.facts.application, *interrupted[0]) : "";
  return fmt::format("it {}, because {}{}", application::pauses_for(seconds), restarts,
                     matters.empty() ? "" : ". The restart matters because " + matters);
}

std::string keeps_working_words(const ReportContext& survey) {
  const std::string works = fmt::format("it still {}", word_for(State::works));
  return survey.is_short() ? works : works + ". This was checked for " + parts_in_short(survey.verdict.parts);
}

/// "THE MANAGERS AND THE LOAD BALANCERS SURVIVE", of a layout without an application in a Swarm.
std::string loud_survivors(const ReportContext& survey) {
  const std::vector<const application::Part*>& parts = survey.verdict.parts;
  std::vector<std::string> names;
  for (const application::Part* part : parts) {
    const std::string name = application::parts_in_short({part});
    if (!name.empty()) names.push_back(name == part->id ? name : text::upper(name));
  }
  const bool one =
      parts.size() == 1 && parts.front()->kind > application::PartKind::entry && !parts.front()->is_hosts();
  return any_of_names(names, " AND ") + (one ? " SURVIVES" : " SURVIVE");
}

void add_conditions_of_promise(const ReportContext& survey, Section& section) {
  const char* lead = goals_promise_application(survey) ? "Beyond the goals, this holds only if" : "This holds only if";
  std::ranges::move(condition_blocks(lead, conditions_beyond_goals(survey)), std::back_inserter(section.blocks));
}

void add_interruption(const ReportContext& survey, Section& section) {
  if (const std::string down = interruption_words(survey); !down.empty() && survey.verdict.stopped.empty())
    say(section, "After such a loss, " + down + failover_words(survey));
}

/// No single loss stops any part. `first` is false if a headline on something else that fails precedes it.
void add_all_clear(const ReportContext& survey, bool first, Section& section) {
  const std::string loss = largest_losses_by_name(survey, "any "), down = interruption_words(survey);
  const std::string loud_loss = largest_losses_by_name(survey, "any ", text::upper);
  const bool only_managers = survey.verdict.parts.size() == 1 && survey.managers;
  const bool repeats_goal = !has_application(survey.facts.cluster) && !largest_loss_of_goals(survey).empty();
  const bool quiet = !first || repeats_goal || goals_promise_application(survey);
  if (quiet)
    say(section, fmt::format("{} the loss of {}",
                             only_managers ? "The managers survive"
                             : first       ? "Every checked component also survives"
                                           : "Apart from that, every checked component survives",
                             loss));
  else if (only_managers)
    say(section, fmt::format("THE SWARM SURVIVES THE LOSS OF {}.", loud_loss),
        "Only the nodes were checked, not the application");
  else if (has_application(survey.facts.cluster))
    say(section, fmt::format("THE APPLICATION SURVIVES THE LOSS OF {}:", loud_loss),
        (down.empty() ? keeps_working_words(survey) : down) + failover_words(survey));
  else
    say(section, fmt::format("{} THE LOSS OF {}.", loud_survivors(survey), loud_loss), "Nothing else was checked");
  add_conditions_of_promise(survey, section);
  if (goals_promise_application(survey)) return;  // The interruption follows the goals.
  if (quiet) add_interruption(survey, section);
  if (quiet || has_application(survey.facts.cluster)) return;
  if (application::database_fails_over(survey.verdict))
    say(section, "After such a loss, requests may fail for an unknown time while the database fails over");
  if (const std::optional<double> pause = application::pause_of_edges(survey.verdict))
    say(section, fmt::format("An edge that loses its homes fails requests for up to {:.0f} s, until DNS drops it",
                             std::ceil(*pause)));
}

/// The headline is left out where one on the goals, a service or the managers has the same loss, except for a zone.
void add_lost_workers(const ReportContext& survey, Section& section) {
  const rules::Facts& facts = survey.facts;
  const model::FailureDomain* domain = rules::domain_of_all_workers(facts);
  if (domain == nullptr || goals_promise_application(survey)) return;
  const auto has_it = [&](const application::Part* part) {
    return std::ranges::binary_search(part->fatal.domains, *facts.workers.weakest);
  };
  if (domain->level == "zone" || std::ranges::none_of(survey.verdict.parts, has_it))
    say(section, fmt::format("LOSING {} LEAVES NO WORKER:", text::domain_name(domain->id)),
        rules::all_workers_words(facts, *domain));
}

void add_managers(const ReportContext& survey, Section& section) {
  const std::string survived = managers_survive(*survey.managers).words;
  const bool weak = std::ranges::any_of(survey.verdict.weaknesses, [](const Weakness& each) {
    return each.hit.part->kind == application::PartKind::swarm;
  });
  if (survey.is_short() && (!weak || !survey.goals.empty())) return;  // the table shows it
  if (survived.empty() || (weak && survey.verdict.weaknesses.size() > 1)) return;
  Paragraph* last = section.blocks.empty() ? nullptr : std::get_if<Paragraph>(&section.blocks.back());
  if (weak && last != nullptr && last->lead.starts_with("THE SWARM "))  // This saves a line of the screen.
    last->text += fmt::format(" The Swarm survives the loss of {}.", survived);
  else
    say(section, fmt::format("{} survives the loss of {}", weak ? "The Swarm" : "The Swarm itself", survived));
}

void add_lack_of_room(const rules::Facts& facts, Section& section) {
  if (!facts.capacity || facts.capacity->now.fits == capacity::Fits::no) return;
  if (!std::ranges::all_of(facts.capacity->goals, &capacity::CapacityGoalJudged::met)) return;  // said with the goal
  const capacity::CapacityAfter* worst = nullptr;
  for (const capacity::LevelCapacity& level : facts.capacity->levels)
    if (level.most_crowded) worst = &*level.most_crowded;
  if (worst == nullptr) return;
  const std::string lost = facts.cluster.has_layout() ? text::enumerate(text::domain_names(worst->lost)) : "one node";
  say(section,
      fmt::format("After the loss of {}, some tasks stay pending: {}", lost, capacity::bottlenecks_words(*worst)));
}

/// `section` begins with `on_goals` paragraphs on the goals.
void add_losses(const ReportContext& survey, std::size_t on_goals, Section& section) {
  const model::Topology& topology = survey.facts.cluster.topology;
  if (model::count_roles(topology).total() == 1 && !topology.nodes.empty())
    return say(section, fmt::format("LOSING {} STOPS EVERYTHING:", topology.nodes.front().id), "it is the only node");
  add_weaknesses(survey, section);
  add_lost_workers(survey, section);
  add_fatal_links(survey, section);
  if (const model::FailureDomain* zone = only_zone(survey))
    say(section, fmt::format("LOSING {} STOPS EVERYTHING:", text::domain_name(zone->id)), "all nodes are in this zone");
  add_doubts(survey, section);
  if (is_all_clear(survey) && (!survey.is_short() || survey.verdict.stopped.empty())) {
    if (!goals_say_all(survey))
      add_all_clear(survey, section.blocks.size() == on_goals, section);
    else
      add_conditions_of_promise(survey, section);
    const Survived survived = survey.managers && !survey.is_short() ? managers_survive(*survey.managers) : Survived();
    if (survived.most > 1) say(section, "The managers survive the loss of " + survived.words);
  }
  if (section.blocks.size() == on_goals && survey.verdict.parts.empty() && has_application(survey.facts.cluster))
    say(section, "NO SERVICE WAS CHECKED:", "each one is optional, is a job, or has no replicas");
  if (survey.managers && !survey.has_no_weak_part() && !managers_in_doubt(survey)) add_managers(survey, section);
  add_lack_of_room(survey.facts, section);
}

}  // namespace

std::vector<std::string> fatal_links(const ReportContext& survey) {
  if (!survey.facts.partitions || !survey.managers) return {};
  std::vector<std::string> links;
  for (const std::vector<links::RoutingElement>& set : survey.facts.partitions->found.link_cuts.sets)
    if (set.size() == 1) {
      const auto& [from, to] = survey.facts.partitions->links[static_cast<std::size_t>(set.front().index)];
      links.push_back(fmt::format("{} - {}", from, to));
    }
  return links;
}

const model::FailureDomain* only_zone(const ReportContext& survey) {
  for (const model::DomainIndex index : survey.verdict.whole)
    if (const model::FailureDomain& domain = survey.facts.cluster.topology.domains[index]; domain.level == "zone")
      return &domain;
  return nullptr;
}

bool has_bad_news(const ReportContext& survey) {
  const auto stops = [&](const Weakness& each) {
    return each.hit.outcome.stops() && !is_beyond_goals(survey, *each.hit.part);
  };
  if (const auto down = survey.facts.dump ? rules::down_together(*survey.facts.dump) : std::nullopt)
    if (down->with_managers) return true;
  return !survey.verdict.stopped.empty() || std::ranges::any_of(survey.verdict.weaknesses, stops) ||
         model::count_roles(survey.facts.cluster.topology).total() == 1 || only_zone(survey) != nullptr ||
         !fatal_links(survey).empty() ||
         (!goals_promise_application(survey) && rules::domain_of_all_workers(survey.facts) != nullptr);
}

bool is_all_clear(const ReportContext& survey) {
  const application::Verdict& verdict = survey.verdict;
  const auto has_tasks = [](const application::Part* part) { return part->kind > application::PartKind::entry; };
  const bool all_stopped =
      !verdict.stopped.empty() && std::ranges::none_of(verdict.parts, has_tasks) && !survey.managers;
  return survey.has_no_weak_part() && !all_stopped && !verdict.parts.empty() && !managers_in_doubt(survey) &&
         model::count_roles(survey.facts.cluster.topology).total() != 1;
}

Section conversion_section(const model::Cluster& cluster) {
  Section section;
  std::vector<std::string> refused;
  for (const model::StackSource& stack : cluster.stacks)
    if (stack.needs_conversion) std::ranges::move(model::files_of(cluster, stack), std::back_inserter(refused));
  if (!refused.empty())
    say(section, fmt::format("DOCKER REFUSES {} AS WRITTEN:", refused.size() == 1 ? "THE FILE" : "THE FILES"),
        fmt::format("only Compose accepts {}. The result is about the stack that `swarmplan init` converts {} to",
                    text::enumerate(refused), refused.size() == 1 ? "it" : "them"));
  return section;
}

Section unread_section(const rules::Facts& facts, Length length) {
  const std::size_t errors_named = length == Length::screen ? 1 : 3;
  Section section;
  for (const text::Finding& error :
       std::span(facts.compose_errors).first(std::min(errors_named, facts.compose_errors.size())))
    say(section, section.blocks.empty() ? "THE SERVICES COULD NOT BE READ:" : "",
        fmt::format("{}:{}: {}{}", error.file, error.where.line, error.message,
                    error.has_lines      ? ". `swarmplan lint` prints the lines that fix it"
                    : error.help.empty() ? ""
                                         : ". Fix: " + error.help));
  if (!section.blocks.empty()) say(section, "Until that is fixed, it is unknown what the application survives");
  std::ranges::move(conversion_section(facts.cluster).blocks, std::back_inserter(section.blocks));
  return section;
}

Survived managers_survive(const Outlook& outlook) {
  int most = 0;
  std::vector<std::string> losses;
  std::vector<model::DomainIndex> checked;
  for (const quorum::DomainQuorum& entry : outlook.quorum.domains) checked.push_back(entry.domain);
  const std::vector<std::string> groups = group_names(outlook.cluster.topology, checked);
  int outer = 0;  // an inner level is named only if more of it may be lost
  for (const quorum::LevelQuorum& level : outlook.quorum.levels) {
    const bool place =
        level.level == "group" || level.level == "region" || level.level == "zone" || level.level == "rack";
    if (level.level == "node" || level.domains < 2 || level.survives <= (place ? outer : 0)) continue;
    if (place) outer = level.survives;
    most = level.survives;
    if (level.level == "group" && level.survives == 1 && !groups.empty())
      losses.insert(losses.end(), groups.begin(), groups.end());
    else
      losses.push_back(fmt::format("any {} {}", text::number_word(level.survives),
                                   level.survives == 1 ? level.level : text::plural(level.level)));
  }
  if (const int nodes = outlook.quorum.tolerated; losses.empty() && nodes > 0)
    return {fmt::format("any {} {}", text::number_word(nodes), nodes == 1 ? "node" : "nodes"), nodes};
  return {text::join(losses, " or "), most};
}

Section verdict_section(const ReportContext& survey) {
  const rules::Facts& facts = survey.facts;
  const bool leaderless = facts.now && facts.now->up < facts.now->majority;
  Section section{"", goal_headlines(survey), Purpose::verdict};
  if (goals_promise_application(survey)) {
    std::ranges::move(condition_blocks("This holds only if", conditions_of_goals(survey)),
                      std::back_inserter(section.blocks));
    add_interruption(survey, section);
  }
  const std::size_t on_goals = section.blocks.size();
  add_stopped(survey, section);
  if (!leaderless) add_losses(survey, on_goals, section);
  if (begins_with_met_goals(survey) && has_bad_news(survey)) {
    section.blocks.front() = met_goals_after_worse(survey);
    std::rotate(section.blocks.begin(), section.blocks.begin() + static_cast<std::ptrdiff_t>(on_goals),
                section.blocks.end());
  }
  return section;
}

}  // namespace planner::report
