// Words the verdict briefly for the last line of a report. The clause names the worst thing that the headlines say.
#include <fmt/format.h>

#include <algorithm>

#include "planner/analysis/capacity/capacity_words.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/output/report/verdict/goal_headlines.hpp"
#include "planner/output/report/verdict/stack_rows.hpp"
#include "planner/output/report/verdict/verdict_sections.hpp"
#include "planner/rules/wording/worker_words.hpp"

namespace planner::report {
namespace {

constexpr int kNamesInAClause = 24;  // The names may take this many columns of text.

/// Returns the joined names, or `otherwise` if they would leave too little space for the rest of the line.
std::string names_or(const std::vector<std::string>& names, std::string_view last, std::string otherwise) {
  std::string all = text::join(names, last);
  return text::width_of(all) <= kNamesInAClause ? all : otherwise;
}

std::string stopped_clause(const application::Verdict& verdict) {
  const int count = static_cast<int>(verdict.stopped.size());
  return fmt::format("{} {} not work even now",
                     names_or(part_names(verdict.stopped), " and ", text::counted(count, "component")),
                     count == 1 ? "does" : "do");
}

std::string weakness_clause(const ReportContext& context, const Weakness& weak) {
  const bool managers = weak.hit.part->kind == application::PartKind::swarm;
  const std::string any = "one " + weak.level;
  if (!weak.hit.outcome.stops()) return "it is unknown whether it survives the loss of " + any;
  if (weak.level == "node" && every_node_is_fatal(context))
    return managers ? "the quorum is lost if any one node fails" : "stops if any one node fails";
  const auto has_other_losses = [&](const Weakness& each) {
    return !managers && each.hit.outcome.stops() && each.level == weak.level && each.lost != weak.lost;
  };
  const bool named =
      names_the_loss(context, weak) && std::ranges::none_of(context.verdict.weaknesses, has_other_losses);
  const std::string lost = named ? names_or(text::domain_names(weak.lost), " or ", any) : any;
  if (managers) return fmt::format("the quorum {} lost if {} fails", lost == any ? "may be" : "is", lost);
  // A count of missed goals needs the rest of the line.
  return fmt::format("{}{} if {} fails", begins_with_met_goals(context) ? "the application " : "",
                     word_for(lost == any ? State::may_stop : State::stops), lost);
}

std::string guarantee_clause(const std::vector<std::string>& assumed, const std::string& loss, bool only_managers) {
  const int conditions = static_cast<int>(assumed.size());
  return fmt::format("{} the loss of {}{}", only_managers ? "the managers survive" : "survives", loss,
                     conditions == 0 ? "" : ", with " + text::counted(conditions, "assumption"));
}

}  // namespace

std::string verdict_in_a_clause(const ReportContext& context) {
  const rules::Facts& facts = context.facts;
  const application::Verdict& verdict = context.verdict;
  if (has_stack_rows(facts) && facts.unless_shared.paths.empty()) return stacks_in_a_clause(context);
  if (!facts.compose_errors.empty()) return "the services could not be read";
  if (!verdict.stopped.empty()) return stopped_clause(verdict);
  if (facts.capacity && facts.capacity->now.fits == capacity::Fits::no)
    return capacity::shortage_clause(facts.capacity->now);
  if (model::count_roles(facts.cluster.topology).total() == 1) return "stops if its only node fails";
  if (!facts.unless_shared.paths.empty()) return "survives only if all nodes share its storage";
  const auto weak = std::ranges::find_if_not(
      verdict.weaknesses, [&](const Weakness& each) { return is_beyond_goals(context, *each.hit.part); });
  const bool is_weak = weak != verdict.weaknesses.end(), stops = is_weak && weak->hit.outcome.stops();
  const bool promised = goals_promise_application(context);
  if (const model::FailureDomain* domain = rules::domain_of_all_workers(facts); domain && !stops && !promised)
    return fmt::format("no worker is left if {} fails",
                       names_or({text::domain_name(domain->id)}, "", "one " + domain->level));
  if (!stops && !fatal_links(context).empty()) return "the quorum may be lost if one link fails";
  if (is_weak) return weakness_clause(context, *weak);
  const bool only_managers = verdict.parts.size() == 1 && context.managers && !promised;
  if (!verdict.weaknesses.empty() || (promised && facts.workers.weakest)) {
    const std::string loss = largest_loss_of_goals(context);
    return guarantee_clause(conditions_of_goals(context), loss.empty() ? "what the goals name" : loss, !promised);
  }
  if (verdict.parts.empty() && verdict.unchecked.empty()) return "no service was checked";
  if (!is_all_clear(context)) return "it is unknown what it survives";
  return guarantee_clause(conditions_told(context), largest_losses_by_name(context, ""), only_managers) +
         (only_zone(context) == nullptr ? "" : ", but not of its only zone");
}

}  // namespace planner::report
