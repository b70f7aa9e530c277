// Question: which edits of the advice can be made without the user, so that nothing gets worse?
// Idea: each round takes the best remaining fix of every weak part, edits the texts, and evaluates them as `report`
// would. If the edits fail or do harm, the list of fixes is bisected until the one to blame is found, and its part gets
// its next fix. Pins wait until nothing else is left, because shared storage makes them needless. The last round
// retries the fixes that earlier rounds declined, so a second run finds the same fixes and declines them too.
//
// Example: db gets a recipe and web gets shared storage in the first round. Only then does the application survive, so
// the second round gives web two replicas. The third finds nothing.
//
// Cost: each round and each bisection computes one report. Large inputs get fewer bisections. Source: own.
#include "planner/commands/fix/fix_project.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/base/text/nearest.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/commands/fix/harm.hpp"
#include "planner/output/report/outage_story.hpp"

namespace planner::fix {
namespace {

using edits::AutoFix;
using AutoFixId = std::pair<std::string, AutoFix::Kind>;
using AutoFixes = std::span<const AutoFix* const>;

constexpr int kMostRounds = 1000;  // Each round shrinks a finite set, so only a bug can reach this limit.
constexpr std::size_t kServicesOfAllBisections = 20'000, kFewestBisections = 16;

bool has_same_texts(const Project& one, const Project& other) {
  const auto is_same = [](const auto& a, const auto& b) {
    return a.first == b.first && a.second.text == b.second.text;
  };
  return std::ranges::equal(one.edited, other.edited, is_same) &&
         one.inputs.places.to_be_set == other.inputs.places.to_be_set;
}

class FixLoop {
 public:
  FixLoop(Project project, report::Report report, const FixOptions& options)
      : options_(options), project_(std::move(project)), report_(std::move(report)) {
    for (const application::Part& part : report_.facts.application.parts)
      if (!options.only.empty() && std::ranges::count(options.only, part.id) == 0) unwanted_.insert(part.id);
    for (const application::Part& part : report_.facts.application.parts)
      if (part.is_member() && std::ranges::count(options.only, part.id) > 0)
        unwanted_.erase(report_.facts.cluster.quorums[*part.quorum].id);
  }

  FixResult run() {
    for (int round = 0; round < kMostRounds && make_progress(); ++round) {
    }
    for (auto& [id, auto_fix] : declined_) record_.declined.push_back(std::move(auto_fix));
    return {.project = std::move(project_), .report = std::move(report_), .record = std::move(record_)};
  }

 private:
  struct Outcome {
    Project project;
    report::Report report;
  };

  /// Runs one round. Returns false if no fix could be applied.
  bool make_progress() {
    std::optional<Outcome> outcome = try_round();
    if (!outcome) return false;
    project_ = std::move(outcome->project);
    report_ = std::move(outcome->report);
    return true;
  }

  std::optional<Outcome> try_round() {
    const edits::WrittenInput input(report_.facts);
    std::vector<AutoFix> auto_fixes = edits::find_auto_fixes(input, report_.findings);
    std::erase_if(auto_fixes, [&](const AutoFix& auto_fix) { return unwanted_.contains(auto_fix.part); });
    for (AutoFix& auto_fix : auto_fixes)
      if (auto_fix.is_unsafe && !options_.unsafe)
        auto_fix.obstacle =
            "two tasks could corrupt it there after a network cut. If you accept that risk, add --unsafe";
    const FittedRecipes recipes = fit_recipes(project_, input, auto_fixes);
    bisections_left_ = std::max(kFewestBisections, kServicesOfAllBisections / (input.cluster.services.size() + 1));

    // Declined recipes stay listed, because the user wants to know why a part got shared storage instead.
    std::erase_if(declined_, [](const auto& each) { return each.first.second != AutoFix::Kind::recipe; });
    std::set<AutoFixId> closed;
    for (const AutoFix& auto_fix : auto_fixes)
      if (!auto_fix.obstacle.empty()) decline(auto_fix, auto_fix.obstacle, {}, closed);

    for (const bool tries_again : {false, true})
      for (std::vector<const AutoFix*> best = best_fixes(auto_fixes, closed, tries_again); !best.empty();
           best = best_fixes(auto_fixes, closed, tries_again))
        if (std::optional<Outcome> outcome = try_fixes(input, recipes, best, closed)) return outcome;
    return std::nullopt;
  }

  /// Returns the first fix of each part that is not `closed`. Pins are returned only if no other fix is left.
  std::vector<const AutoFix*> best_fixes(const std::vector<AutoFix>& auto_fixes, const std::set<AutoFixId>& closed,
                                         bool tries_again) const {
    std::vector<const AutoFix*> best;
    std::set<std::string_view> parts;
    for (const AutoFix& auto_fix : auto_fixes) {
      const AutoFixId id{auto_fix.part, auto_fix.kind};
      if (!closed.contains(id) && (tries_again || !failed_.contains(id)) && parts.insert(auto_fix.part).second)
        best.push_back(&auto_fix);
    }
    const auto is_pin = [](const AutoFix* auto_fix) { return auto_fix->kind == AutoFix::Kind::pin; };
    if (!std::ranges::all_of(best, is_pin)) std::erase_if(best, is_pin);
    return best;
  }

  void decline(const AutoFix& auto_fix, std::string why, std::vector<report::FixLines> lines,
               std::set<AutoFixId>& closed) {
    closed.emplace(auto_fix.part, auto_fix.kind);
    declined_[{auto_fix.part, auto_fix.kind}] = {auto_fix.part, auto_fix.kind, std::move(why), std::move(lines)};
  }

  /// Tries the fixes together, and bisects them if that fails. Returns the result of the first subset that does no
  /// harm, and adds the fixes before that subset to `closed`.
  std::optional<Outcome> try_fixes(const edits::WrittenInput& input, const FittedRecipes& recipes, AutoFixes auto_fixes,
                                   std::set<AutoFixId>& closed) {
    const Batch batch(input, recipes, auto_fixes);
    Project next = project_;
    std::string why = batch.obstacle();
    bool needs_hand = false;
    if (why.empty()) {
      why = batch.apply_to(next, options_.why_not_writable);
      if (why.empty() && has_same_texts(next, project_)) why = "they are in no file that swarmplan can edit";
      needs_hand = !why.empty();
    }
    if (why.empty()) {
      pipeline::Assessed after = evaluate(next, options_.linter);
      why = harm_of(report_, after, auto_fixes);
      if (why.empty()) return accept(batch, auto_fixes, {std::move(next), std::move(*after.report)});
    }

    if (auto_fixes.size() > 1 && bisections_left_ > 0) {
      --bisections_left_;
      std::optional<Outcome> outcome = try_fixes(input, recipes, auto_fixes.first(auto_fixes.size() / 2), closed);
      return outcome ? std::move(outcome)
                     : try_fixes(input, recipes, auto_fixes.subspan(auto_fixes.size() / 2), closed);
    }
    if (auto_fixes.size() > 1)
      why = "some of these edits fail, and the input is too large to try each. Try --only PART";
    for (const AutoFix* auto_fix : auto_fixes) {
      failed_.emplace(auto_fix->part, auto_fix->kind);
      decline(*auto_fix, why, needs_hand && auto_fixes.size() == 1 ? batch.lines() : std::vector<report::FixLines>(),
              closed);
    }
    return std::nullopt;
  }

  Outcome accept(const Batch& batch, AutoFixes auto_fixes, Outcome outcome) {
    batch.add_to(record_);
    for (const AutoFix* auto_fix : auto_fixes) declined_.erase({auto_fix->part, auto_fix->kind});
    return outcome;
  }

  const FixOptions& options_;
  Project project_;
  report::Report report_;
  report::FixRecord record_;
  /// The option --only excludes these parts. The parts of a new recipe are never among them.
  std::set<std::string> unwanted_;
  std::set<AutoFixId> failed_;  // These fixes failed in this round or an earlier one.
  std::map<AutoFixId, report::DeclinedFix> declined_;
  std::size_t bisections_left_ = 0;  // The count is reset in each round.
};

std::string unknown_part(const rules::Facts& facts, const std::vector<std::string>& only) {
  std::vector<std::string_view> ids;
  for (const application::Part& part : facts.application.parts) ids.emplace_back(part.id);
  for (const std::string& name : only) {
    if (std::ranges::count(ids, name) > 0) continue;
    const std::string_view near = text::nearest(name, ids);
    return fmt::format("--only {}: the application has no such part; {}", text::shortened(name),
                       near.empty() ? "name a service or a data quorum" : fmt::format("did you mean {}?", near));
  }
  return "";
}

std::string refusal_of(const report::Report& report, const FixOptions& options) {
  const model::Cluster& cluster = report.facts.cluster;
  if (cluster.live && !cluster.as_written)
    return fmt::format(
        "a running Swarm has no file to edit, so name its stack files too: swarmplan report {} stack.yml --fix. With "
        "--details, the report has the commands that change the services themselves",
        report::input_words(report.facts));
  if (report::outage_of(report))
    return fmt::format(
        "nodes or services are down now, and an edit could start a service without its data. First follow "
        "`swarmplan report {}`",
        report::input_words(report.facts));
  return cluster.services_unread ? "" : unknown_part(report.facts, options.only);
}

}  // namespace

FixResult fix_project(Project project, const FixOptions& options) {
  pipeline::Assessed first = evaluate(project, options.linter);
  if (!first.report) return {.errors = std::move(first.errors)};
  if (std::string why = refusal_of(*first.report, options); !why.empty()) return {.refusal = std::move(why)};
  return FixLoop(std::move(project), std::move(*first.report), options).run();
}

}  // namespace planner::fix
