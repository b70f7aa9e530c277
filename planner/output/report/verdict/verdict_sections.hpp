#pragma once
// Declares the report sections that present the verdict, which says what losses the application survives, and the
// helpers that they share. A loss is the failure of one node or one failure domain, such as a zone. A part is one thing
// that the application needs, such as a service or the managers. A Weakness is a part together with the smallest losses
// that stop it, or whose effect on it is unknown. A State says what a loss does to a part, from `works` to `stops`. A
// Section is a piece of the report: an optional title, and paragraphs, commands or tables.
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "planner/analysis/application/part_words.hpp"
#include "planner/output/report/story/application_words.hpp"
#include "planner/output/report/story/outlook.hpp"
#include "planner/output/report/story/story.hpp"
#include "planner/rules/wording/goal_results.hpp"

namespace planner::report {

using application::any_of_names;
using application::interrupted_parts;
using application::left_and_needed;
using application::LevelLosses;
using application::PartOutcome;
using application::PartOutcomes;
using application::State;
using application::state_words;
using application::Weakness;
using application::word_for;

/// Bundles the inputs of these sections. `facts` holds the user's nodes and services, and the analysis of which
/// failures they survive; it must outlive this object.
struct ReportContext {
  const rules::Facts& facts;
  const application::Verdict& verdict;
  /// The report is short (`screen`), also gives reasons and lines to paste (`page`), or says everything (`details`).
  Length length;
  /// Describes the losses that take the managers' quorum, or is nullopt without managers. For a running Swarm, it
  /// allows for the managers that are down now.
  std::optional<Outlook> managers;
  std::vector<rules::GoalResult> goals;

  ReportContext(const rules::Facts& all, Length wanted)
      : facts(all), verdict(all.verdict), length(wanted), goals(rules::goal_results(all)) {
    if (all.quorum) managers.emplace(outlook_of(all.cluster, all.now ? *all.now : *all.quorum));
  }

  bool is_short() const { return length == Length::screen; }

  /// Returns true if all required parts were checked, and no single loss stops one or has an unknown effect on it.
  bool has_no_weak_part() const { return verdict.weaknesses.empty() && verdict.unchecked.empty(); }
};

/// Returns true if the report can name the nodes or domains whose loss is certain to stop the part.
bool names_the_loss(const ReportContext& context, const Weakness& weak);

/// Returns true if stops_with_its_node holds, names_the_loss does not, and the input does not show the node labels. The
/// report can then only guess how many nodes meet the part's placement constraints.
bool guesses_labels(const ReportContext& context, const Weakness& weak);

/// Returns true if the loss of any one node stops some part, whichever node it is.
bool every_node_is_fatal(const ReportContext& context);

/// Returns true if Swarm restarts the service after the loss, but without its data.
bool comes_back_empty(const Weakness& weak);

/// Returns "on the same node", "in the same zone" or the like, according to the kind of loss.
std::string same_place(const Weakness& weak);

/// Returns true for a service that stops with the one node that runs it, whichever that is.
bool stops_with_its_node(const Weakness& weak);

/// Returns false if the names of the lost nodes mean nothing to the user, because swarmplan made them up or the
/// machines have none.
bool has_node_names(const ReportContext& context, const Weakness& weak);

/// Names the largest kinds of loss that were checked, such as "one region or provider": the largest geographical kind
/// of failure domain (such as region or zone, or "node" if there is none), and each kind that the user has declared
/// (such as provider).
std::string largest_losses(const ReportContext& context);

/// Returns the names of the groups among these domains, because a spec does not have the word "group". The result is
/// empty if there are fewer than two groups, or too many for a sentence.
std::vector<std::string> group_names(const model::Topology& topology, const std::vector<model::DomainIndex>& domains);

/// Returns largest_losses as the object of "the loss of", with `any` before it: "any one region". A few groups are
/// named instead. `spell` is applied to all words but the names.
std::string largest_losses_by_name(const ReportContext& context, std::string_view any,
                                   std::string (*spell)(std::string_view) = nullptr);

/// Appends the headlines on the parts that a single loss stops, such as "LOSING fra.a STOPS db".
void add_weaknesses(const ReportContext& context, Section& section);

/// Returns one paragraph of the short report for all parts in `weak`, which must keep the order of Verdict::weaknesses.
Paragraph weak_parts_in_short(const ReportContext& context, const std::vector<const Weakness*>& weak);

/// Returns true if the report says that every checked part survives every single loss. This is stricter than
/// has_no_weak_part: it is also false for a cluster of one node, if there is no working part to check, or if the
/// managers' survival is not proved.
bool is_all_clear(const ReportContext& context);

/// Returns the network links, such as "fra - ams", whose failure alone takes the quorum of the managers.
std::vector<std::string> fatal_links(const ReportContext& context);

/// Returns the zone that contains all nodes, or null if there is none.
const model::FailureDomain* only_zone(const ReportContext& context);

/// Returns the verdict in a few words for the last line of the report, such as "may stop if one node fails".
std::string verdict_in_a_clause(const ReportContext& context);

/// Returns the opening section, which says what stops first and what survives.
Section verdict_section(const ReportContext& context);

/// Returns true if something stops, now or after one loss, and no goal excuses that. The page is then red.
bool has_bad_news(const ReportContext& context);

/// Returns the sentences that explain the table of losses, and that say what recovers by itself and after how long.
std::vector<std::string> loss_notes(const ReportContext& context, const Table& table);

/// Returns the word for `count` parts in this state as a headline has it, such as "MAY STOP".
std::string loud_word(State state, std::size_t count = 1);

/// Returns that word as a table has it. Only a certain stop is in capitals.
std::string cell_word(State state, std::size_t count = 1);

/// Returns the cell of an application whose tasks are in this state while the managers have no quorum.
std::string cell_without_quorum(State of_tasks);

/// Returns the table of losses for a cluster without zones or regions. It says what the loss of each node does, and
/// why.
Table node_loss_table(const ReportContext& context);

/// Returns the section with the table of what each loss does to each part, and the notes on that table. If
/// `heartbeat_in_steps` is set, the notes leave out the condition on the heartbeat, because a step says the same.
Section losses_section(const ReportContext& context, bool heartbeat_in_steps = false);

/// Returns true if the conditions of all losses stand below the first sentences, and not below the table.
bool has_conditions_in_headline(const ReportContext& context);

/// Returns true if the first sentences already say how long the heartbeat must be.
bool has_heartbeat_in_headline(const ReportContext& context);

/// Returns the conditions of all losses as clauses. On one screen, that on the heartbeat also says how to meet it.
std::vector<std::string> conditions_told(const ReportContext& context);

/// Returns the same for the losses of the goals whose promise the report gives.
std::vector<std::string> conditions_of_goals(const ReportContext& context);

/// Returns the same for all losses, without the conditions that follow the headline on the goals.
std::vector<std::string> conditions_beyond_goals(const ReportContext& context, bool with_heartbeat = true);

/// "any one region or any two zones"; empty if the managers survive no loss.
struct Survived {
  std::string words;
  int most = 0;  // domains at once, of the last level that is named
};
Survived managers_survive(const Outlook& outlook);

/// The errors because of which the services are not known. Empty if there are none.
Section unread_section(const rules::Facts& facts, Length length);

/// Says which files Docker refuses, and that they are judged as converted. It is empty if there are none.
Section conversion_section(const model::Cluster& cluster);

}  // namespace planner::report
