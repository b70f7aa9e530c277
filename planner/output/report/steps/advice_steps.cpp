#include "planner/output/report/steps/advice_steps.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/analysis/advice/resolve_uncertainty.hpp"
#include "planner/analysis/application/conditions.hpp"
#include "planner/analysis/application/heartbeat_risk.hpp"
#include "planner/analysis/distribution/manager_advice.hpp"
#include "planner/base/model/service_origin.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/edits/file_edits/auto_fixes.hpp"
#include "planner/edits/file_edits/shared_storage.hpp"
#include "planner/output/report/steps/label_steps.hpp"
#include "planner/output/report/story/input_words.hpp"
#include "planner/output/report/verdict/availability_section.hpp"
#include "planner/output/report/verdict/goal_headlines.hpp"
#include "planner/rules/joined_findings.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/wording/placement_fix.hpp"
#include "planner/rules/wording/start_fix.hpp"
#include "planner/rules/wording/worker_words.hpp"

namespace planner::report {
namespace {

constexpr std::size_t kFixesAtMost = 8;
constexpr std::size_t kErrorsAtMost = 3;
constexpr std::size_t kSettledAtMost = 8;

using advice::Advice;
using advice::then;

AdviceStep step_to(std::string action) { return {.advice = {std::move(action)}}; }

bool has_words(const AdviceStep& step) { return !advice::in_full(step.advice).empty(); }

/// Returns the advice on the managers. It has no words if nothing is wrong, or only that one place has every node.
Advice fix_of_managers(const rules::Facts& facts) {
  if (!facts.quorum || !distribution::needs_advice(facts.cluster, *facts.quorum, facts.limits)) return {};
  Advice advice = rules::advice_on_managers(facts);
  const std::optional<distribution::Advice>& found = facts.advice.managers;
  if (!found || (found->best.bucket_changes == 0 && !found->with_new_site)) return advice;
  const std::string pointer = fmt::format("`swarmplan suggest {}` shows that layout", input_words(facts));
  const bool fits = text::width_of(pointer) < text::kPageWidth - 1;
  advice.action = then(advice.action, fits ? pointer : "`swarmplan suggest` shows that layout");
  if (found->best.bucket_changes > 0)
    advice.details = then(advice.details, downtime_gain_words(facts, application::PartKind::swarm, {"swarm"}));
  return advice;
}

/// Returns one step that pins all services that would start empty. It has no words if there are none. It has no action
/// either, because the short report gives this advice within the steps of those services.
AdviceStep pinning_advice(const rules::Facts& facts, const std::vector<const application::Part*>& parts) {
  Advice advice;
  std::vector<std::string> names;
  for (const application::Part* part : parts)
    if (const advice::Fix* fix = rules::fix_of(facts, *part); fix != nullptr && fix->only_pins) {
      names.push_back(part->id);
      advice::merge(advice.edit, fix->tested.edit);
    }
  if (!names.empty())
    advice.details = then(advice::pin_clause(names), "skip this step if you do the later steps right away");
  return {std::move(advice)};
}

/// Leads with the advice that helps most: a replacement, or else the tested edit. The rest of the fix becomes details.
/// It omits an edit that only pins the part, because pinning_advice covers that.
Advice leading_advice(const advice::Fix& fix, const std::string& finding) {
  Advice tried = fix.only_pins ? Advice() : fix.tried(), rest = fix.rest;
  if (fix.replacement) {
    std::string& last = rest.alternative.empty() ? rest.action : rest.alternative;
    last = then(last, finding);
    rest.details = then(rest.details, advice::in_full(tried));
    rest.edit = std::move(tried.edit);
    return rest;
  }
  rest.action = then(finding, rest.action);
  if (tried.action.empty()) return rest;
  tried.details = then(tried.details, advice::in_full(rest));
  return tried;
}

AdviceStep advice_of(const ReportContext& context, const application::Part& part, const advice::Fix& fix,
                     const std::string& finding) {
  const rules::Facts& facts = context.facts;
  AdviceStep step{.advice = leading_advice(fix, finding),
                  .replacement = fix.replacement,
                  .starts_part = std::ranges::count(facts.verdict.stopped, &part) > 0,
                  .beyond_goals = is_beyond_goals(context, part)};
  Advice& advice = step.advice;
  if (!advice.for_several.empty()) step.names = {part.id};
  // A store with an alternative may be a cache, which must not be pinned. Others may need more than a pin.
  const bool pin_is_enough = advice.alternative.empty() && advice.caution.empty() && finding.empty();
  if (fix.replacement ? fix.pins && pin_is_enough : fix.only_pins) step.pinned = {part.id};
  if (!fix.gain.empty() || fix.replacement)
    advice.details = then(advice.details, downtime_gain_words(facts, part.kind, {part.id}));
  return step;
}

/// Returns the step for the services that have the only copy of their data on one node.
AdviceStep shared_storage_advice(const rules::Facts& facts, const std::vector<const application::Part*>& parts) {
  const std::vector<std::string> names = part_names(parts);
  AdviceStep step{.advice = advice::advice_to_share(facts.cluster, names,
                                                    file_edits::root_for_data(file_edits::WrittenInput(facts))),
                  .sharing = names,
                  .names = names};
  Advice& advice = step.advice;
  const stackfile::DataPlaces places(facts.stack);
  const auto is_per_task = [&](const model::Mount& mount) { return places.identity_of(mount).has_template(); };
  for (const model::Service& service : facts.stack.services)
    if (std::ranges::any_of(service.volumes, is_per_task) && std::ranges::count(names, service.name) > 0)
      advice.caution = then(advice.caution, fmt::format("each task of {} needs a folder of its own", service.name));
  std::set<std::string> constraints;
  for (const application::Part* part : parts) {
    const advice::Fix& fix = *rules::fix_of(facts, *part);
    if (!fix.pins) continue;
    step.pinned.push_back(part->id);
    for (const auto& [index, edit] : fix.tested.edit.services) constraints.insert(edit.added.begin(), edit.added.end());
  }
  step.pins_to_one_node = constraints.size() == 1;
  if (std::ranges::all_of(parts, [](const application::Part* part) { return part->service.pinned; }))
    advice.action =
        then(advice.action, fmt::format("then let {} run on other nodes", parts.size() == 1 ? "it" : "them"));
  advice.details = then(advice.details, downtime_gain_words(facts, application::PartKind::service, names));
  return step;
}

/// Advises the recipe for Traefik, in place of the separate fixes for the findings that the recipe removes.
class ProxyAdvice {
 public:
  explicit ProxyAdvice(const rules::Facts& facts)
      : facts_(facts),
        replacement_(advice::replacement_of_proxy({facts.cluster, facts.stack, facts.application, facts.verdict})) {}

  bool covers(const model::Hazard& hazard) const {
    return replacement_ && advice::fixed_by_proxy_recipe(facts_.cluster, *replacement_, hazard);
  }

  void add_to(std::vector<AdviceStep>& advice) const {
    if (!replacement_) return;
    const std::string& name = facts_.cluster.services[replacement_->service].name;
    AdviceStep own = step_to(fmt::format("replace {} with a tested Traefik that runs on every manager, because it {}",
                                         name, replacement_->weakness));
    own.advice.details = downtime_gain_words(facts_, application::PartKind::service, {name});
    own.replacement = replacement_;
    const model::Hazard* worst = nullptr;
    for (const model::Hazard& hazard : facts_.cluster.hazards)
      if (covers(hazard) && !hazard.fix.empty() && (worst == nullptr || hazard.kind > worst->kind)) worst = &hazard;
    if (worst != nullptr) own.after.push_back({fmt::format("To keep your existing service instead: {}.", worst->fix)});
    const auto stops_for_it = [&](const application::Part* part) {
      return part->basis.hazard && covers(*part->basis.hazard);
    };
    advice.insert(std::ranges::any_of(facts_.verdict.stopped, stops_for_it) ? advice.begin() : advice.end(),
                  std::move(own));
  }

 private:
  const rules::Facts& facts_;
  std::optional<advice::Replacement> replacement_;
};

/// Maps the text of each fix to the services that need it.
using ServicesByFix = std::map<std::string, std::vector<std::string>>;

void add_hazard_fixes(const ServicesByFix& by_fix, std::vector<AdviceStep>& advice) {
  std::size_t told = 0;
  for (const auto& [fix, names] : by_fix) {
    if (++told > kErrorsAtMost) return;
    advice.push_back({.advice = {fmt::format("for {}, {}", text::enumerate(names), fix)}, .names = names});
  }
}

/// Returns the services that a finding keeps from working. Those that it leaves weak or uncertain get their own advice.
ServicesByFix hindered_services(const application::Application& all, const ProxyAdvice& proxy) {
  const std::set<std::size_t> quorums = application::required_quorums(all);
  ServicesByFix by_fix;
  for (const application::Part& part : all.parts)
    if (part.kind != application::PartKind::quorum && part.basis.hazard && !part.basis.hazard->fix.empty() &&
        !proxy.covers(*part.basis.hazard) && (part.hindered() || part.is_member()) &&
        application::counts_for_verdict(part, quorums))
      by_fix[part.basis.hazard->fix].push_back(part_name(part));
  return by_fix;
}

/// `advice` has the steps for the services that findings keep from working.
void add_lines_of_hazards(const rules::Facts& facts, std::vector<AdviceStep>& advice) {
  const file_edits::WrittenInput input(facts);
  for (AdviceStep& step : advice)
    for (const model::Hazard& hazard : facts.cluster.hazards)
      if (std::ranges::count(step.names, hazard.service) > 0)
        advice::merge(step.advice.edit, file_edits::change_for_hazard(input, hazard));
}

/// Leaves out the conditions that come from an error in `findings`, which has a step of its own.
ServicesByFix services_with_conditions(const rules::Facts& facts, const ProxyAdvice& proxy,
                                       const std::vector<text::Finding>& findings) {
  std::set<std::pair<std::string, std::string>> errors;  // Each pair has a rule and a service.
  for (const text::Finding& finding : findings) {
    const rules::Rule* rule = finding.severity == text::Severity::error ? rules::find_rule(finding.rule) : nullptr;
    if (rule != nullptr && !rule->in_story) errors.emplace(finding.rule, finding.place);
  }
  std::set<std::pair<std::string, std::string>> told;  // Each pair has a part and the clause of a condition.
  for (const auto& [part, condition] : application::conditions_of(facts.cluster, facts.application))
    if (!part.empty()) told.emplace(part, condition.clause);
  ServicesByFix by_fix;
  for (const model::Hazard& hazard : facts.cluster.hazards)
    if (!hazard.fix.empty() && !proxy.covers(hazard) && !errors.contains({hazard.rule, hazard.service}) &&
        told.erase({hazard.service, hazard.condition.clause}) > 0)
      by_fix[hazard.fix].push_back(hazard.service);
  return by_fix;
}

std::vector<AdviceStep> fixes_of_parts(const ReportContext& context, const ProxyAdvice& proxy) {
  const rules::Facts& facts = context.facts;
  std::vector<const application::Part*> only_copies;
  int left_out = 0;
  const std::vector<const application::Part*> parts = file_edits::parts_with_advice(facts);
  for (const application::Part* part : parts)
    if (const advice::Fix* fix = rules::fix_of(facts, *part); fix != nullptr && fix->only_copy)
      only_copies.push_back(part);
  AdviceStep managers{.advice = fix_of_managers(facts),
                      .beyond_goals = is_beyond_goals(context, facts.application.parts.front())};
  AdviceStep pinning = pinning_advice(facts, parts);
  std::vector<AdviceStep> advice, following;
  add_hazard_fixes(hindered_services(facts.application, proxy), advice);
  add_lines_of_hazards(facts, advice);
  for (const application::Part* part : parts) {
    const advice::Fix* fix = rules::fix_of(facts, *part);
    if (part->kind == application::PartKind::swarm) advice.push_back(std::exchange(managers, {}));
    if (fix == nullptr || part->hindered()) continue;
    if (fix->only_pins && has_words(pinning)) advice.push_back(std::exchange(pinning, {}));
    const std::string finding = part->basis.hazard && proxy.covers(*part->basis.hazard) ? "" : fix->finding;
    if (fix->only_copy && !finding.empty()) advice.push_back(step_to(finding));
    if (fix->only_copy && part != only_copies.front()) continue;
    const bool follows_others = !fix->gain.empty() && advice::is_empty(fix->tested.edit);
    if (follows_others && fix->rest.action.empty()) continue;
    if (context.length == Length::page && advice.size() + following.size() >= kFixesAtMost)
      ++left_out;
    else if (fix->only_copy)
      advice.push_back(shared_storage_advice(facts, only_copies));
    else
      (follows_others && !fix->only_pins ? following : advice).push_back(advice_of(context, *part, *fix, finding));
  }
  proxy.add_to(advice);
  std::ranges::move(following, std::back_inserter(advice));
  if (left_out > 0)
    advice.push_back(
        {.advice = {.details = fmt::format("for the advice on {}, run `swarmplan report {} --details`",
                                           text::counted(left_out, "more component"), input_words(facts))}});
  advice.push_back(std::move(managers));
  if (std::ranges::any_of(context.verdict.whole,
                          [&](auto each) { return facts.cluster.topology.domains[each].level == "zone"; }))
    advice.push_back(step_to("to survive the loss of a zone, spread the nodes over three zones"));
  std::erase_if(advice, [](const AdviceStep& each) { return !has_words(each); });
  return advice;
}

void add_label_step(const rules::Facts& facts, std::vector<AdviceStep>& advice) {
  std::vector<std::string> commands = label_commands(facts);
  if (commands.empty()) return;
  const char* lead = facts.cluster.has_layout() ? "On a manager, run:" : "On a manager, run this with your node names:";
  advice.push_back(
      {.advice = {.action =
                      "before you deploy, label the nodes with `docker node update --label-add`, or tasks stay pending",
                  .details = "if a node already has one of these labels, do not add it to another node: tasks could "
                             "move away from their data"},
       .after = {{lead, "", "sh", std::move(commands)}},
       .before_deploy = true});
}

void add_heartbeat_fix(const rules::Facts& facts, std::vector<AdviceStep>& advice) {
  const auto risk = application::find_heartbeat_risk(facts.cluster, facts.application);
  if (!risk) return;
  advice.push_back({.advice = {.action = fmt::format("{}, or {}", application::heartbeat_fix(facts.cluster, *risk),
                                                     application::heartbeat_harm(facts.cluster, *risk)),
                               .caution = "restarts then take longer"},
                    .of_heartbeat = true});
}

/// A service that loses all its nodes has a step of its own.
void add_workers_fix(const ReportContext& context, std::vector<AdviceStep>& advice) {
  const rules::Facts& facts = context.facts;
  const model::FailureDomain* domain = rules::domain_of_all_workers(facts);
  if (domain == nullptr || rules::leaves_service_without_node(facts, *domain)) return;
  advice.push_back(step_to(rules::workers_fix(facts, *domain)));
  advice.back().beyond_goals = goals_promise_application(context);
}

/// Moves the steps that no goal needs to the end, and says so in the first of them.
void put_goals_first(std::vector<AdviceStep>& advice) {
  const auto beyond =
      std::stable_partition(advice.begin(), advice.end(), [](const AdviceStep& each) { return !each.beyond_goals; });
  if (beyond != advice.end()) beyond->advice.action = then("your goals do not need this", beyond->advice.action);
}

/// Returns the lines that settle the state of the part, if there are any.
std::vector<FixLines> settling_lines(const model::Cluster& cluster, const application::Part& part,
                                     application::Cause cause) {
  std::vector<std::string> lines = advice::lines_to_resolve(cluster, part, cause);
  if (lines.empty()) return {};
  if (part.kind == application::PartKind::database)
    return {{"Add this line to the spec:", "", "toml", std::move(lines)}};
  if (cluster.prefers_labels() && !cluster.only_runs())
    return {{"To declare it, adapt this and add it to deploy.labels of each of its services:", "", "yaml",
             std::move(lines)}};
  if (cluster.live) return {{"To declare it, adapt and run:", "", "sh", std::move(lines)}};
  return {{"To declare it, adapt this and add it to the spec:", "", "toml", std::move(lines)}};
}

/// Adds steps that say how to remove the uncertainty about the first few parts whose state is not known.
void add_settling(const ReportContext& context, const ProxyAdvice& proxy, std::vector<AdviceStep>& advice) {
  const model::Cluster& cluster = context.facts.cluster;
  std::set<std::string> said;
  const auto add = [&](const application::Part& part, application::Cause cause) {
    if (said.size() == kSettledAtMost) return;
    if (cause == application::Cause::settings && part.basis.hazard && proxy.covers(*part.basis.hazard)) return;
    Advice own = advice::advice_to_resolve(cluster, part, cause);
    if (said.insert(own.action).second)
      advice.push_back({.advice = std::move(own), .after = settling_lines(cluster, part, cause), .names = {part.id}});
  };
  for (const Weakness& weak : context.verdict.weaknesses)
    if (!weak.hit.outcome.stops() && weak.hit.part->kind != application::PartKind::swarm)
      add(*weak.hit.part, weak.hit.outcome.cause);
  for (const application::Part* part : context.verdict.unchecked)
    if (!part->stands_for_all || part->is_hosts()) add(*part, application::Cause::not_checked);
}

/// Returns the services that no node may run now, and that the fix of their part lets run.
std::set<std::string> services_given_nodes(const rules::Facts& facts) {
  std::set<std::string> services;
  for (const application::Part* part : facts.verdict.stopped) {
    const advice::Fix* fix = rules::fix_of(facts, *part);
    if (fix == nullptr || fix->gain.empty()) continue;
    services.insert(part->id);
    if (part->kind != application::PartKind::quorum) continue;
    const std::vector<std::string>& members = facts.cluster.quorums[*part->quorum].services;
    services.insert(members.begin(), members.end());
  }
  return services;
}

/// Keeps the zone labels of the nodes only in the first step that sets them.
void label_zones_once(std::vector<AdviceStep>& advice) {
  bool labelled = false;
  for (AdviceStep& step : advice) {
    if (labelled) std::erase_if(step.advice.edit.labels, [](const advice::NodeLabel& label) { return label.of_zone; });
    labelled = labelled || std::ranges::any_of(step.advice.edit.labels, &advice::NodeLabel::of_zone);
  }
}

bool runs_nowhere(const text::Finding& finding) {
  return rules::id_of(finding) == rules::RuleId::service_unplaceable ||
         rules::id_of(finding) == rules::RuleId::stack_unplaceable;
}

/// The action has the first position, and counts the others.
AdviceStep error_step(const rules::Facts& facts, const rules::JoinedFinding& error) {
  const text::Finding& first = error.first();
  Advice advice{.action = fmt::format("error {}: {}", first.rule, first.message),
                .edit = file_edits::change_for_error(file_edits::WrittenInput(facts), first)};
  if (const int others = static_cast<int>(error.all.size()) - 1; others > 0)
    advice.action += "; the same error occurs " + text::counted(others, "more time");
  if (first.has_lines)  // A step is wrapped, so it cannot show them.
    advice.action = then(advice.action, "`swarmplan lint` prints the lines that fix it");
  else if (!first.help.empty())
    advice.action = then(advice.action, "fix: " + first.help);
  std::set<std::string> places;
  for (const text::Finding* finding : error.all)
    if (!finding->place.empty() && finding->place != first.place) places.insert(finding->place);
  if (!places.empty()) advice.details = "do the same for " + text::enumerate({places.begin(), places.end()});
  return {.advice = std::move(advice), .before_deploy = true};
}

/// This predicate selects the errors that neither the verdict nor another step covers.
class OpenErrors {
 public:
  explicit OpenErrors(const rules::Facts& facts) : facts_(facts), given_nodes_(services_given_nodes(facts)) {
    for (const model::Hazard& hazard : facts.cluster.hazards)
      if (hazard.kind != text::Bearing::Kind::condition) fixed_.emplace(hazard.rule, hazard.service);
  }

  bool operator()(const text::Finding& finding) const {
    const rules::Rule* rule = rules::find_rule(finding.rule);
    if (finding.severity != text::Severity::error || (rule != nullptr && rule->in_story)) return false;
    if (!facts_.compose_errors.empty() && finding.message == facts_.compose_errors.front().message) return false;
    if (is_fixed_by_conversion(finding)) return false;
    const bool lacks_nodes = runs_nowhere(finding) || rules::id_of(finding) == rules::RuleId::label_missing;
    return !fixed_.contains({finding.rule, finding.place}) && !(lacks_nodes && given_nodes_.contains(finding.place));
  }

 private:
  /// The conversion has succeeded, so it has settled all that Docker's client cannot read.
  bool is_fixed_by_conversion(const text::Finding& finding) const {
    if (const rules::Rule* rule = rules::find_rule(finding.rule); rule == nullptr || !rule->converted_away)
      return false;
    return std::ranges::any_of(facts_.cluster.stacks, [&](const model::StackSource& stack) {
      return stack.needs_conversion && std::ranges::count(model::files_of(facts_.cluster, stack), finding.file) > 0;
    });
  }

  const rules::Facts& facts_;
  std::set<std::string> given_nodes_;
  std::set<std::pair<std::string, std::string>> fixed_;  // Each pair has a rule and a service.
};

/// Adds a step for one error of each rule. Services that no node can run get a step for each distinct reason.
void add_errors(const ReportContext& context, const std::vector<text::Finding>& findings,
                std::vector<AdviceStep>& advice) {
  std::vector<text::Finding> errors;
  std::ranges::copy_if(findings, std::back_inserter(errors), OpenErrors(context.facts));
  const std::optional<capacity::Capacity>& room = context.facts.capacity;
  // The headline of one stack has the figures of a shortage already.
  const bool lacks_room = room && room->now.fits == capacity::Fits::no && context.facts.stacks.size() > 1;
  const bool fails_now = !context.verdict.stopped.empty() || lacks_room;
  std::ptrdiff_t in_front = 0;
  std::set<std::pair<std::string, std::string>> shown;
  for (const rules::JoinedFinding& error : rules::join_findings(errors)) {
    const text::Finding& finding = error.first();
    const rules::Rule* rule = rules::find_rule(finding.rule);
    // An error that keeps a service from starting comes before the advice that would make it survive.
    const bool first =
        rule != nullptr && !context.facts.now && (rule->refused || (rule->harm == model::Harm::start && fails_now));
    if (shown.size() == kErrorsAtMost ||
        !shown.emplace(finding.rule, runs_nowhere(finding) ? finding.message : "").second)
      continue;
    const std::string& fix = finding.help;  // The step of the error has it too.
    std::erase_if(advice, [&](const AdviceStep& step) { return !fix.empty() && step.advice.action == fix; });
    advice.insert(first ? advice.begin() + in_front++ : advice.end(), error_step(context.facts, error));
  }
}

/// Nothing runs before this step, so it is the first.
void add_conversion(const rules::Facts& facts, std::vector<AdviceStep>& advice) {
  for (const model::StackSource& stack : facts.cluster.stacks) {
    if (!stack.needs_conversion) continue;
    std::vector<std::string> words{"swarmplan", "init"};
    for (const std::string& file : model::files_of(facts.cluster, stack)) words.insert(words.end(), {"-f", file});
    const std::string action = facts.cluster.stacks.size() > 1 || (facts.cluster.has_layout() && !facts.dump)
                                   ? fmt::format(
                                         "name {} with the key compose in a spec, which converts the files for Swarm. "
                                         "`swarmplan init` writes such a spec",
                                         text::enumerate(model::files_of(facts.cluster, stack)))
                                   : fmt::format("run `{}`, which writes a spec that converts the files for Swarm",
                                                 text::shell_command(words));
    advice.insert(advice.begin(), {.advice = {action}, .before_deploy = true});
  }
}

/// Adds a step for the first finding of each rule that asks for it. The verdict does not cover these.
void add_remarks(const std::vector<text::Finding>& findings, std::vector<AdviceStep>& advice) {
  std::set<std::string_view> shown;
  for (const text::Finding& finding : findings) {
    const rules::Rule* rule = rules::find_rule(finding.rule);
    if (rule == nullptr || !rule->in_advice || finding.severity == text::Severity::error) continue;
    if (rules::is_minor_hint(finding) || !shown.insert(rule->name).second) continue;
    advice.push_back(
        step_to(fmt::format("{} {}: {}. Fix: {}", finding.severity == text::Severity::info ? "info" : "warning",
                            finding.rule, finding.message, finding.help)));
  }
}

}  // namespace

std::string as_sentence(const std::string& words) {
  return words.empty() ? "" : text::upper(words.substr(0, 1)) + words.substr(1) + (words.ends_with('?') ? "" : ".");
}

std::vector<AdviceStep> advice_steps(const ReportContext& context, const std::vector<text::Finding>& findings) {
  if (const outage::ServiceNow* stranded = file_edits::stranded_service(context.facts))
    return {step_to(rules::wait_words(*stranded))};
  const ProxyAdvice proxy(context.facts);
  std::vector<AdviceStep> advice = fixes_of_parts(context, proxy);
  add_workers_fix(context, advice);
  add_settling(context, proxy, advice);
  add_heartbeat_fix(context.facts, advice);
  if (context.verdict.weakest == nullptr || goals_promise_application(context)) {
    add_label_step(context.facts, advice);
    add_hazard_fixes(services_with_conditions(context.facts, proxy, findings), advice);
  }
  add_errors(context, findings, advice);
  add_remarks(findings, advice);
  add_conversion(context.facts, advice);
  put_goals_first(advice);
  label_zones_once(advice);
  return advice;
}

}  // namespace planner::report
